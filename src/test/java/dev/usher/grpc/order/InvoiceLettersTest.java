package dev.usher.grpc.order;

import static dev.usher.grpc.order.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.document.TestPdfs;
import dev.usher.grpc.testing.Interruption;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What buyers read while something is left to pay. The shapes are those of {@code purchases.txt}.
 */
class InvoiceLettersTest {
  @AutoClose private final StaffScene house = new StaffScene();
  private final PurchaseScene scene = new PurchaseScene(house, new TestOutbox(house.edge));

  private ByteString receipts(String caller) {
    return scene
        .things
        .call(BookingPdf.class, caller, "GetBookingPdf", "name: '$it' content: CONTENT_RECEIPTS")
        .getContent();
  }

  @Test
  void anInvoiceBeginsWithWhatIsLeftAndItsReceiptsAskForNothing() throws IOException {
    scene.buy("invoiced").undergo("part returned");

    var pdf = receipts("owner");

    assertThat(TestPdfs.textIn(pdf, 20, 62, 85, 25)).containsExactly("School", "Leeds");
    assertThat(TestPdfs.pages(pdf))
        .satisfiesExactly(
            letter ->
                assertThat(letter)
                    .containsSubsequence(
                        "Please transfer €40.00", "1 seat · €40.00", "To pay: €40.00"),
            receipt -> assertThat(receipt).contains("Total €80.00").doesNotContain("transfer"),
            note -> assertThat(note).contains("Total -€40.00").doesNotContain("transfer"));
  }

  @Test
  void invoicesToDifferentBuyersAreNotAddedUp() {
    var firm =
        scene
            .buy("invoiced")
            .atCounter(
                "SellTickets",
                "$event",
                1,
                "invoice { buyer_display_name: 'Firm' buyer_postal_address: 'York' }");

    var pdf =
        scene.things.call(
            BookingPdf.class,
            "FINANCE",
            "GetBookingsPdf",
            "bookings: ['$it', '" + firm + "'] content: CONTENT_RECEIPTS");

    assertThat(TestPdfs.text(pdf.getContent()))
        .containsSubsequence("School", "Please transfer €80.00", "Firm", "Please transfer €40.00");
  }

  private String findMyTickets(String address) {
    scene.things.call("anonymous", "SendBookingLinks", "email: '" + address + "'");
    return house
        .edge
        .inbox
        .take(mail -> mail.to().equals(address) && mail.id().startsWith("find"))
        .text();
  }

  @Test
  void theMailWithAllLinksSaysWhatIsToPay() {
    scene.buy("invoiced order").buy("reserved");

    var text = findMyTickets(scene.things.get("$email"));

    assertThat(text)
        .contains("only reserved", "Please pay €80.00 by")
        .containsOnlyOnce("Please transfer €140.00 by");
    var link = text.replaceFirst("(?s).*Pay online:\n(\\S+).*", "$1");
    assertThat(scene.things.reasonByLink(link, "GetBill", "name: '$it/bill'")).isEmpty();
  }

  @Test
  void aFriendLearnsNothingOfTheInvoice() {
    var seat = scene.buy("invoiced").booking("owner").getSeats(0);
    scene.things.call(
        "owner", "TransferTicket", "name: '$it' seats: '" + seat + "' email: 'sam@example.org'");
    scene.mails();

    var mail = house.edge.inbox.take("sam@example.org");

    assertThat(
            mail.text()
                + TestPdfs.text(TestPdfs.attachment(mail, ".pdf"))
                + findMyTickets("sam@example.org"))
        .doesNotContain("€", "not yet paid");
  }

  private Mail onlyMail() {
    return Iterables.getOnlyElement(scene.mails());
  }

  private static String invoiceIn(Mail mail) {
    return TestPdfs.text(
        Iterables.find(mail.attachments(), file -> file.fileName().startsWith("invoice"))
            .content());
  }

  @ParameterizedTest
  @CsvSource({"part paid, Please transfer €5.00", "overpaid, You can collect €10.00"})
  void anotherAmountForReservationsCausesOneMailWithTicketsAndRest(String shape, String rest) {
    scene.buy(shape);

    var mail = onlyMail();

    assertThat(mail.text())
        .contains(rest, "The tickets are attached")
        .doesNotContain("transfer €140");
    assertThat(invoiceIn(mail)).contains(rest);
  }

  @ParameterizedTest
  @CsvSource({
    "invoiced, Please transfer €60.00",
    "invoiced order, Please transfer €120.00",
    "later, Please transfer €10.00",
    "cash, You can collect €20.00"
  })
  void moneyThatArrivesIsConfirmedWithWhatIsLeft(String shape, String rest) {
    scene.buy(shape).mails();

    scene.undergo("20 arrive");

    assertThat(onlyMail().text()).contains("We have received €20.00", rest);
  }

  @Test
  void onePaymentForTwoInvoicesIsConfirmedWithTheBalanceOfBoth() {
    scene.things.put(
        "$second", scene.buy("invoiced").atCounter("SellTickets", "$event", 1, "$school"));
    scene.mails();

    scene.act(
        "FINANCE",
        "Settle",
        "name: '$it' other_names: '$second' bank_transfer {} expected_balance"
            + eur(120)
            + "received"
            + eur(100));

    assertThat(onlyMail().text())
        .contains(
            "Value €120.00 · Paid €100.00 · To pay €20.00",
            "reference "
                + scene.things.field("clerk", "GetBooking receipts.number", "name: '$second'"));

    scene.act(
        "FINANCE",
        "Settle",
        "name: '$second' bank_transfer {} other_names: '%s' expected_balance"
                .formatted(scene.atCounter("SellTickets", "$event", 1, "$school"))
            + eur(60));
    assertThat(scene.mails())
        .filteredOn(mail -> mail.text().contains("We have received"))
        .singleElement()
        .satisfies(
            mail ->
                assertThat(mail.text())
                    .containsPattern("(Nothing is left to pay of the invoice \\S+ ?){2}"));
  }

  @Test
  void aChangedSubscriptionHasOneSumAndOneReference() {
    scene.buy("subscription").mails();

    scene.act(
        "clerk",
        "ChangeSubscription",
        "name: '$it' pay_later: true choice { $seats seats: '$event/seats/A-3' }");

    var mail = onlyMail();
    var number = scene.things.field("clerk", "GetOrder number", "name: '$first'");
    assertThat(List.of(mail.text(), invoiceIn(mail)))
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains("Please transfer €60.00", "reference " + number)
                    .containsOnlyOnce("Please transfer")
                    .containsOnlyOnce("reference"));
  }

  @Test
  void aReturnFirstPaysTheSurchargeOfOtherTickets() {
    var seat = scene.buy("cash").booking("clerk").getSeats(0);
    scene.act(
        "clerk",
        "ExchangeTickets",
        "name: '$it' seats: '%s' new_event: '%s' choice { best_available { count: 1 } } pay_later: true"
            .formatted(seat, scene.show(55)));
    scene.mails();

    scene.undergo("returned");

    assertThat(onlyMail().text())
        .contains(
            "€15.00 has been taken off what is left to pay. You can collect €25.00",
            "Value €55.00 · Paid €80.00 · Owed to you €25.00");
  }

  @Test
  void noMailInTheMiddleOfAnExchangeAsksForBothInvoices() {
    Interruption.atEachStep(
        at -> {
          scene.things.put("$event", scene.show(40));
          scene.buy("invoiced").mails();
          var request =
              "name: '$it' new_event: '%s' choice { best_available { count: 2 } } pay_later: true request_id: '$event'"
                  .formatted(scene.show(55));
          var mails = new ArrayList<Mail>();

          at.race(
              List.of(house.edge.first, house.edge.second),
              () -> scene.things.reason("clerk", "ExchangeTickets", request),
              () -> {
                mails.addAll(scene.mails());
                return "";
              });

          mails.addAll(scene.mails());
          assertThat(mails)
              .hasSize(2)
              .allSatisfy(mail -> assertThat(mail.text()).contains("Please transfer €110.00"));
        });
  }
}
