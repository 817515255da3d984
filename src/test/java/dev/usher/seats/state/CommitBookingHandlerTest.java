package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.BOOKED;
import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.SeatGroupView.SeatState.HELD;
import static dev.usher.seats.proto.BookingRecord.State.STATE_COMMITTED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CONFIRMED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_REJECTED;
import static dev.usher.seats.state.SeatGroupStateFixture.EUR;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.commitOf;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.error.ErrorReason;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CommitBookingHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void seatsAreBookedWithAPendingCapture() {
    var booking = group.done(commit("b1", "ann", 3500, "a-1", "b-1")).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_COMMITTED);
    assertThat(booking.getCapturePending()).isTrue();
    assertThat(booking.getCapturedMinor()).isZero();
    assertThat(booking.getPaymentId()).isEqualTo("pay-b1");
    assertThat(booking.getCreateTimeMillis()).isEqualTo(group.timeMs());
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
    assertThat(group.free()).isEqualTo(8);
    assertThat(group.view().pendingSettlements(100)).containsExactly(booking);
  }

  @Test
  void aBookingThatCostsNothingIsConfirmedAtOnce() {
    var gratis = new SeatGroupStateFixture();
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().getPricesBuilder(1).setPriceMinor(0);
    gratis.done(event);
    gratis.done(SeatGroupStateFixture.publish(EVENT));

    var booking = gratis.done(commit("b1", "ann", 0, "b-1")).getBooking();

    assertThat(booking.getState()).isEqualTo(STATE_CONFIRMED);
    assertThat(gratis.view().pendingSettlements(100)).isEmpty();
  }

  @Test
  void aHoldBecomesABooking() {
    group.done(hold("h1", "ann", "a-1", "a-2"));

    var booking = group.done(commitHold("b1", "ann", 5000, "h1")).getBooking();

    assertThat(booking.getSeatIdsList()).containsExactly("a-1", "a-2");
    assertThat(group.state("a-2")).isEqualTo(BOOKED);
    assertThat(group.view().hold(EVENT, "h1")).isEmpty();
    group.advanceTime(Duration.ofHours(1));
    assertThat(group.state("a-1")).isEqualTo(BOOKED);
  }

  @Test
  void ofThirtyBuyersOfOneSeatOneGetsItAndTheOthersHaveAPendingVoid() {
    var winners =
        IntStream.range(0, 30)
            .filter(i -> group.propose(commit("b" + i, "user-" + i, 2500, "a-1")).hasDone())
            .count();

    assertThat(winners).isEqualTo(1);
    assertThat(group.view().pendingSettlements(100)).hasSize(30);
    assertThat(group.view().pendingSettlements(100).stream().filter(BookingRecord::getVoidPending))
        .hasSize(29);
  }

  @Test
  void aTakenSeatIsRefusedByNameAndItsAuthorizationIsToBeVoided() {
    group.committed("b1", "ann", "a-1");

    var refusal =
        group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b2", "bob", 5000, "a-1", "a-2"));

    assertThat(details(refusal)).containsEntry("seats", "a-1");
    assertThat(group.booking("b2").getState()).isEqualTo(STATE_REJECTED);
    assertThat(group.booking("b2").getVoidPending()).isTrue();
    assertThat(group.booking("b2").getCapturePending()).isFalse();
    assertThat(group.state("a-2")).isEqualTo(FREE);
  }

  @Test
  void aHeldSeatIsNotBookedWithoutItsHoldNotEvenByItsHolder() {
    group.done(hold("h1", "ann", "a-1"));

    group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b1", "ann", 2500, "a-1"));
    assertThat(group.state("a-1")).isEqualTo(HELD);
  }

  @Test
  void somebodyElsesHoldIsNotFoundAndStays() {
    group.done(hold("h1", "ann", "a-1"));

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, commitHold("b1", "bob", 2500, "h1"));

    assertThat(group.booking("b1").getVoidPending()).isTrue();
    assertThat(group.booking("b1").getSeatIdsList()).isEmpty();
    assertThat(group.view().hold(EVENT, "h1")).isPresent();
  }

  @Test
  void anotherTotalIsRefusedWithTheRealOneAndTheHoldStaysForAnotherTry() {
    group.done(hold("h1", "ann", "a-1"));

    var refusal = group.refused(ErrorReason.PRICE_CHANGED, commitHold("b1", "ann", 2400, "h1"));

    assertThat(details(refusal)).containsEntry("total", "2500").containsEntry("currency", "EUR");
    assertThat(group.state("a-1")).isEqualTo(HELD);
    group.done(commitHold("b2", "ann", 2500, "h1"));
  }

  @Test
  void anotherCurrencyIsRefused() {
    group.refused(
        ErrorReason.PRICE_CHANGED,
        commitOf("b1", "ann", 2500, b -> b.addSeatIds("a-1").setCurrency("USD")));
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void anUnknownEventOrDraftIsRefusedAndItsAuthorizationIsToBeVoided() {
    group.done(SeatGroupStateFixture.event("draft"));
    group.refused(
        ErrorReason.SALE_NOT_STARTED,
        commitOf("b1", "ann", 2500, b -> b.setEventId("draft").addSeatIds("a-1")));
    group.refused(
        ErrorReason.RESOURCE_NOT_FOUND,
        commitOf("b2", "ann", 2500, b -> b.setEventId("nowhere").addSeatIds("a-1")));

    assertThat(group.view().pendingSettlements(100))
        .extracting(BookingRecord::getBookingId)
        .containsExactly("b1", "b2");
  }

  @Test
  void aCommitNeedsEitherSeatsOrAHold() {
    group.refused(ErrorReason.MALFORMED_COMMAND, commitOf("b1", "ann", 2500, b -> {}));
    group.refused(
        ErrorReason.MALFORMED_COMMAND,
        commitOf("b2", "ann", 2500, b -> b.addSeatIds("a-1").setHoldId("h1")));

    assertThat(group.booking("b2").getVoidPending()).isTrue();
  }

  @Test
  void aPaymentIsNeededExactlyWhenThereIsSomethingToPay() {
    group.refused(
        ErrorReason.MALFORMED_COMMAND,
        commitOf("b1", "ann", 2500, b -> b.addSeatIds("a-1").setPaymentId("")));
    group.refused(
        ErrorReason.MALFORMED_COMMAND,
        commitOf("b2", "ann", 0, b -> b.addSeatIds("a-1").setPaymentId("pay-2")));

    assertThat(group.booking("b1").getVoidPending()).isFalse();
    assertThat(group.booking("b2").getVoidPending()).isTrue();
  }

  @Test
  void anotherOrderUnderTheSameIdIsRefusedHoweverLateItComes() {
    var first = group.done(ordered("first", "a-1")).getBooking();
    group.advanceTime(Duration.ofDays(30));
    var restored = group.restored(group.model.snapshot());

    restored.refused(ErrorReason.REQUEST_ID_REUSED, ordered("other", "a-1"));

    assertThat(restored.done(ordered("first", "a-1")).getBooking()).isEqualTo(first);
    assertThat(restored.done(ordered("", "a-1")).getBooking()).isEqualTo(first);
    assertThat(restored.booking("b1")).isEqualTo(first);
  }

  @Test
  void anotherOrderUnderARejectedIdIsRefusedAndItsPaymentIsLeftAlone() {
    group.committed("b0", "bob", "a-1");
    group.refused(ErrorReason.SEAT_UNAVAILABLE, ordered("first", "a-1"));
    group.done(SeatGroupStateFixture.voided("b1"));

    group.refused(ErrorReason.REQUEST_ID_REUSED, ordered("other", "a-2"));

    assertThat(group.booking("b1").getVoidPending()).isFalse();
    assertThat(group.state("a-2")).isEqualTo(FREE);
  }

  @Test
  void aDigestHasAtMostSixteenBytes() {
    group.refused(ErrorReason.MALFORMED_COMMAND, ordered("seventeen letters", "a-1"));
  }

  private static SeatCommand.Builder ordered(String digest, String seatId) {
    return commitOf(
        "b1",
        "ann",
        2500,
        booking -> booking.addSeatIds(seatId).setOrderDigest(ByteString.copyFromUtf8(digest)));
  }

  @Test
  void aCommitWithoutABookingIdLeavesNothing() {
    group.refused(ErrorReason.MALFORMED_COMMAND, commit("", "ann", 2500, "a-1"));

    assertThat(group.view().bookingsAfter("", "", 1)).isEmpty();
  }

  @Test
  void aSoldBookingIsFoundWhateverItsEvent() {
    group.committed("b1", "ann", "a-1");
    group.committed("b10", "bob", "a-2");
    group.propose(commit("b2", "ann", 2500, "a-1"));

    assertThat(group.view().findSoldBooking("b1")).contains(group.booking("b1"));
    assertThat(group.view().findSoldBooking("b2")).as("refused").isEmpty();
    assertThat(group.view().findSoldBooking("b")).as("the begin of an id").isEmpty();
    assertThat(group.view().findSoldBooking("b11")).as("after the last").isEmpty();
  }

  @Test
  void aUsersBookingsAreInOrderAndWithoutTheRefusedOnes() {
    group.committed("b9", "ann", "a-1");
    group.advanceTime(Duration.ofMillis(1));
    group.committed("b1", "ann", "a-2");
    group.committed("b5", "bob", "a-3");
    group.propose(commit("b2", "ann", 2500, "a-3"));

    assertThat(group.view().bookingsOf(UserBookingsQuery.oldest("ann", 1_000)))
        .extracting(BookingRecord::getBookingId)
        .containsExactly("b9", "b1");
    assertThat(group.view().bookingsOf(UserBookingsQuery.oldest("nobody", 1_000))).isEmpty();
    assertThat(group.booking("b9").getCurrency()).isEqualTo(EUR);
  }
}
