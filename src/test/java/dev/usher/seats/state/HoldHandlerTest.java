package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.SeatGroupView.SeatState.HELD;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HoldHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void aHoldTakesItsSeatsAndSaysWhatTheyCost() {
    var hold = group.done(hold("h1", "ann", "a-1", "b-2")).getHold();

    assertThat(hold.getTotalMinor()).isEqualTo(3500);
    assertThat(hold.getCurrency()).isEqualTo("EUR");
    assertThat(hold.getSeatIdsList()).containsExactly("a-1", "b-2");
    assertThat(hold.getRevision()).isEqualTo(group.index());
    assertThat(group.state("a-1")).isEqualTo(HELD);
    assertThat(group.state("b-2")).isEqualTo(HELD);
    assertThat(group.free()).isEqualTo(8);
  }

  @Test
  void aHoldLivesFifteenMinutesUnlessItSaysOtherwise() {
    var hold = group.done(hold("h1", "ann", "a-1")).getHold();

    assertThat(hold.getExpireTimeMillis())
        .isEqualTo(group.timeMs() + Duration.ofMinutes(15).toMillis());
  }

  @Test
  void aHoldLivesTwoHoursAtMost() {
    group.done(hold("h1", "ann", Duration.ofHours(2), "a-1"));

    var refusal =
        group.refused(
            ErrorReason.HOLD_MAX_TTL, hold("h2", "ann", Duration.ofHours(2).plusMillis(1), "a-2"));
    assertThat(details(refusal)).containsEntry("limit", "7200000");
  }

  @Test
  void aUserHoldsAtMostTwiceTheSeatsOfABookingAtOnce() {
    var event = SeatGroupStateFixture.eventOf(EVENT).setSeatLimitPerBooking(2);
    var limited = SeatGroupStateFixture.withEvent(SeatCommand.newBuilder().setCreateEvent(event));
    limited.model.clusterVersion(ClusterVersion.V2);
    limited.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1", "a-2"));
    limited.done(hold("h2", "ann", "a-3"));

    var refusal = limited.refused(ErrorReason.SEAT_LIMIT_PER_USER, hold("h3", "ann", "a-4", "a-5"));

    assertThat(details(refusal)).containsEntry("limit", "4").containsEntry("held", "3");
    limited.done(hold("h3", "ann", "a-4"));
    limited.done(hold("h4", "bob", "a-5"));
    limited.after(Duration.ofMinutes(5)).done(hold("h5", "ann", "a-1", "a-2"));
  }

  @Test
  void aUserHasNoMoreSeatsThanTheOrganizerAllows() {
    var event = SeatGroupStateFixture.eventOf(EVENT).setSeatLimitPerUser(3);
    var limited = SeatGroupStateFixture.withEvent(SeatCommand.newBuilder().setCreateEvent(event));
    limited.done(commit("b1", "ann", 5000, "a-1", "a-2"));

    var refusal = limited.refused(ErrorReason.SEAT_LIMIT_PER_USER, hold("h1", "ann", "a-3", "a-4"));
    assertThat(details(refusal)).containsEntry("limit", "3").containsEntry("held", "2");
    limited.done(hold("h1", "ann", "a-3"));
    limited.refused(ErrorReason.SEAT_LIMIT_PER_USER, commit("b2", "ann", 2500, "a-4"));
    limited.done(hold("h2", "bob", "a-4"));
  }

  @Test
  void seatsAreNotHeldAgainAndAgainWithoutABooking() {
    var event = SeatGroupStateFixture.eventOf(EVENT).setSeatLimitPerBooking(1);
    var limited = SeatGroupStateFixture.withEvent(SeatCommand.newBuilder().setCreateEvent(event));
    limited.done(hold("h1", "ann", Duration.ofHours(1), "a-1"));
    limited.after(Duration.ofHours(1)).done(hold("h2", "ann", Duration.ofHours(2), "a-1"));
    // Released shortly before its end, which makes no difference.
    limited.after(Duration.ofMinutes(61)).done(deleteHold("h2", "ann"));

    var refusal = limited.refused(ErrorReason.SEAT_LIMIT_PER_USER, hold("h3", "ann", "a-1"));
    assertThat(details(refusal)).containsKey("retryAfterSeconds");
    limited.done(hold("h4", "bob", "a-1"));
    limited.done(commit("b1", "ann", 2500, "a-2"));

    var replica = limited.restored(limited.model.snapshot());
    assertThat(replica.model.digest()).isEqualTo(limited.model.digest());
    replica.refused(ErrorReason.SEAT_LIMIT_PER_USER, hold("h5", "ann", "a-3"));
    replica.after(Duration.ofDays(1)).done(hold("h6", "ann", "a-3"));
  }

  @Test
  void aHoldOfNegativeLengthIsMalformed() {
    group.refused(ErrorReason.MALFORMED_COMMAND, hold("h1", "ann", Duration.ofMillis(-1), "a-1"));
  }

  @Test
  void seatsOfADraftAreNotOnSale() {
    var draft = new SeatGroupStateFixture();
    draft.done(SeatGroupStateFixture.event(EVENT));

    draft.refused(ErrorReason.SALE_NOT_STARTED, hold("h1", "ann", "a-1"));
  }

  @Test
  void anUnknownEventIsNotFound() {
    var refusal =
        new SeatGroupStateFixture()
            .refused(ErrorReason.RESOURCE_NOT_FOUND, hold("h1", "ann", "a-1"));

    assertThat(details(refusal)).containsEntry("name", "events/show");
  }

  @Test
  void unknownSeatsAreNamed() {
    var refusal =
        group.refused(ErrorReason.RESOURCE_NOT_FOUND, hold("h1", "ann", "a-1", "z-9", "z-8"));

    assertThat(details(refusal))
        .containsEntry("name", "events/show/seats/z-9,events/show/seats/z-8");
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void takenSeatsAreNamedWithTheRevisionAndNothingIsHeld() {
    group.done(hold("h1", "ann", "a-1", "a-3"));

    var refusal =
        group.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h2", "bob", "a-1", "a-2", "a-3"));

    assertThat(details(refusal))
        .containsEntry("seats", "a-1,a-3")
        .containsEntry("revision", Long.toString(group.index()));
    assertThat(group.state("a-2")).isEqualTo(FREE);
    assertThat(group.view().hold(EVENT, "h2")).isEmpty();
  }

  @Test
  void aSeatNamedTwiceIsMalformed() {
    group.refused(ErrorReason.MALFORMED_COMMAND, hold("h1", "ann", "a-1", "a-1"));
  }

  @Test
  void aHoldOfNothingIsMalformed() {
    group.refused(ErrorReason.MALFORMED_COMMAND, hold("h1", "ann"));
  }

  @Test
  void moreSeatsThanTheEventAllowsAreRefused() {
    var strict = new SeatGroupStateFixture();
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().setSeatLimitPerBooking(2);
    strict.done(event);
    strict.done(SeatGroupStateFixture.publish(EVENT));

    strict.done(hold("h1", "ann", "a-1", "a-2"));
    var refusal =
        strict.refused(ErrorReason.SEAT_LIMIT_PER_BOOKING, hold("h2", "ann", "a-3", "a-4", "a-5"));
    assertThat(details(refusal)).containsEntry("limit", "2");
  }

  @Test
  void moreSeatsThanAnyEventMayAllowAreRefusedBeforeTheyAreLookedAt() {
    var many = IntStream.rangeClosed(0, 100).mapToObj(i -> "x-" + i).toArray(String[]::new);

    var refusal = group.refused(ErrorReason.SEAT_LIMIT_PER_BOOKING, hold("h1", "ann", many));
    assertThat(details(refusal)).containsEntry("limit", "100");
  }

  @Test
  void theSameHoldAgainIsTheSameHold() {
    var first = group.done(hold("h1", "ann", "a-1")).getHold();

    assertThat(group.done(hold("h1", "ann", "a-1")).getHold()).isEqualTo(first);
    assertThat(group.free()).isEqualTo(9);
  }

  @Test
  void theSameHoldIdForOtherSeatsIsRefused() {
    group.done(hold("h1", "ann", "a-1"));

    group.refused(ErrorReason.REQUEST_ID_REUSED, hold("h1", "ann", "a-2"));
    group.refused(ErrorReason.REQUEST_ID_REUSED, hold("h1", "bob", "a-1"));
  }

  @Test
  void aHoldEndsExactlyAtItsTimeAndNotBefore() {
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));

    group.advanceTime(Duration.ofMinutes(5).minusMillis(1));
    assertThat(group.state("a-1")).isEqualTo(HELD);
    group.advanceTime(Duration.ofMillis(1));
    assertThat(group.state("a-1")).isEqualTo(FREE);
    assertThat(group.view().hold(EVENT, "h1")).isEmpty();
    assertThat(group.free()).isEqualTo(10);
  }

  @Test
  void theEntryThatIsDueWithAnExpiryFindsTheSeatFree() {
    group.done(hold("h1", "ann", Duration.ofMinutes(5), "a-1"));

    group.after(Duration.ofMinutes(5)).done(hold("h2", "bob", "a-1"));
  }

  @Test
  void theModelSaysWhenTheNextHoldEnds() {
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
    group.done(hold("h1", "ann", Duration.ofMinutes(9), "a-1"));
    group.done(hold("h2", "bob", Duration.ofMinutes(4), "a-2"));

    assertThat(group.model.nextDeadlineMs())
        .hasValue(group.timeMs() + Duration.ofMinutes(4).toMillis());
    group.done(deleteHold("h2", "bob"));
    assertThat(group.model.nextDeadlineMs())
        .hasValue(group.timeMs() + Duration.ofMinutes(9).toMillis());
  }

  @Test
  void holdsThatEndTogetherAllEnd() {
    group.done(hold("h1", "ann", Duration.ofMinutes(1), "a-1"));
    group.done(hold("h2", "bob", Duration.ofMinutes(1), "a-2"));
    group.done(hold("h3", "cat", Duration.ofMinutes(2), "a-3"));

    group.advanceTime(Duration.ofMinutes(1));

    assertThat(group.free()).isEqualTo(9);
    assertThat(group.view().hold(EVENT, "h3")).isPresent();
  }

  @Test
  void theOwnerGivesAHoldBackAndDoingItTwiceIsDoingItOnce() {
    group.done(hold("h1", "ann", "a-1"));

    group.done(deleteHold("h1", "ann"));
    group.done(deleteHold("h1", "ann"));

    assertThat(group.state("a-1")).isEqualTo(FREE);
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
  }

  @Test
  void somebodyElsesHoldIsNotFound() {
    group.done(hold("h1", "ann", "a-1"));

    var refusal = group.refused(ErrorReason.RESOURCE_NOT_FOUND, deleteHold("h1", "bob"));

    assertThat(details(refusal)).containsEntry("name", "events/show/holds/h1");
    assertThat(group.state("a-1")).isEqualTo(HELD);
  }
}
