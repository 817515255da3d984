package dev.usher.app.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.order.v1.ListCreditResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.app.testing.ApiError;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkKind;
import dev.usher.auth.link.LinkSigner;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.mail.TestInbox;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.ticket.BookingName;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * The rule for links (docs/reference/links.md): each has a scope, an end and a version.
 *
 * <p>A buyer has an $order with a gift and the parts $first and $second, $another booking, and a
 * bill of two reservations, $kept and $keptToo.
 */
@Tag("slow")
class LinkRuleTest {
  /**
   * @param path where the link leads, with the ids of a thing as its name has them
   * @param reach all that its holder gets to, also through the links in answers and mails
   */
  private record Row(LinkKind kind, String path, String reach) {}

  /** With PayReservation and CreateOrder, a link buys $new: a booking or order of its own. */
  static final List<Row> ROWS =
      List.of(
          new Row(LinkKind.TICKETS, "$first", "$first"),
          new Row(LinkKind.TICKETS, "$another", "$another"),
          new Row(LinkKind.TICKETS, "$kept", "$kept $kept/bill $keptToo:billed $new"),
          new Row(LinkKind.ORDER, "$order", "$order $first $second"),
          new Row(LinkKind.PAY, "$kept/bill", "$kept/bill $kept:billed $keptToo:billed $new $kept"),
          new Row(LinkKind.CONFIRM_EMAIL, "/account/confirm#", "ConfirmEmail"),
          new Row(LinkKind.RESET_PASSWORD, "/account/reset#", "RecoverAccount"),
          new Row(LinkKind.JOIN_WAITLIST, "/waitlist#join", "OpenWaitlistLink LeaveWaitlistByLink"),
          new Row(LinkKind.WISH, "/waitlist#u", "OpenWaitlistLink LeaveWaitlistByLink"),
          new Row(
              LinkKind.CONFIRM_NEWSLETTER,
              "/newsletter/confirm#",
              "ConfirmConsent WithdrawConsentByLink"),
          new Row(LinkKind.LEAVE_NEWSLETTER, "/newsletter/withdraw#", "WithdrawConsentByLink"));

  /**
   * Each method that takes the link of a booking, an order or a bill, which is $it. Reads come
   * first, and the last read shows what the changes have led to.
   */
  private static final List<String> BY_NAME =
      """
      GetBooking name: '$it'
      GetBookingCalendar name: '$it'
      GetBookingPdf name: '$it' content: CONTENT_RECEIPTS
      ListReceipts parent: '$it'
      GetOrder name: '$it'
      GetOrderPdf name: '$it'
      GetVoucherPdf source: '$it' name: '$gift'
      GetBill name: '$it'
      QuoteOrder bill: '$it' items { reservations: '$kept' }
      ListCredit name: '$it'
      SetReceiptBuyer parent: '$it' buyer_display_name: 'Eve' buyer_postal_address: 'York'
      TransferTicket name: '$it' seats: '$event/seats/A-1' email: '$thief'
      ReturnVoucher name: '$it' voucher: '$gift'
      ReturnTickets name: '$it' validate_only: true
      TakeCredit name: '$it'
      CreateOrder bill: '$it' items { reservations: '$kept' } $visa request_id: 'eve'
      PayReservation name: '$it' $visa request_id: 'eve'
      CancelOrder name: '$it'
      CancelBooking name: '$it' unfinished_only: true
      GetBooking name: '$it'
      """
          .lines()
          .toList();

  /** Each method that takes the token of another link, which is $it. */
  private static final List<String> BY_TOKEN =
      """
      ConfirmEmail token: '$it'
      RecoverAccount token: '$it' new_password: 'another long password'
      OpenWaitlistLink token: '$it'
      CreateOfferSession token: '$it'
      TakeOffer token: '$it'
      OpenCheckoutLink token: '$it'
      LeaveWaitlistByLink token: '$it'
      ConfirmConsent token: '$it' wording: 'Write to me.'
      WithdrawConsentByLink token: '$it'
      """
          .lines()
          .toList();

  private static final List<String> THINGS =
      List.of("$order", "$first", "$second", "$another", "$kept", "$keptToo");
  private static final Pattern LINK = Pattern.compile("(?:link|token): \"([^\"]+)\"");
  private static final Pattern DENIAL =
      Pattern.compile("LINK_INVALID|FIELD_INVALID|RESOURCE_NOT_FOUND|SESSION_.*|ROLE_REQUIRED");

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final ApiScene scene = prepare(edge);
  private final TestOutbox outbox = new TestOutbox(edge);

  private static ApiScene prepare(EdgeFixture edge) {
    ApiScene.prepare(edge);
    return new ApiScene(edge)
        .put("$thief", "eve@example.org")
        .put("$visa", "provider_payment_method: 'pm_card_visa'");
  }

  private void keep(String thing, String path, String request) {
    scene.put(thing, scene.field("clerk", path, request));
  }

  private void sellToACustomer() {
    keep(
        "$buyer",
        "SaveCustomer name",
        "customer { display_name: 'Erna' email: 'erna@example.org' }");
    scene.put("$address", "erna@example.org");
    sell();
  }

  private void sellToAnAccount() {
    scene.put("$buyer", scene.get("$user")).put("$address", scene.get("$email"));
    sell();
  }

  private void sell() {
    scene
        .put("$elsewhere", new ApiScene(edge).get("$event"))
        .put("$to", scene.fill("customer { user: '$buyer' }"));
    var order =
        scene.call(
            Order.class,
            "clerk",
            "SellOrder",
            "items { %s gifts { $euros } } $to $cash request_id: 'o'".formatted(holds("A-1")));
    scene
        .put("$order", order.getName())
        .put("$first", order.getParts(0).getBooking())
        .put("$second", order.getParts(1).getBooking())
        .put("$gift", order.getGifts(0).getVoucher().getName());
    keep(
        "$another",
        "SellTickets name",
        "parent: '$event' choice { seats: '$event/seats/A-2' } $to $cash request_id: 'a'");
    var bill =
        scene.call(
            Bill.class,
            "clerk",
            "ReserveOrder",
            "items { %s } $to pay_by_time { $soon } request_id: 'k'".formatted(holds("A-3")));
    scene
        .put("$kept", bill.getReservations(0).getBooking().getName())
        .put("$keptToo", bill.getReservations(1).getBooking().getName());
    outbox.send();
  }

  private String holds(String seat) {
    return Stream.of("$event", "$elsewhere")
        .map(event -> "parent: '%s' choice { seats: '%1$s/seats/%s' }".formatted(event, seat))
        .map(request -> "holds: '" + scene.field("clerk", "HoldSeats name", request) + "' ")
        .reduce("", String::concat);
  }

  private void reserve(String thing, String seat) {
    keep(
        thing,
        "ReserveTickets name",
        "parent: '$event' choice { seats: '$event/seats/%s' } $to request_id: '%1$s'"
            .formatted(seat));
  }

  private void pass(Duration time) {
    edge.groups().forEach(log -> log.advanceTime(time));
    // Log time moves only with an entry.
    var entry = SeatCommand.newBuilder().setDeleteHold(DeleteHold.getDefaultInstance()).build();
    for (var group : edge.seats.all()) {
      EdgeFixture.await(
          SeatGroups.propose(group, "", entry, EdgeFixture.TIMEOUT).toCompletableFuture());
    }
    edge.accounts.logInAgain();
  }

  /** A reservation's links are those that the box office reads out; the others were mailed. */
  private String linkOf(String path) {
    if (path.startsWith("$kept")) {
      var field = path.endsWith("/bill") ? "bill_link" : "payment_link";
      return scene.field(
          "clerk", "GetBooking counter." + field, "name: '" + path.replace("/bill", "") + "'");
    }
    if (path.startsWith("$")) {
      return mailedTo(scene.get("$address")).stream()
          .filter(link -> leadsTo(link, path))
          .toList()
          .getLast();
    }
    return switch (path) {
      case "/account/confirm#" -> scene.fill("$mailedToken# $confirmationMail");
      case "/account/reset#" -> scene.fill("$mailedToken# $passwordMail");
      case "/waitlist#join" -> scene.fill("$invitationToken# $invitation");
      case "/waitlist#u" -> scene.get("$wishToken");
      case "/newsletter/confirm#" -> scene.fill("$consentToken# $consentMail");
      case "/newsletter/withdraw#" -> scene.get("$withdrawalLink");
      default -> throw new AssertionError("no way to get the link " + path);
    };
  }

  private boolean leadsTo(String link, String thing) {
    return link.contains(scene.get(thing).replaceFirst(".*/", "/") + "#");
  }

  private List<String> mailedTo(String address) {
    outbox.send();
    return edge.inbox.to(address).stream()
        .flatMap(mail -> TestInbox.links(mail.text()).stream())
        .filter(link -> link.contains("#"))
        .toList();
  }

  private static Metadata headersOf(String link) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        ApiScene.tokenOf(link));
    return headers;
  }

  /** Tries every method with every link that it has or is given, and notes where it gets. */
  private final class Explorer {
    final Set<String> reached = new TreeSet<>();
    final Set<String> links = new HashSet<>();
    final List<String> answers = new ArrayList<>();
    private final ArrayDeque<String> untried = new ArrayDeque<>();
    private final String toPay;

    Explorer() {
      this("$kept");
    }

    /**
     * @param toPay the reservation that it tries to pay by each bill
     */
    Explorer(String toPay) {
      this.toPay = toPay;
    }

    Explorer follow(List<String> given) {
      given.forEach(this::add);
      while (!untried.isEmpty()) {
        var link = untried.remove();
        var names =
            new ArrayList<>(Stream.concat(THINGS.stream(), Stream.of(toPay)).distinct().toList());
        // A link to something that the explorer has bought names it in its path.
        var own =
            link.replaceFirst(".*/tickets/([^/]+)/", "events/$1/bookings/")
                .replaceFirst(".*/orders/", "orders/")
                .replaceFirst("#.*", "");
        if (own.matches("(events|orders)/.*")
            && names.stream().map(scene::get).noneMatch(own::equals)) {
          scene.put("$new", own);
          names.add("$new");
        }
        tryNames(headersOf(link), names);
        scene.put("$it", ApiScene.tokenOf(link));
        BY_TOKEN.stream()
            .filter(line -> attempt(new Metadata(), line).isPresent())
            .forEach(line -> reached.add(methodOf(line)));
        mailedTo(scene.get("$thief")).forEach(this::add);
      }
      return this;
    }

    Explorer tryNames(Metadata headers, List<String> things) {
      for (var line : BY_NAME) {
        for (var thing : things) {
          var name = line.matches("GetBill.*|.* bill:.*") ? thing + "/bill" : thing;
          scene.put("$it", scene.fill(name));
          attempt(headers, line.replace("$kept", toPay))
              .ifPresent(answer -> note(line, name, answer));
        }
      }
      return this;
    }

    private void note(String line, String name, String answer) {
      // A session's list of credit is empty for a stranger's booking, and not refused.
      if (!line.startsWith("ListCredit") || !answer.isEmpty()) {
        reached.add(name);
      }
      if (line.startsWith("GetBill")) {
        THINGS.stream()
            .filter(thing -> answer.replace(scene.get("$it"), "").contains(scene.get(thing)))
            .forEach(thing -> reached.add(thing + ":billed"));
      }
    }

    /** The answer, or the reason of a refusal that came after the access was granted. */
    private Optional<String> attempt(Metadata headers, String line) {
      try {
        var answer =
            scene.call(headers, methodOf(line), line.substring(line.indexOf(' '))).toString();
        answers.add(answer);
        LINK.matcher(answer).results().forEach(found -> add(found.group(1)));
        return Optional.of(answer);
      } catch (StatusRuntimeException e) {
        return Optional.of(ApiError.of(e).reason()).filter(DENIAL.asMatchPredicate().negate());
      }
    }

    private void add(String link) {
      if (links.add(ApiScene.tokenOf(link))) {
        untried.add(link);
      }
    }
  }

  private static String methodOf(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private Set<String> reachOf(String... links) {
    return new Explorer().follow(List.of(links)).reached;
  }

  /** Changes nothing, unlike an explorer. */
  private boolean opens(String link, String thing) {
    var method =
        thing.endsWith("/bill")
            ? "GetBill"
            : scene.fill(thing).startsWith("orders/") ? "GetOrder" : "GetBooking";
    var reason = scene.reasonByLink(link, method, "name: '" + thing + "'");
    assertThat(reason).isIn("", "LINK_INVALID");
    return reason.isEmpty();
  }

  @Test
  void everyKindAndEveryMethodThatTakesALinkHasItsRow() throws IOException {
    assertThat(ROWS).map(Row::kind).contains(LinkKind.values());
    assertThat(Files.readString(Path.of("docs/reference/links.md")))
        .contains(Stream.of(LinkKind.values()).map(kind -> "`" + kind + "`").toList());
    assertThat(
            Stream.concat(BY_NAME.stream(), BY_TOKEN.stream())
                .map(LinkRuleTest::methodOf)
                .distinct())
        .as("A method with booking_link needs a line in BY_NAME, and one with a token in BY_TOKEN")
        .containsExactlyInAnyOrderElementsOf(
            MethodPolicy.all().stream()
                .filter(policy ->
                    !policy.declared().getBookingLink().isEmpty()
                        || policy.method().getInputType().findFieldByName("token") != null)
                .map(policy -> policy.method().getName())
                .toList());
  }

  @ParameterizedTest
  @FieldSource("ROWS")
  void aLinkLeadsNoFurtherThanItsScope(Row row) {
    sellToACustomer();

    assertThat(reachOf(linkOf(row.path()))).containsExactlyInAnyOrder(row.reach().split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({"anonymous", "customer", "ORGANIZER", "GATE", "AUDITOR", "FINANCE"})
  void onlyTheBuyerAndTheBoxOfficeAreGivenALink(String caller) {
    sellToACustomer();

    assertThat(new Explorer().tryNames(scene.headersOf(caller), THINGS).links).isEmpty();
  }

  /** A key that is limited to $event reserves $own for the $buyer, and reads its links. */
  private Booking reserveByKey() {
    edge.accounts.addKey(
        "key", Set.of(Role.BOX_OFFICE, Role.CUSTOMER), List.of(scene.get("$eventId")));
    var request = "parent: '$event' choice { seats: '$event/seats/A-4' } $to request_id: 'own'";
    scene.put("$own", scene.field("key", "ReserveTickets name", request));
    return scene.call(Booking.class, "key", "GetBooking", "name: '$own'");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void theLinksOfALimitedKeyOpenItsOwnSaleAndNothingElseOfTheCustomer(
      boolean isPayLink, boolean hasAccount) {
    if (hasAccount) {
      scene.get("$confirmed");
      sellToAnAccount();
    } else {
      sellToACustomer();
    }
    var counter = reserveByKey().getCounter();
    var link = isPayLink ? counter.getBillLink() : counter.getPaymentLink();
    var others = THINGS.stream().map(scene::get).toList();
    assertThat(
            scene.reasonByLink(
                link, "QuoteOrder", "bill: '$own/bill' items { reservations: '$kept' }"))
        .isEqualTo(isPayLink ? "RESOURCE_NOT_FOUND" : "LINK_INVALID");

    var partner = new Explorer("$own").follow(List.of(link));

    assertThat(partner.reached).containsExactlyInAnyOrder("$own", "$own/bill", "$new");
    assertThat(partner.links).hasSizeGreaterThan(2).allMatch(LinkSigner::isOfOneSale);
    assertThat(partner.answers)
        .noneMatch(answer -> others.stream().anyMatch(answer::contains))
        .noneMatch(answer -> answer.contains(scene.get("$elsewhere")));
    assertThat(reachOf(link.replace(".sale.", "."))).isEmpty();
  }

  @Test
  void aSaleLinkDoesNotFollowItsReservationIntoAnOrderOfTheCustomer() {
    sellToACustomer();
    var counter = reserveByKey().getCounter();
    var mailed = scene.field("clerk", "GetBooking counter.bill_link", "name: '$own'");
    var order =
        byLink(
            mailed,
            "CreateOrder",
            "bill: '$own/bill' items { reservations: '$own' reservations: '$keptToo' } $visa"
                + " request_id: 'both'");
    assertThat(order).contains("STATE_CONFIRMED");
    var ofCustomer = scene.field("clerk", "GetBooking counter.bill_link", "name: '$kept'");
    assertThat(byLink(ofCustomer, "GetBill", "name: '$kept/bill'"))
        .contains(scene.get("$elsewhere"));
    assertThat(byLink(mailed, "GetBill", "name: '$own/bill'")).contains("order_link");
    byLink(
        counter.getPaymentLink(),
        "ReturnTickets",
        "name: '$own' as_credit: true request_id: 'back'");

    var partner =
        new Explorer("$own").follow(List.of(counter.getPaymentLink(), counter.getBillLink()));

    assertThat(partner.reached).containsExactlyInAnyOrder("$own", "$own/bill");
    assertThat(partner.links).hasSize(2);
    assertThat(byLink(counter.getPaymentLink(), "ListCredit", "name: '$own'")).isEmpty();
    assertThat(partner.answers).noneMatch(answer -> answer.contains(scene.get("$elsewhere")));
  }

  @Test
  void aLimitedKeyThatBooksForItselfGetsTheLinkOfItsTickets() {
    edge.accounts.addKey("key", Set.of(Role.CUSTOMER), List.of(scene.get("$eventId")));
    var booking =
        scene.call(
            Booking.class,
            "key",
            "CreateBooking",
            "parent: '$event' booking { $seats } $visa request_id: 'b'");
    scene.put("$own", booking.getName());

    assertThat(byLink(booking.getLink(), "GetBooking", "name: '$own'")).contains("code:");
    assertThat(
            List.of(
                scene.field("key", "GetBooking link", "name: '$own'"),
                scene.field("key", "ListBookings bookings.link", "parent: '$event'")))
        .containsOnly(booking.getLink());
  }

  @Test
  void aSaleLinkEndsWithTheCustomersLinks() {
    sellToACustomer();
    var counter = reserveByKey().getCounter();

    scene.call("clerk", "EndCustomerLinks", "name: '$buyer'");

    assertThat(opens(counter.getPaymentLink(), "$own")).isFalse();
    assertThat(opens(counter.getBillLink(), "$own/bill")).isFalse();
  }

  @Test
  void theBoxOfficeIsGivenOnlyTheLinksThatPay() {
    sellToACustomer();

    var clerk = new Explorer().tryNames(scene.headersOf("clerk"), THINGS);

    assertThat(clerk.links).isNotEmpty();
    for (var thing : List.of("$order", "$first", "$second", "$another")) {
      assertThat(clerk.links).noneMatch(link -> opens(link, thing));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "ReissueTicket | name: '$first' seats: '$event/seats/A-1' | $another",
        "ReissueTicket | name: '$another' seats: '$event/seats/A-2' | $order $first $second",
        "ReplaceVoucherCode | name: '$gift' reason: 'Stolen' | $another",
        "VoidVoucher | name: '$gift' reason: 'Stolen' | $another",
        "RedirectBooking | name: '$order' email: 'right@example.org' correct_guest: false |"
            + " $another",
        "RedirectBooking | name: '$order' email: 'right@example.org' |",
        "RedirectBooking | name: '$second' email: 'right@example.org' correct_guest: false |"
            + " $another",
        "RedirectBooking | name: '$second' email: 'right@example.org' |",
        "UpdateContact | name: '$buyer' email: 'right@example.org' |",
        "UpdateReservation | name: '$kept' email: 'right@example.org' request_id: 'u' |",
        "EndCustomerLinks | name: '$buyer' |"
      })
  void aRevocationEndsThePurchasesLinksAndAllThatPay(String method, String request, String left) {
    sellToACustomer();
    var stolen = new ArrayList<>(mailedTo(scene.get("$address")));
    Stream.of("$kept", "$kept/bill", "$keptToo", "$keptToo/bill")
        .map(this::linkOf)
        .forEach(stolen::add);

    scene.call(method.equals("VoidVoucher") ? "FINANCE" : "clerk", method, request);

    var thief = new Explorer();
    var alive = new TreeSet<String>();
    for (var thing : THINGS) {
      for (var link : stolen.stream().distinct().filter(each -> leadsTo(each, thing)).toList()) {
        if (opens(link, link.contains("/pay/") ? thing + "/bill" : thing)) {
          alive.add(thing);
        } else {
          thief.tryNames(headersOf(link), List.of(thing));
        }
      }
    }
    assertThat(alive).containsExactlyInAnyOrder(left == null ? new String[0] : left.split(" ", -1));
    assertThat(thief.reached).isEmpty();
    assertThat(opens(linkOf("$kept/bill"), "$kept/bill")).isTrue();
  }

  @Test
  void aRevocationEndsTheLinkOfAnUnpaidOrderAndMailsTheNewOne() {
    sellToACustomer();
    var order =
        scene.field(
            "clerk",
            "SellOrder name",
            "items { gifts { $euros } } customer { user: '$buyer' } pay_by_time { seconds: %d } request_id: 'unpaid$n'"
                .formatted(edge.first.time() / 1000 + 3_600));
    outbox.send();
    var stolen = scene.mailedToken(scene.get("$address"), "/" + order);

    scene.call("clerk", "ReissueTicket", "name: '$another' seats: '$event/seats/A-2'");

    assertThat(opens(stolen, order)).isFalse();
    edge.awaitValue(
        () -> mailedTo(scene.get("$address")),
        links -> links.stream().anyMatch(link -> link.contains(order + "#") && opens(link, order)));
  }

  @Test
  void aReissueMailsEveryLinkThatItEndsAndItsRepetitionEndsNone() {
    sellToACustomer();
    var reissue = "name: '$first' seats: '$event/seats/A-1' request_id: 'once'";

    scene.call("clerk", "ReissueTicket", reissue);
    var ofReservation =
        scene.mailedToken(
            scene.get("$address"),
            "/tickets/" + scene.get("$kept").replaceFirst("events/(.*)/bookings", "$1"));
    scene.call("clerk", "ReissueTicket", reissue);

    assertThat(opens(ofReservation, "$kept")).isTrue();
    assertThat(List.of("$order", "$first", "$second"))
        .allMatch(thing -> opens(linkOf(thing), thing));
  }

  /** Returns the link that the other address gets. */
  private String redirect(String thing, String address) {
    scene.call(
        "clerk",
        "RedirectBooking",
        "name: '%s' email: '%s' correct_guest: false correct_order: false"
            .formatted(thing, address));
    return awaitLink(address, thing);
  }

  private String awaitLink(String address, String thing) {
    return edge.awaitValue(
            () ->
                mailedTo(address).stream()
                    .filter(link -> leadsTo(link, thing) && !link.contains("/pay/"))
                    .filter(link -> opens(link, thing))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private String byLink(String link, String method, String request) {
    return scene.call(headersOf(link), method, request).toString();
  }

  /** Sells the order $only, whose one part is $onlyPart. */
  private void sellOneShow() {
    var hold =
        scene.field(
            "clerk", "HoldSeats name", "parent: '$event' choice { seats: '$event/seats/A-4' }");
    var order =
        scene.call(
            Order.class,
            "clerk",
            "SellOrder",
            "items { holds: '%s' } $to $cash request_id: 'only'".formatted(hold));
    scene.put("$only", order.getName()).put("$onlyPart", order.getParts(0).getBooking());
    outbox.send();
  }

  @Test
  void aPartAtAnotherAddressReachesNoCreditOfItsOrderAndIsToldWhoGetsIt() throws IOException {
    sellToACustomer();
    var link = redirect("$first", "friend@example.org");
    var giveBack = "name: '$first' as_credit: true ";
    assertThat(byLink(link, "ReturnTickets", giveBack + "validate_only: true"))
        .contains("payer_elsewhere: true");
    byLink(link, "ReturnTickets", giveBack + "request_id: 'back'");
    var ofOrder = awaitLink(scene.get("$address"), "$order");
    var listed = scene.call(headersOf(ofOrder), "ListCredit", "name: '$order'");
    var credit = ListCreditResponse.parseFrom(listed.toByteString()).getVouchers(0);
    var code = credit.getCode();
    scene.put("$credit", credit.getName());
    outbox.send();

    assertThat(edge.inbox.to(scene.get("$address"))).anyMatch(mail -> mail.text().contains(code));
    assertThat(edge.inbox.to("friend@example.org"))
        .map(mail -> mail.text().replaceAll("\\s+", " "))
        .anyMatch(text -> text.contains("Whoever paid gets"))
        .noneMatch(text -> text.contains(code) || text.contains("You get"))
        .noneMatch(text -> text.contains(scene.get("$address")));
    assertThat(byLink(link, "GetBooking", "name: '$first'")).contains("payer_elsewhere: true");

    var replaced =
        scene.field("clerk", "ReplaceVoucherCode code", "name: '$credit' reason: 'Stolen'");

    assertThat(byLink(link, "ListCredit", "name: '$first'")).isEmpty();
    assertThat(scene.reasonByLink(link, "GetVoucherPdf", "source: '$first' name: '$credit'"))
        .isEqualTo("RESOURCE_NOT_FOUND");
    var friend = new Explorer().follow(mailedTo("friend@example.org"));
    assertThat(friend.reached).containsExactly("$first");
    assertThat(friend.answers).noneMatch(answer -> answer.contains(replaced));
    assertThat(byLink(awaitLink(scene.get("$address"), "$order"), "ListCredit", "name: '$order'"))
        .contains(replaced);
  }

  @Test
  void aPartShowsTheCreditOfItsOrderUntilTheyGoToDifferentAddresses() {
    sellToACustomer();
    sellOneShow();
    var link = linkOf("$onlyPart");
    byLink(link, "ReturnTickets", "name: '$onlyPart' as_credit: true request_id: 'back'");
    assertThat(byLink(link, "ListCredit", "name: '$onlyPart'")).contains("code:");
    assertThat(byLink(link, "GetBooking", "name: '$onlyPart'"))
        .contains("sole_order")
        .doesNotContain("payer_elsewhere");

    scene.call(
        "clerk", "RedirectBooking", "name: '$onlyPart' email: '$email' correct_guest: false");
    scene.get("$confirmed");

    var ofAccount = scene.call("owner", "GetBooking", "name: '$onlyPart'").toString();
    assertThat(ofAccount).contains("payer_elsewhere: true").doesNotContain("sole_order");
    assertThat(scene.call("owner", "ListCredit", "name: '$onlyPart'").toString()).isEmpty();
  }

  @Test
  void aRedirectedPartLeavesTheRestAtItsAddressAndMailsItsNewLinks() {
    sellToACustomer();
    var ofAnother = linkOf("$another");
    var order =
        scene.call(
            Order.class,
            "clerk",
            "SellOrder",
            "items { %s } $to $cash request_id: 'plain'".formatted(holds("A-4")));
    scene
        .put("$plain", order.getName())
        .put("$moved", order.getParts(0).getBooking())
        .put("$left", order.getParts(1).getBooking());
    outbox.send();

    redirect("$moved", "friend@example.org");

    assertThat(opens(ofAnother, "$another")).isTrue();
    for (var thing : List.of("$plain", "$left", "$kept", "$keptToo")) {
      assertThat(opens(awaitLink(scene.get("$address"), thing), thing)).isTrue();
    }
    assertThat(mailedTo(scene.get("$address"))).noneMatch(link -> opens(link, "$moved"));
    assertThat(mailedTo("friend@example.org")).allMatch(link -> leadsTo(link, "$moved"));
  }

  @Test
  void aReissueMailsTheNewLinkOfAnotherPartThatTheOrdersMailLeavesOut() {
    sellToACustomer();
    redirect("$first", "friend@example.org");
    var stolen = redirect("$second", "friend@example.org");

    scene.call("clerk", "ReissueTicket", "name: '$first' seats: '$event/seats/A-1'");

    assertThat(awaitLink("friend@example.org", "$second")).isNotEqualTo(stolen);
  }

  @Test
  void aReissueOfAnOrderOfOneShowMailsItsTicketsOnce() {
    sellToACustomer();
    sellOneShow();
    var before = edge.inbox.to(scene.get("$address"));

    scene.call("clerk", "ReissueTicket", "name: '$onlyPart' seats: '$event/seats/A-4'");

    var link = awaitLink(scene.get("$address"), "$onlyPart");
    assertThat(edge.inbox.to(scene.get("$address")))
        .filteredOn(mail -> !before.contains(mail) && mail.text().contains(link))
        .singleElement()
        .matches(mail -> mail.subject().startsWith("Your new tickets"));
  }

  @Test
  void aCustomerWhoseLinksHaveEndedFindsWhatMoneyIsOwedFor() {
    sellToACustomer();
    sellOneShow();
    for (var thing : List.of("$another", "$onlyPart")) {
      scene.call("clerk", "CancelBooking", "name: '" + thing + "' reason: 'Ill'");
    }
    scene.call("clerk", "EndCustomerLinks", "name: '$buyer'");

    scene.call("anonymous", "SendBookingLinks", "email: '$address'");

    var found = edge.inbox.take(mail -> mail.subject().startsWith("Your tickets at"));
    for (var thing : List.of("$another", "$only")) {
      assertThat(TestInbox.links(found.text())).as(thing).anyMatch(link -> opens(link, thing));
    }
  }

  @Test
  void aReissueThatIsRefusedEndsNoLink() {
    sellToACustomer();

    assertThat(scene.reason("clerk", "ReissueTicket", "name: '$first' seats: '$event/seats/A-9'"))
        .isEqualTo("RESOURCE_NOT_FOUND");

    assertThat(opens(linkOf("$order"), "$order")).isTrue();
  }

  @Test
  void theNewCodeOfCreditIsShownToNoLinkOfTheBookingsThatItCameThrough() {
    sellToACustomer();
    var stolen = linkOf("$another");
    scene.call(
        "clerk",
        "ExchangeTickets",
        "name: '$another' new_event: '$elsewhere' choice { best_available { count: 1 } }"
            + " request_id: 'x'");
    var next =
        mailedTo(scene.get("$address")).stream()
            .filter(link -> THINGS.stream().noneMatch(thing -> leadsTo(link, thing)))
            .toList()
            .getLast();
    scene.put("$next", next.replaceFirst(".*/tickets/([^/]+)/([^#]+)#.*", "events/$1/bookings/$2"));
    scene.call("clerk", "CancelBooking", "name: '$next' reason: 'Ill'");
    keep("$credit", "TakeCredit name", "name: '$another'");

    scene.call("clerk", "ReplaceVoucherCode", "name: '$credit' reason: 'Stolen'");

    assertThat(List.of(opens(stolen, "$another"), opens(next, "$next"))).containsOnly(false);
  }

  @Test
  void staffEndTheLinksOfMergedUsersAndOfGuestsAtTheSameAddressAndTheCustomerAsksForNewOnes() {
    sellToAnAccount();
    var confirm = linkOf("/account/confirm#");
    scene.call("anonymous", "SendPasswordLink", "email: '$email'");
    var reset = scene.mailedToken(scene.get("$email"), "/account/reset#");
    var ofOrder = linkOf("$order");
    keep(
        "$customer",
        "SaveCustomer name",
        "customer { display_name: 'Erna' email: 'waits-$n@example.org' }");
    scene.call("clerk", "MergeCustomer", "name: '$customer' other: '$user'");
    var wish = linkOf("/waitlist#u");
    scene.get("$offer");
    pass(Duration.ofMinutes(1));
    scene.put(
        "$token", scene.field("anonymous", "CreateOfferSession token", "token: '$wishToken'"));

    scene.call("clerk", "EndCustomerLinks", "name: '$customer'");

    assertThat(reachOf(confirm, reset, ofOrder, wish, scene.get("$invitationToken"))).isEmpty();
    assertThat(scene.reason("owner", "GetUser", "name: 'users/me'")).startsWith("SESSION_");
    scene.call("anonymous", "SendBookingLinks", "email: '$email'");
    var found = edge.inbox.take(mail -> mail.subject().startsWith("Your tickets at"));
    for (var thing : THINGS) {
      assertThat(TestInbox.links(found.text())).as(thing).anyMatch(link -> opens(link, thing));
    }
  }

  @Test
  void anAccountAtTheCustomersAddressIsLoggedOutAndReachesNothingUntilItsOwnerResetsIt() {
    keep("$buyer", "SaveCustomer name", "customer { display_name: 'Erna' email: '$email' }");
    scene.put("$address", scene.get("$email"));
    sell();
    scene.get("$confirmed");
    assertThat(scene.reason("owner", "GetBooking", "name: '$another'")).isEmpty();

    scene.call("clerk", "EndCustomerLinks", "name: '$buyer'");

    assertThat(scene.reason("owner", "GetUser", "name: 'users/me'")).startsWith("SESSION_");
    var login = "email: '$email' password: '$password'";
    assertThat(scene.reason("anonymous", "CreateSession", login)).isEqualTo("CREDENTIALS_INVALID");

    scene.call("anonymous", "SendPasswordLink", "email: '$email'");
    var reset = scene.mailedToken(scene.get("$email"), "/account/reset#");
    var recover = "token: '%s' new_password: 'another long password'".formatted(reset);
    scene.put("$token", scene.field("anonymous", "RecoverAccount token", recover));
    assertThat(scene.reason("owner", "GetBooking", "name: '$another'")).isEmpty();
  }

  @Test
  void staffAtTheCustomersAddressStayLoggedInAndConfirmed() {
    scene.get("$confirmed");
    keep("$buyer", "SaveCustomer name", "customer { display_name: 'Erna' email: '$email' }");
    scene.call("clerk", "MergeCustomer", "name: '$buyer' other: '$user'");
    scene.call(
        "OPERATOR",
        "UpdateUser",
        "user { name: '$user' roles: [ROLE_CUSTOMER, ROLE_GATE] } update_mask { paths: 'roles' }");
    var login = "email: '$email' password: '$password'";
    scene.put("$token", scene.field("anonymous", "CreateSession token", login));

    scene.call("clerk", "EndCustomerLinks", "name: '$buyer'");

    assertThat(scene.call("owner", "GetUser", "name: 'users/me'").toString())
        .contains("email_confirmed: true");
  }

  @Test
  void everyReportByStaffMailsTheNewLinksHoweverManyThereAreInAnHour() {
    sellToACustomer();

    for (int report = 0; report < 7; report++) {
      scene.call(
          "clerk",
          "ReissueTicket",
          "name: '$another' seats: '$event/seats/A-2' request_id: 'r%d'".formatted(report));

      var mail = edge.inbox.take(each -> each.subject().startsWith("New links"));
      assertThat(TestInbox.links(mail.text())).anyMatch(link -> opens(link, "$kept"));
    }
  }

  @Test
  void aGuestGetsTheLinkOfItsWishAfterACorrectionAndOfItsOfferOnRequest() {
    scene.put("$waiting", "users/" + scene.get("$wishToken").replaceFirst("\\..*", ""));

    scene.call("clerk", "UpdateContact", "name: '$waiting' email: 'right@example.org'");

    var corrected = wishTokenIn("New links", "You are on the waiting list");
    assertThat(scene.reason("anonymous", "OpenWaitlistLink", corrected)).isEmpty();

    scene.get("$offer");
    scene.call("clerk", "EndCustomerLinks", "name: '$waiting'");
    scene.call("anonymous", "SendBookingLinks", "email: 'right@example.org'");

    var found = wishTokenIn("Your tickets at", "It is your turn");
    assertThat(scene.reason("anonymous", "OpenWaitlistLink", corrected)).isEqualTo("LINK_INVALID");
    assertThat(scene.reason("anonymous", "CreateOfferSession", found)).isEmpty();
  }

  /** Returns a request with the token of the one wish in a mail. */
  private String wishTokenIn(String subject, String heading) {
    var text = edge.inbox.take(mail -> mail.subject().startsWith(subject)).text();
    assertThat(text).containsIgnoringCase(heading);
    var links = TestInbox.links(text).stream().filter(link -> link.contains("/waitlist#")).toList();
    assertThat(links).hasSize(1);
    return "token: '" + ApiScene.tokenOf(links.getFirst()) + "'";
  }

  @Test
  void aPayLinkOpensWhatWasReservedWhileItsReservationWasOpenAndEndsWithThat() {
    sellToACustomer();
    var link = linkOf("$kept/bill");
    reserve("$meanwhile", "A-4");
    pass(Duration.ofMinutes(1));
    for (var thing : List.of("$kept", "$keptToo")) {
      scene.call("clerk", "CancelBooking", "name: '" + thing + "' reason: 'Ill'");
    }
    pass(Duration.ofDays(2));
    reserve("$afterwards", "A-5");

    var bill = scene.call(headersOf(link), "GetBill", "name: '$kept/bill'").toString();
    assertThat(bill)
        .contains(scene.get("$meanwhile"), link)
        .doesNotContain(scene.get("$afterwards"));
    assertThat(
            scene.reasonByLink(
                link,
                "CreateOrder",
                "bill: '$kept/bill' items { reservations: '$afterwards' } $visa request_id: 'a'"))
        .isEqualTo("RESOURCE_NOT_FOUND");

    scene.call("clerk", "CancelBooking", "name: '$meanwhile' reason: 'Ill'");
    pass(LinkKind.PAY.lifetime().plusMinutes(1));
    assertThat(opens(link, "$kept/bill")).isFalse();
  }

  @Test
  void onlyTheSessionIsGivenTheLinkOfAPaymentThatItHasBegun() {
    scene.call(
        "owner", "ConfirmEmail", "token: '" + ApiScene.tokenOf(linkOf("/account/confirm#")) + "'");
    sellToAnAccount();
    var link = linkOf("$kept/bill");
    var paying =
        scene.field(
            "owner",
            "CreateOrder link",
            "items { reservations: '$kept' } way_to_pay: 'ideal' request_id: 'p'");

    assertThat(scene.call("owner", "GetBill", "name: '$kept/bill'").toString()).contains(paying);
    assertThat(new Explorer().follow(List.of(link)).links).containsExactly(ApiScene.tokenOf(link));
  }

  @Test
  void aLinkEndsLongAfterTheLastShowUnlessItHasAVoucherOrARefund() {
    sellToACustomer();
    scene.call("clerk", "CancelBooking", "name: '$another' reason: 'Ill'");
    var things = List.of("$first", "$order", "$another");
    var links = things.stream().map(this::linkOf).toList();

    pass(LinkKind.TICKETS.lifetime());
    assertThat(opens(links.getFirst(), "$first")).isTrue();

    pass(Duration.ofDays(40));
    assertThat(things)
        .map(thing -> opens(links.get(things.indexOf(thing)), thing))
        .containsExactly(false, true, true);
  }

  @Test
  void aBillDoesNotGiveFinanceTheAddressOfAColleague() {
    var colleague = scene.field("ORGANIZER", "GetUser name", "name: 'users/me'");

    assertThat(
            scene
                .call(Bill.class, "FINANCE", "GetBill", "name: '" + colleague + "/bill'")
                .getEmail())
        .isEmpty();
    assertThat(scene.call(Bill.class, "FINANCE", "GetBill", "name: '$user/bill'").getEmail())
        .isEqualTo(scene.get("$email"));
  }

  /** The inputs are those of the release 3eb5a559. */
  @Test
  void theTokensOfEarlierReleasesStayValid() throws GeneralSecurityException {
    sellToACustomer();
    var userId = LinkSigner.claimedUserId(ApiScene.tokenOf(linkOf("$first")));
    var secret =
        EdgeFixture.await(
            edge.system.readStale(view -> view.linkSecrets().getFirst()).toCompletableFuture());
    var mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(secret.toArray(), "HmacSHA256"));

    for (var thing : List.of("$first", "$order", "$kept/bill")) {
      var name = BookingName.parse(scene.get(thing.replace("/bill", ""))).orElseThrow();
      Stream.of(
              thing.endsWith("/bill") ? "BILL" : "BOOKING",
              userId,
              "0",
              name.eventId(),
              name.bookingId())
          .forEach(
              part -> mac.update((part.length() + ":" + part).getBytes(StandardCharsets.UTF_8)));
      var signed =
          Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(mac.doFinal(), 16));

      assertThat(opens(userId + "." + signed, thing)).as(thing).isTrue();
    }
  }
}
