package dev.usher.app.payment;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.QuoteOrderRequest;
import dev.usher.api.payment.v1.GetPaymentOutcomeRequest;
import dev.usher.api.payment.v1.PaymentOutcome;
import dev.usher.api.payment.v1.PaymentService;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.api.report.v1.GetOwedReportRequest;
import dev.usher.api.report.v1.OwedItem;
import dev.usher.api.report.v1.OwedReport;
import dev.usher.api.report.v1.ReportService;
import dev.usher.app.testing.BooksFixture;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.OrderFixture;
import dev.usher.app.testing.TestAccounts;
import dev.usher.booking.PendingSagaReader;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.booking.recovery.LatePaymentRecovery;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order of 12.50 that is paid with iDEAL (G28). */
class PayFirstTest {
  @AutoClose private final BooksFixture books = new BooksFixture();
  private final EdgeFixture edge = books.edge;
  private final OrderFixture alice = new OrderFixture(books, TestAccounts.ALICE);
  private final LatePaymentRecovery recovery = new LatePaymentRecovery(edge.backend);
  private Order order;

  @BeforeEach
  void goToTheBank() {
    books.open(BooksFixture.SECOND_EVENT);
    order =
        alice.create(
            CreateOrderRequest.newBuilder()
                .setItems(OrderFixture.items(alice.hold(BooksFixture.SECOND_EVENT, 1)))
                .setWayToPay("ideal")
                .setRequestId("r1"));
  }

  /** Without an event. */
  private void pay() {
    edge.sandbox.answerAtBank(order.getNextActionUri(), true);
  }

  private Order cancel() {
    return alice.call(
        "CancelOrder",
        CancelOrderRequest.newBuilder().setName(order.getName()),
        Order.getDefaultInstance());
  }

  private PaymentProvider.Payment atProvider() {
    return edge.sandbox.payment(order.getNextActionUri().replaceFirst(".*/", ""));
  }

  private void awaitOutcome(PaymentOutcome.State state) {
    var request = GetPaymentOutcomeRequest.newBuilder().setPurchase(order.getName()).build();
    edge.awaitValue(
        () ->
            edge.client
                .call(
                    PaymentService.name + "/GetPaymentOutcome",
                    request,
                    PaymentOutcome.getDefaultInstance(),
                    "")
                .getState(),
        state::equals);
  }

  private BookingRecord stored() {
    return await(
            edge.backend.steps().read(BookingName.ORDERS, order.getName().replace("orders/", "")))
        .orElseThrow();
  }

  private void recover() {
    await(recovery.find(Set.of())).forEach(paid -> await(recovery.complete(paid)));
    await(new PendingSettlementExecutor(edge.backend).settle(stored()));
  }

  private List<String> differences() {
    return edge
        .client
        .call(
            PaymentService.name + "/ReconcilePayments",
            ReconcilePaymentsRequest.getDefaultInstance(),
            ReconcilePaymentsResponse.getDefaultInstance(),
            TestAccounts.FINANCE)
        .getDifferencesList()
        .stream()
        .map(each -> each.getPromise())
        .toList();
  }

  /** The refund is pending at first, and the order is kept until it can no longer fail. */
  private void assertRefundedOnce() {
    recover();
    recovery.paidFirst(order.getName(), atProvider().paymentId());
    recover();
    books.advanceTime(Duration.ofDays(8));

    awaitOutcome(PaymentOutcome.State.STATE_PAID_LATE);
    assertThat(atProvider().refundedMinor()).isEqualTo(1250);
    assertThat(stored().getRefundsList()).hasSize(1);
    assertThat(await(recovery.find(Set.of()))).isEmpty();
  }

  @Test
  void thePaymentNeedsNoCapture() {
    assertThat(order.getWayToPay()).isEqualTo("ideal");
    awaitOutcome(PaymentOutcome.State.STATE_PAYING);
    edge.sandbox.fault("down", "capture");
    pay();
    assertThat(differences()).isEmpty();

    edge.paymentChanged(order.getName());

    awaitOutcome(PaymentOutcome.State.STATE_PAID);
    recovery.paidFirst(order.getName(), atProvider().paymentId());
    recover();
    assertThat(atProvider().refundedMinor()).isZero();
    assertThat(alice.get(order).hasProviderRefundEndTime()).isTrue();
  }

  @Test
  void cancellingAfterThePaymentCompletesTheOrder() {
    pay();

    assertThat(cancel().getState()).isEqualTo(Booking.State.STATE_CONFIRMED);
  }

  @Test
  void theOrderStaysOpenUntilTheProviderHasCancelled() {
    edge.sandbox.fault("down", "cancel");
    assertThatThrownBy(this::cancel).hasMessageContaining("stays open");
    assertThat(alice.get(order).getState()).isEqualTo(Booking.State.STATE_AUTHORIZING);

    edge.sandbox.clearFaults();

    assertThat(cancel().getState()).isEqualTo(Booking.State.STATE_CANCELLED);
    assertThat(atProvider().state()).isEqualTo(PaymentState.VOIDED);
  }

  @Test
  void aPaymentThatSucceedsWhileTheSagaGivesUpBuysTheSeats() {
    edge.sandbox.fault("down", "cancel");
    edge.sandbox.fault("error-500-once", "cancel");
    books.advanceTime(Duration.ofSeconds(901));
    edge.paymentChanged(order.getName());
    edge.awaitValue(edge.sandbox::faults, active -> !active.contains("error-500-once"));

    pay();

    awaitOutcome(PaymentOutcome.State.STATE_PAID);
  }

  @Test
  void moneyThatIsFoundAfterTheDeadlineIsRefunded() {
    edge.sandbox.fault("down", "");
    pay();
    books.advanceTime(Duration.ofMinutes(17));
    awaitOutcome(PaymentOutcome.State.STATE_CANCELLING);
    assertThat(alice.get(order).getRefusal().getMessage()).doesNotContain("not charged");

    edge.sandbox.clearFaults();

    assertRefundedOnce();
  }

  @ParameterizedTest
  @CsvSource({
    "cancelled, true",
    "cancelled, false",
    "declined, true",
    "declined, false",
    "timed out, false"
  })
  void moneyThatComesAfterAConfirmedEndIsRefunded(String end, boolean hasEvent) {
    switch (end) {
      case "cancelled" -> cancel();
      case "declined" -> edge.sandbox.answerAtBank(order.getNextActionUri(), false);
      default -> books.advanceTime(Duration.ofSeconds(901));
    }
    edge.paymentChanged(order.getName());
    awaitOutcome(PaymentOutcome.State.STATE_NOT_PAID);
    var sagas = new PendingSagaReader(edge.backend.directory(), EdgeFixture.TIMEOUT);
    edge.awaitValue(() -> await(sagas.list(1)), List::isEmpty);
    recover();
    edge.sandbox.fault("paid-late", "");
    pay();
    recover();
    assertThat(differences()).as("between two sweeps").containsExactly("LATE_MONEY_GOES_BACK");

    if (hasEvent) {
      recovery.paidFirst(order.getName(), atProvider().paymentId());
    } else {
      books.advanceTime(Duration.ofHours(1));
    }
    recover();

    assertThat(differences()).isEmpty();
    assertRefundedOnce();
  }

  @Test
  void aLatePaymentThatWentBackByTransferIsNoDifferenceAfterItsOrderIsPurged() {
    edge.sandbox.fault("refund-too-old", "");
    payLate();
    edge.client.call(
        PaymentService.name + "/WriteOffSettlement",
        WriteOffSettlementRequest.newBuilder()
            .setBooking(order.getName())
            .setReason("paid by transfer")
            .build(),
        Empty.getDefaultInstance(),
        TestAccounts.FINANCE);

    books.advanceTime(Duration.ofDays(61));
    edge.publish(BooksFixture.FIRST_EVENT, 1, 1);

    assertThat(atProvider().refundedMinor()).isZero();
    assertThat(differences()).isEmpty();
  }

  private void payLate() {
    cancel();
    edge.paymentChanged(order.getName());
    awaitOutcome(PaymentOutcome.State.STATE_NOT_PAID);
    var sagas = new PendingSagaReader(edge.backend.directory(), EdgeFixture.TIMEOUT);
    edge.awaitValue(() -> await(sagas.list(1)), List::isEmpty);
    edge.sandbox.fault("paid-late", "");
    pay();
    recovery.paidFirst(order.getName(), atProvider().paymentId());
    recover();
  }

  @Test
  void thePendingRefundOfALatePaymentIsOwedUntilItsOrderIsPurged() {
    payLate();

    assertThat(stored().getRefundPending()).as("the provider has accepted the refund").isFalse();
    assertThat(owed())
        .extracting(OwedItem::getKind, OwedItem::getAmount)
        .containsExactly(tuple(OwedItem.Kind.KIND_PENDING, BooksFixture.eur(1250)));
    books.advanceTime(Duration.ofDays(61));
    edge.publish(BooksFixture.FIRST_EVENT, 1, 1);
    assertThat(owed()).isEmpty();
  }

  private List<OwedItem> owed() {
    return edge.client
        .call(
            ReportService.name + "/GetOwedReport",
            GetOwedReportRequest.getDefaultInstance(),
            OwedReport.getDefaultInstance(),
            TestAccounts.FINANCE)
        .getItemsList();
  }

  @Test
  void aQuoteRefusesAWayForAnotherCurrency() {
    var request =
        QuoteOrderRequest.newBuilder()
            .setItems(OrderFixture.items(alice.hold(BooksFixture.SECOND_EVENT, 2)));

    assertThat(alice.refusal("QuoteOrder", request.setWayToPay("twint")))
        .isEqualTo("PAYMENT_REJECTED");
    assertThat(
            alice
                .call("QuoteOrder", request.setWayToPay("bancontact"), Order.getDefaultInstance())
                .getMoney())
        .isEqualTo(order.getMoney());
  }
}
