package dev.usher.app.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.type.Money;
import dev.usher.TestRandom;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.chatbot.v1.SuggestedAction;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.auth.Role;
import dev.usher.chat.TestAssistant;
import dev.usher.cli.TestCli;
import dev.usher.cli.term.Times;
import dev.usher.document.TestPdfs;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import dev.usher.text.MoneyDecimals;
import io.grpc.Metadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every reader of a purchase says the balance that {@code purchases.txt} has for it. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class PurchaseReadersTest {
  private static final Map<String, String> ACTIONS =
      Map.ofEntries(
          entry("valid", "SEND_ON RESEND REISSUE MOVE TAKE_BACK CREDIT PRINT"),
          entry("blocked", "REISSUE MOVE TAKE_BACK CREDIT PRINT"),
          entry("return", "CANCEL RETURN"),
          entry("exchange", "EXCHANGE EXCHANGE_ONLINE"),
          entry("payout", "PAY_OUT BANK_TRANSFER TAKE_CREDIT"),
          entry("take-back", "TAKE_BACK"),
          entry("print", "PRINT"),
          entry("kind", "CORRECT_KIND"),
          entry("method", "CORRECT_METHOD"),
          entry("pay", "PAY"),
          entry("transfer", "BANK_TRANSFER"),
          entry("voucher", "TAKE_CREDIT"));

  private static final Map<String, String> IN_LETTERS =
      Map.of(
          "value",
          "Value",
          "paid",
          "Paid",
          "paid back",
          "Paid back",
          "written off",
          "Written off",
          "charged back",
          "Taken back by your bank",
          "uncredited",
          "Without a credit note so far",
          "to pay",
          "To pay",
          "owed",
          "To collect at the box office");

  /**
   * Patterns for a shape and its events, whose last one does not send exactly one mail. Without
   * pay_later, the correction of a kind sends none.
   */
  private static final Map<String, Integer> MAILS =
      Map.of("imported bought|.* (child|written off|disputed|dashboard|days)|reserved returned", 0);

  /**
   * A line of the table.
   *
   * @param sums the value, what is paid, and the other amounts that are not 0, in the order of a
   *     balance
   */
  record Row(
      String shape,
      List<String> events,
      Map<String, Integer> sums,
      String due,
      String standing,
      List<String> actions) {
    static Row parse(String line) {
      var cells = Splitter.on('|').trimResults().splitToList(line);
      var sums = new LinkedHashMap<String, String>();
      sums.put("value", cells.get(2));
      sums.put("paid", cells.get(3));
      sums.put("paid back", cells.get(4));
      split(cells.get(9), ',')
          .forEach(other -> sums.put(other.replaceAll(" \\d+", ""), other.replaceAll("\\D", "")));
      sums.put("to pay", cells.get(5));
      sums.put("owed", cells.get(7));
      sums.values().removeIf(String::isEmpty);
      return new Row(
          cells.get(0),
          split(cells.get(1), ','),
          Maps.transformValues(sums, Integer::valueOf),
          cells.get(6),
          cells.get(8),
          spelledOut(split(cells.get(10), ' ')));
    }

    int get(String line) {
      return sums.getOrDefault(line, 0);
    }

    boolean isReserved() {
      return standing.equals("reserved");
    }

    int invoiced() {
      return isReserved() ? 0 : get("to pay");
    }

    boolean isPaidByTransfer() {
      return (shape + events).matches("(part paid|overpaid).*|.*arrive.*");
    }

    private String label(String line) {
      if (line.equals("owed") && isPaidByTransfer()) {
        return "To be refunded by bank transfer";
      }
      return line.equals("owed") && events.contains("failed")
          ? "Still to be refunded by the box office"
          : Objects.requireNonNull(IN_LETTERS.get(line));
    }

    String inLetters(String format, String separator) {
      return sums.keySet().stream()
          .filter(line -> get(line) != 0 || line.equals("value"))
          .map(line -> format.formatted(label(line), get(line)))
          .collect(Collectors.joining(separator));
    }

    @Override
    public String toString() {
      return shape + " " + events;
    }
  }

  @AutoClose private final StaffScene house = new StaffScene();
  private final EdgeFixture edge = house.edge;
  private final TestOutbox outbox = new TestOutbox(edge);
  private final String key =
      edge.accounts.addKey("office", Set.of(Role.BOX_OFFICE, Role.FINANCE), List.of());

  @BeforeAll
  void startAssistant() {
    TestAssistant.install(edge);
  }

  private static List<String> split(String text, char separator) {
    return Splitter.on(separator).trimResults().omitEmptyStrings().splitToList(text);
  }

  private static List<String> spelledOut(Collection<String> words) {
    return words.stream()
        .flatMap(word -> split(ACTIONS.getOrDefault(word, word), ' ').stream())
        .map(name -> "ACTION_" + name)
        .toList();
  }

  static Stream<Row> rows() throws IOException {
    return Resources.readLines(Resources.getResource(Row.class, "purchases.txt"), UTF_8).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Row::parse);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyReaderSaysTheBalance(Row row, @TempDir Path home) {
    var scene = new PurchaseScene(house, outbox).buy(row.shape());
    var mails = mailsOf(row.shape() + " bought", scene);
    var history = new StringJoiner(", ", row.shape() + " ", "");
    for (var event : row.events()) {
      scene.undergo(event);
      mails = mailsOf(history.add(event).toString(), scene);
    }
    var last = mails;
    var readers = new Readers(row, scene);

    assertAll(
        row.toString(),
        readers::api,
        readers::actions,
        readers::lists,
        readers::openInvoices,
        readers::customersFile,
        readers::export,
        readers::payLink,
        () -> readers.mails(last),
        readers::pdfs,
        () -> readers.commands(home),
        readers::assistant,
        readers::assistantsButtons,
        readers::outsiders);
  }

  private static List<Mail> mailsOf(String history, PurchaseScene scene) {
    var mails = scene.mails();
    var count = MAILS.keySet().stream().filter(history::matches).map(MAILS::get).findAny();
    assertThat(mails).as("the mails after " + history).map(Mail::subject).hasSize(count.orElse(1));
    return mails;
  }

  private TestCli cli(Path home, String apiKey) {
    return new TestCli(home)
        .withEnvironment("USHER_NODES", "127.0.0.1:" + edge.server.address().getPort())
        .withEnvironment("USHER_API_KEY", apiKey);
  }

  @Test
  void theCommandThatCancelsAShowSaysWhereTheRefundsOfAnOrderEnd(@TempDir Path home) {
    var event = new PurchaseScene(house, outbox).buy("part paid").things.get("$event");
    var organizer = edge.accounts.addKey("planner", Set.of(Role.ORGANIZER), List.of());

    var shown =
        cli(home, organizer).run("", "event", "cancel", event, "--reason", "Storm", "--dry-run");

    assertThat(shown.out())
        .as(shown.err())
        .contains("Owed at the counter: 75.00 EUR")
        .doesNotContain("online");
  }

  @Test
  void theAssistantCancelsWhatTheCounterSoldToAnAddressOnceThatIsConfirmed() {
    var things = new ApiScene(edge);
    var userId = things.fill("later-$n");
    edge.accounts.add(userId, Role.CUSTOMER);
    things.put("$token", userId).put("$user", "users/" + userId);
    things.put("$email", userId + "@example.org");
    var name =
        things.field(
            "clerk",
            "SellTickets name",
            "parent: '$event' choice { $seats } customer { email: '$email' } free_reason: 'Press'"
                + " request_id: 's$n'");
    Function<String, String> say =
        text ->
            things.field(
                "owner",
                "SendMessage text",
                "conversation: 'conversations/c$n' text: '%s' request_id: '%s'"
                    .formatted(text, TestRandom.id()));

    assertThat(say.apply("press:cancel " + name.replaceAll("events/|bookings/", "")))
        .contains("I did nothing");
    things.get("$confirmed");
    assertThat(say.apply("cancel my booking")).startsWith("Cancel ");
    assertThat(say.apply("yes")).contains("is cancelled");
    assertThat(things.call(Booking.class, "clerk", "GetBooking", "name: '" + name + "'").getState())
        .isEqualTo(Booking.State.STATE_CANCELLED);
  }

  /** Each method is a column of the table. */
  private final class Readers {
    private final Row row;
    private final PurchaseScene scene;
    private final ApiScene things;
    private final Booking booking;
    private final Event event;

    Readers(Row row, PurchaseScene scene) {
      this.row = row;
      this.scene = scene;
      things = scene.things;
      booking = scene.booking("clerk");
      event = things.call(Event.class, "clerk", "GetEvent", "name: '$event'");
    }

    private void checkDue(String reader, Timestamp shown) {
      var expected =
          row.due().equals("show")
              ? Times.instant(event.getStartTime())
              : Times.instant(booking.getCreateTime())
                  .plus(Duration.ofDays(Long.parseLong(row.due())));
      assertThat(Times.instant(shown)).as(reader).isCloseTo(expected, within(1, ChronoUnit.HOURS));
      assertThat(shown).as(reader).isEqualTo(booking.getBalance().getPayByTime());
    }

    /** Returns the day that {@link #checkDue} has checked. */
    private LocalDate dueDay() {
      return LocalDate.ofInstant(
          Times.instant(booking.getBalance().getPayByTime()), ZoneId.of(event.getTimeZone()));
    }

    void openInvoices() {
      var first = things.get("$first");
      var listed =
          things
              .call(
                  ListOpenInvoicesResponse.class,
                  "FINANCE",
                  "ListOpenInvoices",
                  "parent: 'events/-' page_size: 1000")
              .getBookingsList()
              .stream()
              .filter(each -> each.getBooking().getBalance().getPurchase().equals(first))
              .toList();
      assertThat(listed.isEmpty()).isEqualTo(row.invoiced() == 0);
      for (var each : listed) {
        checkDue("open invoices", each.getBooking().getCounter().getInvoiceDueTime());
        assertThat(each.getOverdue()).isEqualTo(row.due().startsWith("-"));
      }
    }

    private PurchaseBalance.Builder onlyStanding() {
      return PurchaseBalance.newBuilder()
          .setStanding(
              PurchaseBalance.Standing.valueOf(
                  "STANDING_" + row.standing().toUpperCase(Locale.ROOT).replace(' ', '_')));
    }

    private void check(String reader, PurchaseBalance shown) {
      var sums = new HashMap<String, Integer>();
      shown
          .getAllFields()
          .forEach((field, value) -> {
            var line = field.getName().replace('_', ' ');
            if (IN_LETTERS.containsKey(line)) {
              sums.put(line, euros((Money) value));
            }
          });
      assertThat(sums).as(reader).isEqualTo(row.sums());
      assertThat(shown.getStanding()).as(reader).isEqualTo(onlyStanding().getStanding());
      if (shown.hasOwedAtCounter() && !shown.getPurchase().isEmpty()) {
        assertThat(shown.getPaidByTransfer()).as(reader).isEqualTo(row.isPaidByTransfer());
      }
      assertThat(shown.hasPayByTime()).as(reader).isEqualTo(row.get("to pay") > 0);
      if (shown.hasPayByTime()) {
        checkDue(reader, shown.getPayByTime());
      }
    }

    /** Checks every balance in a response, and returns how many there are. */
    private int check(String caller, String method, String request) {
      var balances = balancesIn(things.call(caller, method, request)).toList();
      balances.forEach(each -> check(method, each));
      return balances.size();
    }

    void api() {
      for (var caller : List.of("owner", "clerk", "FINANCE")) {
        check(caller, scene.booking(caller).getBalance());
      }
      for (var member : booking.getBalance().getMembersList()) {
        var method = member.getName().startsWith("orders/") ? "GetOrder" : "GetBooking";
        assertThat(check("owner", method, "name: '" + member.getName() + "'")).isPositive();
      }
      if (row.shape().equals("subscription")) {
        assertThat(check("clerk", "GetSubscription", "name: '$it'")).isPositive();
      }
    }

    void actions() {
      var allowed =
          Stream.of("owner", "clerk", "FINANCE")
              .flatMap(caller -> scene.booking(caller).getActionsList().stream())
              .map(Booking.Action::name)
              .filter(spelledOut(ACTIONS.keySet())::contains);
      assertThat(allowed.collect(Collectors.toSet())).hasSameElementsAs(row.actions());
    }

    void lists() {
      assertThat(check("owner", "ListBookings", "parent: 'events/-'")).isPositive();
      assertThat(check("clerk", "ListEventBookings", "parent: '$event'")).isPositive();
      assertThat(check("clerk", "SearchBookings", "query: '$it'")).isPositive();
      assertThat(check("clerk", "ListReservations", "parent: '$event'"))
          .isEqualTo(row.isReserved() ? 1 : 0);
      check("owner", "ListOrders", "");
      check("clerk", "ListOpenInvoices", "parent: '$event'");
      check("clerk", "ListPayoutsDue", "parent: '$event'");
      if (row.events().contains("cancelled") && row.get("owed") > 0) {
        assertThat(things.call(OwedReport.class, "FINANCE", "GetOwedReport", "").getItemsList())
            .filteredOn(item -> item.getBalance().getPurchase().equals(things.get("$first")))
            .isNotEmpty()
            .allSatisfy(item ->
                assertThat(
                        item.getRefundedEventsCount() > 0
                            ? item.getRefundedEvents(0)
                            : item.getEvent())
                    .returns(things.get("$event"), event -> event.getName()));
      }
    }

    void customersFile() {
      var request = "name: '" + booking.getUser() + "'";
      assertThat(check("clerk", "GetCustomer", request)).isPositive();
      var file = things.call(CustomerFile.class, "clerk", "GetCustomer", request);
      assertThat(file.getUnpaidList().stream().mapToInt(each -> euros(each)).sum())
          .isEqualTo(row.get("to pay"));
      assertThat(file.getOwedList().stream().mapToInt(each -> euros(each)).sum())
          .isEqualTo(row.get("owed"));
    }

    void export() {
      var policy = ApiScene.policyOf("ExportReport");
      var csv = new StringBuilder();
      edge.client.stream(
              policy.name(),
              things.request(policy, "format: FORMAT_EXCEL_CSV bookings: '$event'"),
              ExportReportResponse.getDefaultInstance(),
              things.headersOf("FINANCE"))
          .forEachRemaining(part -> csv.append(part.getContent().toStringUtf8()));
      var amounts =
          Stream.of("value", "paid", "paid back", "to pay", "owed")
              .map(line -> row.sums().containsKey(line) ? row.get(line) + ".00" : "")
              .collect(Collectors.joining(","));
      var number = booking.getBalance().getBuyerOrderNumber();
      assertThat(csv.toString().strip())
          .endsWith(things.fill("$first,") + row.standing() + "," + amounts + "," + number);
    }

    /** The pay link is only for reservations. */
    void payLink() {
      var bill = things.call(Bill.class, "clerk", "GetBill", "name: '$user/bill'");
      assertThat(bill.hasBalance()).isEqualTo(row.isReserved());
      if (row.isReserved()) {
        var link = things.field("clerk", "GetBill link", "name: '$it/bill'");
        check(
            "pay link",
            read(byLink(link), "GetBill", "name: '$it/bill'", Bill.getDefaultInstance())
                .getBalance());
      }
    }

    void mails(List<Mail> ofLastAct) {
      var mails = new ArrayList<>(ofLastAct);
      if (row.invoiced() > 0) {
        things.call("FINANCE", "SendInvoice", "name: '$it'");
        mails.add(Iterables.getOnlyElement(scene.mails()));
      }
      if (row.actions().contains("ACTION_RESEND")) {
        things.call("clerk", "ResendTickets", "name: '$it'");
        mails.add(Iterables.getOnlyElement(scene.mails()));
      }
      for (var mail : mails) {
        if (mail.id().startsWith("reservation")) {
          assertThat(mail.text())
              .contains("Please pay €" + row.get("to pay") + ".00", "Our account: IBAN 1");
        } else {
          checkRequest(mail.text(), true);
          checkSummary(mail.text(), row.inLetters("%s €%s.00", " · "));
          assertThat(
                  Pattern.compile("(?:can collect|will refund) €(\\d+)")
                      .matcher(mail.text())
                      .results())
              .map(found -> Integer.valueOf(found.group(1)))
              .isEqualTo(
                  row.get("owed") == 0 || row.events().contains("failed")
                      ? List.of()
                      : List.of(row.get("owed")));
        }
      }
    }

    /** A purchase that is simply paid, or has no money at all, needs no balance. */
    private void checkSummary(String text, String sums) {
      if (row.sums().size() > 2 || text.contains("Balance")) {
        assertThat(text).containsOnlyOnce("Balance of your purchase: " + sums);
      }
      if (row.invoiced() > 0) {
        assertThat(text).doesNotContain("Paid: ");
      }
    }

    /**
     * A text asks once for what is invoiced, with a reference that leads to the purchase. Only a
     * mail says that it is overdue.
     */
    private void checkRequest(String text, boolean isMail) {
      assertThat(text).doesNotContainPattern("(?i)set.off");
      if (row.invoiced() == 0) {
        assertThat(text).doesNotContain("Please transfer");
        return;
      }
      var request =
          isMail && dueDay().isBefore(LocalDate.now(ZoneOffset.UTC).minusDays(1))
              ? "Please transfer €%d.00 now. It was due on %s, and is overdue."
              : "Please transfer €%d.00 by %s.";
      var day = dueDay().format(DateTimeFormatter.ofPattern("d MMMM y", Locale.ENGLISH));
      assertThat(text)
          .containsOnlyOnce("Please transfer")
          .containsOnlyOnce("reference")
          .contains(request.formatted(row.invoiced(), day), "Our account: IBAN 1");
      var reference = text.replaceFirst("(?s).*Give the reference ([^.]+).*", "$1");
      assertThat(check("FINANCE", "SearchBookings", "query: '" + reference + "'")).isPositive();
    }

    private String pdf(String method, String request) {
      return TestPdfs.text(things.call(BookingPdf.class, "clerk", method, request).getContent());
    }

    private void checkInvoice(String text) {
      checkRequest(text, false);
      if (row.invoiced() > 0 || text.contains("This invoice")) {
        assertThat(text).containsOnlyOnce(row.inLetters("%s: €%s.00", " ") + " This invoice");
      }
    }

    void pdfs() {
      if (row.isReserved()) {
        assertThat(pdf("GetBookingPdf", "name: '$it' content: CONTENT_RESERVATION"))
            .contains("Please pay €" + row.get("to pay") + ".00");
      }
      if (booking.getReceiptsCount() > 0) {
        checkInvoice(pdf("GetBookingPdf", "name: '$it' content: CONTENT_RECEIPTS"));
      }
      if (!booking.getOrder().isEmpty()) {
        var text = pdf("GetOrderPdf", "name: '" + booking.getOrder() + "'");
        checkInvoice(text);
        if (!text.contains("This invoice")) {
          checkSummary(text, row.inLetters("%s: €%s.00", " "));
        }
      }
    }

    void commands(Path home) {
      var cli = cli(home, key);
      var line =
          row.sums().entrySet().stream()
              .map(each -> each.getKey() + " " + each.getValue() + ".00 EUR")
              .collect(Collectors.joining(", ", "Balance: " + row.standing() + " (", ")"));
      assertThat(cli.run("", "tickets", booking.getName(), "--prices").out()).contains(line);
      if (!booking.getOrder().isEmpty()) {
        assertThat(cli.run("", "order", "show", booking.getOrder()).out()).contains(line);
      }
      assertThat(cli.run("", "settle", booking.getName()).out()).startsWith(line);
      if (row.invoiced() > 0) {
        assertThat(cli.run("", "mail", "invoice", booking.getName()).out())
            .startsWith("The invoice will be mailed to");
        assertThat(scene.mails()).hasSize(1);
      }
      var found = cli.run("", "search", booking.getName()).out();
      assertThat(amount(found, "(\\d+).00 EUR to pay")).isEqualTo(row.get("to pay"));
      assertThat(amount(found, "(\\d+).00 EUR (owed|failed)")).isEqualTo(row.get("owed"));
    }

    private SendMessageResponse ask(String text) {
      return things.call(
          SendMessageResponse.class,
          "owner",
          "SendMessage",
          "text: '%s' in_page: true booking: '$it' request_id: '%s'"
              .formatted(text, TestRandom.id()));
    }

    /** The assistant has the buttons of the booking's page, and says the value of its balance. */
    void assistantsButtons() {
      var own = scene.booking("owner");
      var shown = ask("press:booking " + own.getName().replaceAll("events/|bookings/", ""));
      var labels = shown.getSuggestedActionsList().stream().map(SuggestedAction::getLabel).toList();
      Map.of(
              Booking.Action.ACTION_CANCEL, "Cancel the booking",
              Booking.Action.ACTION_EXCHANGE_ONLINE, "Another date",
              Booking.Action.ACTION_RETURN, "Return some tickets",
              Booking.Action.ACTION_SEND_ON, "Send to a friend")
          .forEach((action, label) -> {
            boolean isPointless =
                action == Booking.Action.ACTION_RETURN && own.getSeatsCount() == 1;
            assertThat(labels.contains(label))
                .as("%s in %s", label, shown)
                .isEqualTo(own.getActionsList().contains(action) && !isPointless);
          });
      if (labels.contains("Open the booking") && row.get("value") > 0) {
        assertThat(shown.getText()).contains(", €" + row.get("value") + ".00");
      }
    }

    void assistant() {
      var reply = ask("my bookings").getText();
      assertThat(reply).startsWith("Your bookings");
      assertThat(
              reply.lines().filter(line -> line.contains(": ") && !line.startsWith("Box office")))
          .as(reply)
          .hasSize(
              things
                  .call(ListBookingsResponse.class, "owner", "ListBookings", "parent: 'events/-'")
                  .getBookingsCount());
      assertThat(reply.contains("reserved, to be paid by")).as(reply).isEqualTo(row.isReserved());
      assertThat(amount(reply, "€(\\d+)\\S* of the invoice")).as(reply).isEqualTo(row.invoiced());
      if (row.events().contains("failed") && row.get("owed") > 0) {
        assertThat(reply).containsAnyOf("has failed", "We owe you €" + row.get("owed"));
      } else {
        var way = row.isPaidByTransfer() ? "will refund" : "collect";
        assertThat(amount(reply, way + " €(\\d+)")).as(reply).isEqualTo(row.get("owed"));
      }
      if (row.get("paid back") == 0) {
        assertThat(reply).doesNotContain("have refunded");
      }
    }

    /** A key for this event, and a link and a mail at another address, learn no sums of a payer. */
    void outsiders() {
      if (things.get("$first").equals(booking.getName())) {
        return;
      }
      var limited =
          edge.accounts.addKey(
              scene.userId,
              Set.of(Role.BOX_OFFICE),
              List.of(things.get("$event").replace("events/", "")));
      var other = things.fill("other-$n@example.org");
      edge.giveOwnAddress(things.get("$user"), booking.getName(), other);
      things.put("$email", other);
      var texts = new ArrayList<String>();
      for (var caller :
          List.of(GrpcTestClient.bearer(limited), byLink(scene.booking("owner").getLink()))) {
        assertThat(read(caller, "GetBooking", "name: '$it'", booking).getBalance())
            .isEqualTo(onlyStanding().build());
        texts.add(
            TestPdfs.text(
                read(
                        caller,
                        "GetBookingPdf",
                        "name: '$it' content: CONTENT_RECEIPTS",
                        BookingPdf.getDefaultInstance())
                    .getContent()));
      }
      if (row.actions().contains("ACTION_RESEND")) {
        things.call("clerk", "ResendTickets", "name: '$it'");
        texts.add(Iterables.getOnlyElement(scene.mails()).text());
        assertThat(texts.getLast().contains("not yet paid in full")).isEqualTo(row.invoiced() > 0);
        if (row.get("owed") + row.get("paid back") > 0) {
          assertThat(texts.getLast()).doesNotContain("Paid");
        }
      }
      assertThat(String.join(" ", texts)).doesNotContain("Value", "Please transfer");
    }

    private <A extends Message> A read(Metadata caller, String method, String request, A type) {
      var policy = ApiScene.policyOf(method);
      return edge.client.call(policy.name(), things.request(policy, request), type, caller);
    }
  }

  private static Metadata byLink(String link) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        ApiScene.tokenOf(link));
    return headers;
  }

  private static int euros(Money money) {
    return MoneyDecimals.of(money).intValueExact();
  }

  /** Returns the highest amount that a pattern finds, or 0. */
  private static int amount(String text, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .mapToInt(found -> Integer.parseInt(found.group(1)))
        .max()
        .orElse(0);
  }

  private static Stream<PurchaseBalance> balancesIn(Object value) {
    return switch (value) {
      case Message message
          when message.getDescriptorForType().equals(PurchaseBalance.getDescriptor()) ->
          Stream.of(PurchaseBalance.newBuilder().mergeFrom(message).build());
      case Message message -> balancesIn(message.getAllFields().values());
      case Collection<?> values -> values.stream().flatMap(PurchaseReadersTest::balancesIn);
      default -> Stream.empty();
    };
  }
}
