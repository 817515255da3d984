package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.cancelUnfinished;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestPrices.ofKinds;
import static dev.usher.seats.state.TestPrices.updateHold;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.proto.TicketLine;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TicketKindsTest {
  private static final Duration TTL = Duration.ofMinutes(5);

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent(TestPrices.event());

  @Test
  void aHoldIsBookedWithItsKinds() {
    var held = group.done(ofKinds(hold("h", "ann", "a-2", "a-1"), "reduced", "")).getHold();
    group.restart();

    var booking = group.done(commitHold("b", "ann", 4000, "h")).getBooking();

    assertThat(held.getTotalMinor()).isEqualTo(4000);
    assertThat(held.getLinesList())
        .extracting(TicketLine::getPriceMinor)
        .containsExactly(1500L, 2500L);
    assertThat(booking.getKindIdsList()).containsExactly("reduced", "");
    assertThat(booking.getLinesList()).isEqualTo(held.getLinesList());
  }

  @Test
  void aKindThatIsNotSoldIsRefusedWithTheCause() {
    var noPrice =
        group.refused(ErrorReason.KIND_NOT_SOLD, ofKinds(hold("h", "ann", "b-1"), "reduced"));
    var unknown =
        group.refused(ErrorReason.KIND_NOT_SOLD, ofKinds(commit("b", "ann", 1, "a-1"), "dog"));
    var staff =
        group.refused(ErrorReason.KIND_NOT_SOLD, ofKinds(commit("c", "ann", 0, "a-1"), "press"));

    assertThat(noPrice.getMessage()).contains("b-1", "Balcony", "sold in Stalls");
    assertThat(details(noPrice)).containsEntry("kind", "reduced");
    assertThat(unknown.getMessage()).contains("full, reduced").doesNotContain("press");
    assertThat(staff.getMessage()).contains("box office");
    assertThat(group.free()).isEqualTo(10);
  }

  @Test
  void onlyStaffChangeAHoldToAKindForStaff() {
    group.done(hold("h", "ann", "a-1"));
    var update = updateHold("h", "ann", "press");
    group.refused(ErrorReason.KIND_NOT_SOLD, update);

    update.getUpdateHoldBuilder().setByStaff(true);

    assertThat(group.done(update).getHold().getTotalMinor()).isZero();
    group.done(commitHold("b", "ann", 0, "h"));
  }

  @Test
  void anUpdateNeedsOneKindForEachSeatAndTheOwnersLiveHold() {
    group.done(hold("h", "ann", TTL, "a-1", "a-2"));

    group.refused(ErrorReason.MALFORMED_COMMAND, updateHold("h", "ann", "reduced"));
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, updateHold("h", "bob", "reduced", ""));
    group.after(TTL).refused(ErrorReason.HOLD_EXPIRED, updateHold("h", "ann", "reduced", ""));
  }

  @Test
  void kindsAreFixedWhileAPaymentIsUnfinished() {
    group.done(hold("h", "ann", "a-1"));
    group.done(attempt(commitHold("b", "ann", 2500, "h"), TTL));

    group.refused(ErrorReason.HOLD_PAYING, updateHold("h", "ann", "reduced"));
    group.done(cancelUnfinished("b", "ann"));

    assertThat(group.done(updateHold("h", "ann", "reduced")).getHold().getTotalMinor())
        .isEqualTo(1500);
  }

  @Test
  void aPaymentForKindsThatChangedMeanwhileIsVoided() {
    group.done(ofKinds(hold("h", "ann", "a-1"), "reduced"));
    group.done(updateHold("h", "ann"));

    group.refused(ErrorReason.PRICE_CHANGED, commitHold("b", "ann", 1500, "h"));
    var late = group.done(attempt(commitHold("c", "ann", 1500, "h"), TTL));

    assertThat(late.getRefusal().getReason()).isEqualTo("PRICE_CHANGED");
    assertThat(group.booking("b").getVoidPending()).isTrue();
    assertThat(group.booking("c").getVoidPending()).isTrue();
    assertThat(group.state("a-1")).isEqualTo(SeatState.HELD);
  }

  @Test
  void aFreeKindForCustomersLimitsTheSeatsOfOneUser() {
    var event = TestPrices.event();
    event.getCreateEventBuilder().setSeatLimitPerBooking(1);
    var forStaff = SeatGroupStateFixture.withEvent(event);
    event.getCreateEventBuilder().getPriceTermsBuilder().getKindsBuilder(1).clearStaffOnly();
    var forAll = SeatGroupStateFixture.withEvent(event);

    for (var seat : new String[] {"a-1", "a-2"}) {
      forStaff.committed(seat, "ann", seat);
      forAll.done(ofKinds(commit(seat, "ann", 0, seat), "press"));
    }

    forStaff.committed("third", "ann", "a-3");
    forAll.refused(
        ErrorReason.SEAT_LIMIT_PER_USER, ofKinds(commit("third", "ann", 0, "a-3"), "press"));
    assertThat(forAll.view().event(EVENT).orElseThrow().freeSeatCount()).isEqualTo(8);
  }
}
