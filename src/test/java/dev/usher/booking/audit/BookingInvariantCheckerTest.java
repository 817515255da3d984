package dev.usher.booking.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.AuditInput;
import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.ticket.WayToPay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The promises that other tests do not break: G5, G7 and G11. */
class BookingInvariantCheckerTest {
  private static Payment payment(String id, PaymentState state, String event) {
    return new Payment(
        id,
        state,
        "ann",
        "events/" + event + "/bookings/b1",
        "b1",
        2500,
        state == PaymentState.CAPTURED ? 2500 : 0,
        0,
        "EUR",
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        WayToPay.CARD,
        PaymentProvider.PaymentLabel.NONE,
        "");
  }

  private static BookingRecord.Builder booking(String event) {
    return BookingRecord.newBuilder().setEventId(event).setBookingId("b1").setUserId("ann");
  }

  private static List<Difference> differences(
      List<Payment> payments, Set<String> seats, BookingRecord.Builder... bookings) {
    var records = List.of(bookings).stream().map(BookingRecord.Builder::build).toList();
    return BookingInvariantChecker.check(new AuditInput(payments, Set.of(), records, seats, 0))
        .differences();
  }

  @Test
  void aDeclinedPaymentAloneIsAsItShouldBe() {
    assertThat(differences(List.of(payment("pi_1", PaymentState.DECLINED, "show")), Set.of()))
        .isEmpty();
  }

  @Test
  void aDeclinedPaymentThatCameToTheLogBreaksG5EvenWhenTheSeatsWereRefused() {
    assertThat(
            differences(
                List.of(payment("pi_1", PaymentState.DECLINED, "show")),
                Set.of(),
                booking("show").setPaymentId("pi_1").setState(BookingRecord.State.STATE_REJECTED)))
        .extracting(Difference::promise)
        .containsExactly(Promise.DECLINED_MEANS_NOTHING);
  }

  @Test
  void theBankMayDeclineAPaymentWhoseAttemptHasEnded() {
    var cancelled =
        booking("show")
            .setPaymentId("pi_1")
            .setState(BookingRecord.State.STATE_REJECTED)
            .setAttemptEnd(BookingRecord.AttemptEnd.ATTEMPT_END_CANCELLED);

    assertThat(
            differences(
                List.of(payment("pi_1", PaymentState.DECLINED, "show")), Set.of(), cancelled))
        .isEmpty();
  }

  @Test
  void aReplacedReservationThatWasSoldTooBreaksG4() {
    var reservation = booking("show").setState(BookingRecord.State.STATE_CONFIRMED);
    reservation.getCounterBuilder().getSuccessorBuilder().setEventId("show").setBookingId("b2");

    assertThat(differences(List.of(), Set.of(), reservation))
        .extracting(Difference::promise)
        .containsExactly(Promise.ONE_CHARGE);
  }

  @Test
  void theCardForAReservationUsesItsCodeOnlyWithTheCapture() {
    var paying = booking("show").addSeatIds("a-1").setState(BookingRecord.State.STATE_COMMITTED);
    paying.addLinesBuilder().setSeatId("a-1");
    paying.getCounterBuilder().setReservationId("r");
    assertThat(LedgerInvariantChecker.usesOf(paying.build())).isZero();

    paying.setState(BookingRecord.State.STATE_CONFIRMED);
    assertThat(LedgerInvariantChecker.usesOf(paying.build())).isOne();
  }

  @Test
  void oneRequestWithBookingsAtTwoEventsBreaksG7() {
    assertThat(
            differences(
                List.of(),
                Set.of("events/show/seats/a-1", "events/gala/seats/a-1"),
                booking("show").addSeatIds("a-1").setState(BookingRecord.State.STATE_CONFIRMED),
                booking("gala").addSeatIds("a-1").setState(BookingRecord.State.STATE_CONFIRMED)))
        .containsExactly(
            new Difference(
                Promise.ONE_ANSWER, "b1", "events/gala/bookings/b1 and events/show/bookings/b1"));
  }

  @Test
  void aPaymentForAnotherOrderUnderTheSameRequestBreaksG7() {
    assertThat(
            differences(
                List.of(
                    payment("pi_1", PaymentState.CAPTURED, "show"),
                    payment("pi_2", PaymentState.VOIDED, "gala")),
                Set.of("events/show/seats/a-1"),
                booking("show")
                    .addSeatIds("a-1")
                    .setPaymentId("pi_1")
                    .setTotalMinor(2500)
                    .setCapturedMinor(2500)
                    .setState(BookingRecord.State.STATE_CONFIRMED)))
        .extracting(Difference::promise)
        .containsExactly(Promise.ONE_ANSWER);
  }

  private static BookingRecord.Builder redeemed(BookingRecord.State state, String... seatIds) {
    var booking = booking("show").addSeatIds("a-1").setState(state).setPaymentId("pi_1");
    for (var seatId : seatIds) {
      booking.addRedemptionsBuilder().setSeatId(seatId);
    }
    return booking.setTotalMinor(2500).setCapturedMinor(2500);
  }

  @Test
  void aRedeemedTicketOfAConfirmedBookingIsAsItShouldBe() {
    assertThat(
            differences(
                List.of(payment("pi_1", PaymentState.CAPTURED, "show")),
                Set.of("events/show/seats/a-1"),
                redeemed(BookingRecord.State.STATE_CONFIRMED, "a-1")))
        .isEmpty();
  }

  @Test
  void aRedeemedTicketOfACancelledBookingBreaksG11() {
    assertThat(
            differences(
                List.of(payment("pi_1", PaymentState.CAPTURED, "show")),
                Set.of(),
                redeemed(BookingRecord.State.STATE_CANCELLED, "a-1").setRefundPending(true)))
        .containsExactly(
            new Difference(
                Promise.REDEEMED_MEANS_KEPT,
                "events/show/bookings/b1",
                "redeemed, but its booking is STATE_CANCELLED"));
  }

  @Test
  void aRefundAtTheProviderForARedeemedTicketBreaksG11WhateverTheBookingSays() {
    var refunded =
        new Payment(
            "pi_1",
            PaymentState.REFUNDED,
            "ann",
            "events/show/bookings/b1",
            "b1",
            2500,
            2500,
            2500,
            "EUR",
            0,
            Optional.empty(),
            Optional.empty(),
            true,
            WayToPay.CARD,
            PaymentProvider.PaymentLabel.NONE,
            "");

    assertThat(
            differences(
                List.of(refunded),
                Set.of("events/show/seats/a-1"),
                redeemed(BookingRecord.State.STATE_CONFIRMED, "a-1")))
        .containsExactly(
            new Difference(
                Promise.REDEEMED_MEANS_KEPT,
                "events/show/bookings/b1",
                "redeemed, but 2500 were refunded"),
            new Difference(
                Promise.CONFIRMED_MEANS_PAID,
                "events/show/bookings/b1",
                "recorded as refunded 0, at the provider 2500"));
  }

  @Test
  void aTicketThatIsRedeemedTwiceOrOfNoSeatBreaksG11() {
    assertThat(
            differences(
                List.of(payment("pi_1", PaymentState.CAPTURED, "show")),
                Set.of("events/show/seats/a-1"),
                redeemed(BookingRecord.State.STATE_CONFIRMED, "a-1", "a-1", "a-9")))
        .extracting(Difference::description)
        .containsExactlyInAnyOrder(
            "redeemed twice: seat a-1", "redeemed: seat a-9, which the booking does not have");
  }

  @Test
  void aRefundAtTheProviderAfterAWriteOffIsCalledPaidBackTwice() {
    var booking =
        booking("show")
            .setPaymentId("pi_1")
            .setState(BookingRecord.State.STATE_CANCELLED)
            .setTotalMinor(2500)
            .setCapturedMinor(2500)
            .setCurrency("EUR")
            .setRefundedMinor(2500)
            .setWrittenOffMinor(2500);

    assertThat(differences(List.of(refundedInFull()), Set.of(), booking))
        .extracting(Difference::description)
        .containsExactly(
            "paid back twice: captured 25.00 EUR, written off 25.00 EUR, and refunded at the"
                + " provider 25.00 EUR; close it with usher settlement write-off");
  }

  @Test
  void staffMayReturnAUsedTicketAndRefundMoreThanItsCreditAtTheProvider() {
    var booking =
        redeemed(BookingRecord.State.STATE_CANCELLED, "a-1")
            .setInLedger(true)
            .setRefundedMinor(2500);
    booking
        .addLinesBuilder()
        .setSeatId("a-1")
        .setPriceMinor(2500)
        .setCreditedMinor(2400)
        .setReturned(true);
    booking
        .addReversalsBuilder()
        .setAmountMinor(2500)
        .setState(ReversalRecord.State.STATE_REFUND_SUCCEEDED);

    assertThat(differences(List.of(refundedInFull()), Set.of(), booking)).isEmpty();
  }

  private static Payment refundedInFull() {
    return new Payment(
        "pi_1",
        PaymentState.REFUNDED,
        "ann",
        "events/show/bookings/b1",
        "b1",
        2500,
        2500,
        2500,
        "EUR",
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        WayToPay.CARD,
        PaymentProvider.PaymentLabel.NONE,
        "");
  }
}
