package dev.usher.seats.state;

import static dev.usher.seats.SeatGroupView.SeatState.FREE;
import static dev.usher.seats.SeatGroupView.SeatState.HELD;
import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.extendHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.shortenHold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ExtendHoldTest {
  private static final Duration FIVE = Duration.ofMinutes(5);
  private static final Duration TEN = Duration.ofMinutes(10);

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  @Test
  void aHoldThatIsExtendedLivesSoLongFromNow() {
    group.done(hold("h1", "ann", FIVE, "a-1"));
    group.advanceTime(Duration.ofMinutes(4));

    var hold = group.done(extendHold("h1", "ann", TEN)).getHold();

    assertThat(hold.getExpireTimeMillis()).isEqualTo(group.timeMs() + TEN.toMillis());
    assertThat(hold.getRevision()).isEqualTo(group.index());
    assertThat(group.view().hold(EVENT, "h1")).contains(hold);
    assertThat(group.model.nextDeadlineMs()).hasValue(hold.getExpireTimeMillis());
    group.advanceTime(TEN.minusMillis(1));
    assertThat(group.state("a-1")).isEqualTo(HELD);
    group.advanceTime(Duration.ofMillis(1));
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void aHoldIsNeverMadeShorter() {
    var before = group.done(hold("h1", "ann", TEN, "a-1")).getHold();

    assertThat(group.done(extendHold("h1", "ann", FIVE)).getHold()).isEqualTo(before);
    assertThat(group.done(extendHold("h1", "ann", Duration.ZERO)).getHold()).isEqualTo(before);
  }

  @Test
  void extendingAgainAndAgainEndsTwoHoursAfterTheHoldBegan() {
    long endMs = group.timeMs() + Duration.ofHours(2).toMillis();
    group.done(hold("h1", "ann", Duration.ofMinutes(15), "a-1"));
    for (int i = 0; i < 9; i++) {
      group.advanceTime(Duration.ofMinutes(13));
      group.done(extendHold("h1", "ann", Duration.ofMinutes(15)));
    }

    assertThat(group.done(extendHold("h1", "ann", Duration.ofMillis(Long.MAX_VALUE))).getHold())
        .returns(endMs, hold -> hold.getExpireTimeMillis());
    group.advanceTime(Duration.ofMillis(endMs - group.timeMs()));
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void aHoldThatExpiredIsNotRevivedAndItsSeatsAreAnybodys() {
    group.done(hold("h1", "ann", FIVE, "a-1"));

    var refusal = group.after(FIVE).refused(ErrorReason.HOLD_EXPIRED, extendHold("h1", "ann", TEN));

    assertThat(details(refusal)).containsEntry("hold", "h1");
    assertThat(group.state("a-1")).isEqualTo(FREE);
    group.done(hold("h2", "bob", "a-1"));
  }

  @Test
  void aHoldThatWasGivenBackOrBookedIsNotRevived() {
    group.done(hold("h1", "ann", "a-1"));
    group.done(SeatGroupStateFixture.deleteHold("h1", "ann"));
    group.done(hold("h2", "ann", "a-2"));
    group.done(commitHold("b2", "ann", 2500, "h2"));

    group.refused(ErrorReason.HOLD_EXPIRED, extendHold("h1", "ann", TEN));
    group.refused(ErrorReason.HOLD_EXPIRED, extendHold("h2", "ann", TEN));

    assertThat(group.state("a-1")).isEqualTo(FREE);
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
  }

  @Test
  void somebodyElsesHoldIsNotFoundAndStaysAsItIs() {
    var before = group.done(hold("h1", "ann", FIVE, "a-1")).getHold();

    group.refused(ErrorReason.RESOURCE_NOT_FOUND, extendHold("h1", "bob", TEN));

    assertThat(group.view().hold(EVENT, "h1")).contains(before);
  }

  @Test
  void aNegativeTimeIsMalformed() {
    group.done(hold("h1", "ann", FIVE, "a-1"));

    group.refused(ErrorReason.MALFORMED_COMMAND, extendHold("h1", "ann", Duration.ofMillis(-1)));
  }

  @Test
  void aHoldGetsTheEndBackThatItHad() {
    long endMs = group.done(hold("h1", "ann", FIVE, "a-1")).getHold().getExpireTimeMillis();
    group.done(extendHold("h1", "ann", TEN));

    var hold = group.done(shortenHold("h1", "ann", endMs)).getHold();

    assertThat(hold.getExpireTimeMillis()).isEqualTo(endMs);
    group.advanceTime(FIVE);
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void aHoldThatWouldEndSoonGetsTwoMinutesForAnotherCard() {
    long endMs = group.done(hold("h1", "ann", FIVE, "a-1")).getHold().getExpireTimeMillis();
    group.done(extendHold("h1", "ann", TEN));
    group.advanceTime(Duration.ofMinutes(4));

    group.done(shortenHold("h1", "ann", endMs));
    // Applied twice, as after a lost answer.
    group.done(shortenHold("h1", "ann", endMs));

    group.advanceTime(Duration.ofMinutes(2).minusMillis(1));
    assertThat(group.state("a-1")).isEqualTo(HELD);
    group.advanceTime(Duration.ofMillis(1));
    assertThat(group.state("a-1")).isEqualTo(FREE);
  }

  @Test
  void shorteningNeitherExtendsAHoldNorChangesThatOfAnotherUser() {
    var before = group.done(hold("h1", "ann", Duration.ofMinutes(1), "a-1")).getHold();

    assertThat(group.done(shortenHold("h1", "ann", Long.MAX_VALUE)).getHold()).isEqualTo(before);
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, shortenHold("h1", "bob", 0));
    group.after(FIVE).refused(ErrorReason.HOLD_EXPIRED, shortenHold("h1", "ann", 0));
  }

  @Test
  void aPaymentThatComesWithinTheExtendedTimeGetsItsSeatsWhoeverAsksForThem() {
    group.done(hold("h1", "ann", FIVE, "a-1"));
    group.done(extendHold("h1", "ann", TEN));
    group.advanceTime(Duration.ofMinutes(9));
    group.refused(ErrorReason.SEAT_UNAVAILABLE, commit("b0", "bob", 2500, "a-1"));

    assertThat(group.done(commitHold("b1", "ann", 2500, "h1")).getBooking().getSeatIdsList())
        .containsExactly("a-1");
    assertThat(group.model.nextDeadlineMs()).hasValue(SeatGroupStateFixture.EVENT_START_MS);
  }
}
