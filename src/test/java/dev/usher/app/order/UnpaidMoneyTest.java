package dev.usher.app.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.report.v1.FoundBooking.Match;
import dev.usher.api.report.v1.SearchBookingsResponse;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.app.testing.TestReversals;
import dev.usher.auth.Role;
import dev.usher.chat.TestAssistant;
import dev.usher.cli.TestCli;
import dev.usher.document.TestPdfs;
import dev.usher.mail.outbox.TestOutbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said about money that was never paid. The shapes are those of {@code purchases.txt}. */
class UnpaidMoneyTest {
  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  private PurchaseScene bought(String shape) {
    var scene = new PurchaseScene(house, outbox).buy(shape);
    scene.mails();
    return scene;
  }

  @ParameterizedTest
  @CsvSource({
    "invoiced order, cancelled, 80, 1 seat · €60.00, 60",
    "invoiced order, returned, 80, 1 seat · €60.00, 60",
    "invoiced, part returned, 40, 1 seat · €40.00, 40",
    "invoice moved, part returned, 40, 1 seat · €40.00, 40"
  })
  void aMailThatAsksForMoneySaysWhatCameOffAndWhatStands(
      String shape, String event, int off, String stands, int left) {
    var scene = bought(shape);

    scene.undergo(event);

    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.text())
        .containsSubsequence(
            "€" + off + ".00 comes off your invoice.",
            "Your invoice now covers:",
            stands,
            "Please transfer €" + left + ".00");
    var files =
        mail.attachments().stream()
            .filter(file -> file.fileName().endsWith(".pdf"))
            .map(file -> TestPdfs.text(file.content()));
    assertThat(Stream.concat(Stream.of(mail.subject(), mail.text()), files))
        .noneMatch(text -> text.matches("(?si).*refund.*"));
  }

  @ParameterizedTest
  @CsvSource({"card, 10", "invoiced, 80", "invoiced order, 140"})
  void theMailAboutADearerKindSaysWhatTheInvoiceCovers(String shape, int left) {
    var scene = bought(shape);
    var seat = scene.booking("clerk").getSeats(0);
    var correction = "name: '$it' reason: 'Slip' pay_later: true seats: '" + seat + "' kind_id: ";
    scene.act("clerk", "CorrectKind", correction + "'child'");
    scene.mails();

    scene.act("clerk", "CorrectKind", correction + "'full'");

    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .containsSubsequence(
            "costs €10.00 more",
            "Your invoice now covers:",
            "2 seats · €80.00",
            "Please transfer €" + left + ".00");
  }

  @Test
  void aDebtWithoutTicketsIsLeftToTheBalanceToExplain() {
    var scene = bought("cash");
    var seat = scene.booking("clerk").getSeats(0);
    scene.act(
        "clerk",
        "ReturnTickets",
        "name: '$it' reason: 'Ill' seats: '" + seat + "'" + PurchaseScene.cashPayout(40));
    scene.undergo("not paid");
    scene.mails();

    scene.undergo("returned");

    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .containsSubsequence("No tickets.", "Please transfer €40.00", "Paid back €40.00");
  }

  @Test
  void theAssistantPromisesNoRefundForAPartOfAnUnpaidOrder() {
    TestAssistant.install(house.edge);
    var scene = bought("invoiced order");
    var asked =
        scene.things.call(
            SendMessageResponse.class,
            "owner",
            "SendMessage",
            "text: 'Cancel my booking' in_page: true booking: '$it' request_id: 'ask$n'");
    var yes =
        "text: 'Yes' in_page: true confirmed: true conversation: '%s' confirmation_token: '%s'"
            .formatted(asked.getConversation(), asked.getConfirmationToken());
    var done = scene.act("owner", "SendMessage text", yes);

    assertThat(asked.getText()).contains("there is no money to give back");
    assertThat(done).contains("€80.00", "your invoice").doesNotContainIgnoringCase("refund");
  }

  @Test
  void theCommandPromisesNoRefundForAPartOfAnUnpaidOrder(@TempDir Path home) {
    var name = bought("invoiced order").booking("clerk").getName();
    var key = house.edge.accounts.addKey("clerks", Set.of(Role.BOX_OFFICE), List.of());
    var cli =
        new TestCli(home)
            .withEnvironment("USHER_NODES", "127.0.0.1:" + house.edge.server.address().getPort())
            .withEnvironment("USHER_API_KEY", key);

    var foreseen = cli.run("", "return", name, "--all", "--reason", "Ill", "--dry-run");
    var done = cli.run("", "return", name, "--all", "--reason", "Ill");

    assertThat(List.of(foreseen.out(), done.out()))
        .allMatch(out -> out.contains("Off the invoice: ") && !out.contains("Refund"));
  }

  private static CancelEventResponse previewCancellation(PurchaseScene scene) {
    return scene.things.call(
        CancelEventResponse.class,
        "ORGANIZER",
        "CancelEvent",
        "name: '$event' reason: 'Storm' validate_only: true");
  }

  private static List<Long> sumsOfCancellation(PurchaseScene scene) {
    var sums = previewCancellation(scene);
    return List.of(
        sums.getDestinations().getCards().getUnits(),
        sums.getDestinations().getCounter().getUnits(),
        sums.getOffInvoices().getUnits());
  }

  @ParameterizedTest
  @CsvSource({
    "card, 80, 0, 0",
    "online, 80, 0, 0",
    "cash, 0, 80, 0",
    "exchanged, 0, 80, 0",
    "invoiced, 0, 0, 80",
    "invoiced order, 0, 0, 80",
    "part paid, 0, 75, 5",
    "later, 0, 50, 30",
    "reserved, 0, 0, 0"
  })
  void aCancellationHasTheSameSumsBeforeAndAfterwards(
      String shape, long cards, long counter, long unpaid) {
    var scene = bought(shape);

    var before = sumsOfCancellation(scene);
    scene.undergo("cancelled");
    var after = sumsOfCancellation(scene);
    if (counter > 0) {
      scene.undergo("settled");
    }

    assertThat(List.of(before, after, sumsOfCancellation(scene)))
        .containsOnly(List.of(cards, counter, unpaid));
  }

  @ParameterizedTest
  @CsvSource({
    "insufficient_funds, 80, 0, 80",
    "declined, 80, 0, 0",
    "charge_not_refundable, 0, 80, 0"
  })
  void aCancellationSaysWhyItsRefundsHaveFailed(
      String reason, long cards, long tooOld, long resendable) {
    var scene = bought("card");
    scene.cancelShow();
    var before = previewCancellation(scene).getProgress();
    PurchaseScene.recover(house.edge);

    TestReversals.failLastRefund(house.edge, scene.things.get("$it"), reason);

    var after = previewCancellation(scene);
    assertThat(before.getPending().getUnits()).isEqualTo(80);
    assertThat(after.getDestinations().getCards().getUnits()).isEqualTo(cards);
    assertThat(after.getDestinations().getOutside().getUnits()).isEqualTo(tooOld);
    var progress = after.getProgress();
    assertThat(progress.getPending().getUnits()).isZero();
    assertThat(progress.getFailed().getUnits()).isEqualTo(cards);
    assertThat(progress.getResendable().getUnits()).isEqualTo(resendable);
    assertThat(progress.getFailureReasonsList())
        .isEqualTo(cards == 0 ? List.of() : List.of(reason));
  }

  @Test
  void theMailOfAnExchangeNamesWhatWasPaidInAddition() {
    var mails = new PurchaseScene(house, outbox).buy("exchanged").mails();

    assertThat(mails.getLast().text())
        .contains("Paid with exchanged tickets: €50.00", "Paid in addition: €30.00")
        .doesNotContain("Paid: ");
  }

  @Test
  void staffCancelAReservationWithoutAReasonAndItsCustomerIsTold() {
    var scene = bought("reserved");
    var request = "name: '$it' request_id: 'off$n'";

    scene.things.call("clerk", "ReturnTickets", request);
    var again = scene.things.call(ReturnTicketsResponse.class, "clerk", "ReturnTickets", request);

    assertThat(again.getCredit().getSeatsList()).hasSize(2);
    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.subject()).startsWith("Reservation cancelled");
    assertThat(mail.text())
        .contains("nothing to pay", "2 seats")
        .doesNotContain("€", "refund", "ticket");
    assertThat(mail.attachments()).isEmpty();
  }

  @Test
  void soldTicketsStillNeedAReason() {
    var scene = bought("reserved");
    scene.act("clerk", "PayBooking", "name: '$it' $cash");

    assertThat(scene.things.reason("clerk", "ReturnTickets", "name: '$it' whole_night: true"))
        .isEqualTo("FIELD_INVALID");
  }

  private static List<String> found(PurchaseScene scene, String query) {
    var found =
        scene.things.call(
            SearchBookingsResponse.class, "clerk", "SearchBookings", "query: '" + query + "'");
    return Stream.concat(
            found.getBookingsList().stream()
                .filter(each -> each.getMatch() == Match.MATCH_BUYER_ORDER_NUMBER)
                .map(each -> each.getBooking().getName()),
            found.getOrdersList().stream()
                .filter(each -> each.getMatch() == Match.MATCH_BUYER_ORDER_NUMBER)
                .map(each -> each.getName()))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"invoiced", "invoiced order"})
  void theSearchFindsThePresentOrderNumberOfTheBuyer(String shape) {
    var scene = bought(shape);
    var first = scene.things.get("$first");

    scene.act("FINANCE", "UpdatePurchase", "name: '$it' buyer_order_number: 'PO 4711/b'");
    assertThat(found(scene, "po  4711/B")).containsExactly(first);

    scene.act("FINANCE", "UpdatePurchase", "name: '$it' buyer_order_number: 'PO 4712'");
    assertThat(found(scene, "PO 4711/b")).isEmpty();
    assertThat(found(scene, "PO 4712")).containsExactly(first);
  }

  @Test
  void theOrderNumberLeadsToTheNightThatStands() {
    var scene = bought("invoice moved");
    scene.act("FINANCE", "UpdatePurchase", "name: '$it' buyer_order_number: 'PO 1'");

    var byNight =
        scene.things.call(
            SearchBookingsResponse.class,
            "clerk",
            "SearchBookings",
            "query: 'PO 1' whole_night: true");

    assertThat(byNight.getBookingsList())
        .map(each -> each.getBooking().getName())
        .containsExactly(scene.things.get("$it"));
    assertThat(found(scene, "PO 1")).containsExactly(scene.things.get("$first"));
  }

  @ParameterizedTest
  @CsvSource({
    "invoiced order, true, 4",
    "invoiced order, false, 3",
    "order, true, 3",
    "order, false, 2"
  })
  void anOrderIsSentAgainWithItsAddedTickets(String shape, boolean isWhole, int tickets) {
    var scene = bought(shape);
    scene.undergo("added");
    scene.mails();

    scene.act("clerk", "ResendTickets", "name: '$first' whole_night: " + isWhole);

    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.text().contains("belong to the same purchase")).isEqualTo(isWhole);
    assertThat(
            mail.attachments().stream()
                .filter(file -> file.fileName().startsWith("ticket"))
                .flatMap(file ->
                    Pattern.compile("Ticket \\d+ of")
                        .matcher(TestPdfs.text(file.content()))
                        .results()))
        .hasSize(tickets);
  }
}
