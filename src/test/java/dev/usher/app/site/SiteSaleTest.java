package dev.usher.app.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingPayment;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.api.report.v1.OwedItem;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.site.v1.ListSiteRefundsResponse;
import dev.usher.api.site.v1.SiteRefund;
import dev.usher.app.MoneyCodec;
import dev.usher.app.testing.ApiError;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.mail.outbox.TestOutbox;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A site books two seats at 12.50 that its buyer has paid at the site. */
class SiteSaleTest {
  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final ApiScene scene = ApiScene.first(edge);
  private final TestOutbox outbox = new TestOutbox(edge);

  @BeforeEach
  void holdSeats() {
    scene.get("$siteHold");
  }

  @Test
  void aPaidHoldIsConfirmedWithoutTheProvider() {
    long atProvider = edge.sandboxLedgerBytes();

    var booking = book("$sitePayment buyer_order_number: '=SHOP 1'");

    assertThat(booking.getState()).isEqualTo(Booking.State.STATE_CONFIRMED);
    assertThat(booking.getUser()).isEqualTo(scene.get("$siteBuyer"));
    assertThat(booking.getTicketsList()).hasSize(2).noneMatch(each -> each.getCode().isEmpty());
    assertThat(booking.getPaymentsList())
        .extracting(BookingPayment::getMethod, BookingPayment::getAmount)
        .containsExactly(tuple("site", cents(2500)));
    assertThat(booking.getBalance().getBuyerOrderNumber()).isEqualTo("=SHOP 1");
    assertThat(booking.getReceiptsList()).hasSize(1);
    assertThat(booking.hasCounter()).isFalse();
    assertThat(edge.sandboxLedgerBytes()).isEqualTo(atProvider);
    assertThat(scene.field("clerk", "SearchBookings bookings.booking.name", "query: '=SHOP 1'"))
        .isEqualTo(booking.getName());
  }

  @Test
  void aRepeatedCallGetsTheSameBookingEvenAfterItsBuyerIsErased() {
    var first = book("$sitePayment");
    assertThat(book("$sitePayment")).isEqualTo(first);

    scene.call("site", "EraseSiteBuyer", "$siteUser");

    assertThat(book("$sitePayment").getTicketsList()).isEqualTo(first.getTicketsList());
  }

  @Test
  void aSecondPaymentOfAHoldIsRefusedForGood() {
    book("$sitePayment");

    assertFinal("HOLD_EXPIRED", payment("other", "units: 25"));
  }

  @Test
  void aRefusalStaysWhenItsCauseHasGone() {
    assertFinal("PRICE_CHANGED", payment("pay", "units: 24"));

    assertFinal("PRICE_CHANGED", payment("pay", "units: 25"));
    assertThat(book(payment("again", "units: 25")).getTicketsCount()).isEqualTo(2);
  }

  @Test
  void aHoldThatHasExpiredIsRefusedForGood() {
    long laterMs = edge.first.time() + Duration.ofMinutes(20).toMillis();
    edge.groups().forEach(group -> group.setTime(laterMs));

    assertFinal("HOLD_EXPIRED", "$sitePayment");
    assertThat(scene.call("clerk", "ListRefusals", "parent: '$siteBuyer'").toString())
        .contains("CHARGE_AT_SITE")
        .doesNotContain("CHARGE_NONE");
  }

  @Test
  void aSiteCannotBookTheHoldOfAnotherBuyer() {
    var ofAccount = "hold: '$hold' $siteUser payment_reference: 'p' amount { $ticketPrice }";

    assertFinal("RESOURCE_NOT_FOUND", ofAccount);
    assertThat(scene.reason("SITE", "BookPaidHold", "$sitePayment"))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(scene.reason("siteBuyer", "BookPaidHold", "$sitePayment"))
        .isEqualTo("ROLE_REQUIRED");
  }

  @Test
  void aReturnIsOwedByTheSiteUntilItConfirmsTheRefund() {
    scene.get("$siteReturn");

    var refund = onlyRefund();
    assertThat(refund.getAmount()).isEqualTo(cents(1250));
    assertThat(refund.getPaymentReference()).isEqualTo(scene.fill("pay-$n"));
    assertThat(refund.getBuyerOrderNumber()).isEqualTo(scene.fill("SHOP-$n"));
    assertThat(booking().getBalance().getOwedBySite()).isEqualTo(cents(1250));
    assertThat(scene.call(OwedReport.class, "FINANCE", "GetOwedReport", "").getItemsList())
        .extracting(OwedItem::getKind, OwedItem::getAmount)
        .containsExactly(tuple(OwedItem.Kind.KIND_AT_SITE, cents(1250)));
    assertThat(refunds("SITE")).isEmpty();
    assertReconciled(1);

    for (int i = 0; i < 2; i++) {
      scene.call("site", "ConfirmSiteRefund", name(refund) + " refund_reference: 're-1'");
    }

    assertThat(refunds("site")).isEmpty();
    assertThat(booking().getBalance().getPaidBack()).isEqualTo(cents(1250));
    assertThat(booking().getBalance().hasOwed()).isFalse();
    assertThat(records())
        .extracting(LedgerRecord::getType)
        .containsExactly("sale", "return", "site_refund_due", "refund_made");
    assertThat(records().getLast().getMoney(0))
        .extracting("method", "amount", "reference", "site")
        .containsExactly("site", cents(-1250), "re-1", "sites/site");
    assertReconciled(0);
  }

  @Test
  void aRefundThatTheSiteOwesCannotBePaidTwice() {
    scene.get("$siteReturn");

    assertThat(booking().getBalance().hasToSettle()).isFalse();
    assertThat(scene.reason("clerk", "RecordPayout", "name: '$siteBooking' $cash request_id: 'p'"))
        .isEqualTo("NO_PAYOUT_DUE");
    scene.reason("siteBuyer", "TakeCredit", "name: '$siteBooking'");
    var refund = onlyRefund();

    scene.call("FINANCE", "WriteOffSettlement", "booking: '$siteBooking' reason: 'Transferred'");

    assertThat(refunds("site")).isEmpty();
    assertThat(scene.reason("site", "ConfirmSiteRefund", name(refund)))
        .isEqualTo("SETTLEMENT_NOT_PENDING");
  }

  @Test
  void aCancelledEventIsOwedByTheSiteAlsoForAnErasedBuyer() {
    scene.get("$siteBooking");
    scene.call("site", "EraseSiteBuyer", "$siteUser");

    var cancelled =
        scene.call(
            CancelEventResponse.class,
            "ORGANIZER",
            "CancelEvent",
            "name: '$event' reason: 'Storm' validate_only: true");
    // Each entry takes a step of the cancellation.
    for (int i = 0; i < 2; i++) {
      scene.call("ORGANIZER", "CancelEvent", "name: '$event' reason: 'Storm'");
    }

    assertThat(cancelled.getDestinations().getSites()).isEqualTo(cents(2500));
    assertThat(refunds("site")).extracting(SiteRefund::getAmount).containsExactly(cents(2500));
  }

  @Test
  void ticketsThatWereExchangedAreRefundedByTheSiteAndKeepTheOrderNumber() {
    var exchanged =
        scene.field(
            "clerk",
            "ExchangeTickets new_booking.name",
            "name: '$siteBooking' new_event: '$otherEvent' request_id: 'x'"
                + " choice { best_available { count: 2 } }");

    scene.call("clerk", "CancelBooking", "name: '%s' reason: 'Ill'".formatted(exchanged));

    assertThat(onlyRefund().getAmount()).isEqualTo(cents(2500));
    assertThat(
            scene.field(
                "site", "GetBooking balance.buyer_order_number", "name: '" + exchanged + "'"))
        .isEqualTo(scene.fill("SHOP-$n"));
  }

  @Test
  void theSiteReadsTheTicketsThatTheCounterHasAdded() {
    var added =
        scene.field(
            "clerk",
            "ExchangeTickets new_booking.name",
            "name: '$siteBooking' new_event: '$event' add: true request_id: 'x' $cash"
                + " choice { best_available { count: 1 } }");

    assertThat(booking().getNightList()).extracting(Booking::getName).containsExactly(added);
  }

  @Test
  void theStatementHasAnAccountForTheSite() {
    scene.get("$siteBooking");

    var statement = scene.call("FINANCE", "GetStatement", "").toString();

    assertThat(statement).contains("\"site\"").doesNotContain("\"provider", "\"cash");
  }

  @Test
  void theMailOfARefundDoesNotSendTheBuyerToTheBoxOffice() {
    scene.get("$siteReturn");
    outbox.send();

    assertThat(edge.inbox.to(scene.get("$siteEmail")).getLast().text())
        .contains("€12.50 will go back the way that you paid.")
        .doesNotContain("collect");
  }

  @Test
  void aSaleWithoutMailGetsOnlyTheMailsThatSomebodyAsksFor() {
    scene.put("$siteBooking", book("$sitePayment without_mail: true").getName());
    scene.get("$siteReturn");
    var exchanged =
        scene.field(
            "clerk",
            "ExchangeTickets new_booking.name",
            "name: '$siteBooking' new_event: '$otherEvent' request_id: 'x'"
                + " choice { best_available { count: 1 } }");
    outbox.send();
    assertThat(edge.inbox.to(scene.get("$siteEmail"))).isEmpty();

    scene.call("clerk", "ResendTickets", "name: '" + exchanged + "'");
    outbox.send();

    assertThat(edge.inbox.to(scene.get("$siteEmail"))).hasSize(1);
  }

  private Booking book(String request) {
    return scene.call(Booking.class, "site", "BookPaidHold", request);
  }

  private static String payment(String reference, String amount) {
    return "hold: '$siteHold' $siteUser payment_reference: '%s' amount { currency_code: 'EUR' %s }"
        .formatted(reference, amount);
  }

  private void assertFinal(String reason, String request) {
    var error =
        ApiError.of(catchThrowableOfType(StatusRuntimeException.class, () -> book(request)));
    assertThat(error.reason()).isEqualTo(reason);
    assertThat(error.metadata()).containsEntry("final", "true");
  }

  private void assertReconciled(int siteRefunds) {
    var report = scene.call(ReconcilePaymentsResponse.class, "FINANCE", "ReconcilePayments", "");
    assertThat(report.getDifferencesList()).isEmpty();
    assertThat(report.getPendingSettlementCount()).isZero();
    assertThat(report.getSiteRefundCount()).isEqualTo(siteRefunds);
  }

  private Booking booking() {
    return scene.call(Booking.class, "site", "GetBooking", "name: '$siteBooking'");
  }

  private List<SiteRefund> refunds(String site) {
    return scene.call(ListSiteRefundsResponse.class, site, "ListSiteRefunds", "").getRefundsList();
  }

  private SiteRefund onlyRefund() {
    var all = refunds("site");
    assertThat(all).hasSize(1);
    return all.getFirst();
  }

  private List<LedgerRecord> records() {
    var request = "filter { booking: '$siteBooking' }";
    return scene
        .call(ListLedgerRecordsResponse.class, "FINANCE", "ListLedgerRecords", request)
        .getRecordsList();
  }

  private static String name(SiteRefund refund) {
    return "name: '" + refund.getName() + "'";
  }

  private static Money cents(long minor) {
    return MoneyCodec.toProto(minor, "EUR");
  }
}
