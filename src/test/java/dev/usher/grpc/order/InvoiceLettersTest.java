package dev.usher.grpc.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.document.TestPdfs;
import dev.usher.mail.outbox.TestOutbox;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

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
}
