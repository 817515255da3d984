package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.withEvent;
import static dev.usher.seats.state.TestCredits.giveBack;
import static dev.usher.seats.state.TestCredits.takeBack;
import static dev.usher.seats.state.TestSeats.accessiblePlan;
import static dev.usher.seats.state.TestSeats.block;
import static dev.usher.seats.state.TestSeats.byStaff;
import static dev.usher.seats.state.TestSeats.named;
import static dev.usher.seats.state.TestSeats.unblock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** a-1 is a wheelchair space, and a-2 its companion seat. */
class CompanionRuleTest {
  private static final ErrorReason ALONE = ErrorReason.COMPANION_NEEDS_SPACE;

  private final SeatGroupStateFixture group = withEvent(TestSeats.event(accessiblePlan()));

  @Test
  void aCompanionSeatAloneIsNeitherHeldNorBooked() {
    group.confirmed("b0", "bob", "a-1");

    assertThat(details(group.refused(ALONE, hold("h", "ann", "a-2", "a-3"))))
        .containsEntry("seat", "a-2")
        .containsEntry("space", "a-1");
    group.refused(ALONE, commit("b", "ann", STALLS_PRICE, "a-2"));
    assertThat(group.confirmed("b2", "bob", "a-2").getSeatIdsList()).containsExactly("a-2");
  }

  @Test
  void aHeldSpaceIsEnoughToHoldTheSeatButNotToBookIt() {
    group.done(hold("space", "ann", "a-1"));
    group.done(hold("seat", "ann", "a-2"));

    group.refused(ALONE, commitHold("b1", "ann", STALLS_PRICE, "seat"));
    group.done(commitHold("b2", "ann", STALLS_PRICE, "space"));
    group.done(commitHold("b3", "ann", STALLS_PRICE, "seat"));
  }

  @Test
  void aHoldThatHasLostItsSpaceIsNotUpdated() {
    group.done(hold("space", "ann", "a-1"));
    group.done(hold("seat", "ann", "a-2"));
    group.done(deleteHold("space", "ann"));

    group.refused(ALONE, TestPrices.updateHold("seat", "ann", ""));
  }

  @Test
  void theSpaceIsNotReturnedWhileTheBuyerKeepsTheSeat() {
    group.confirmed("b", "ann", "a-1", "a-2", "a-3");

    group.refused(ALONE, giveBack("b", "ann", "a-1"));
    group.done(giveBack("b", "ann", "a-2"));
    group.confirmed("b2", "ann", "a-2");
    group.refused(ALONE, cancel("b", "ann"));
    group.done(cancel("b2", "ann"));
    group.done(cancel("b", "ann"));
  }

  @Test
  void theSpaceAndItsSeatAreSentTogether() {
    group.confirmed("b", "ann", "a-1", "a-2", "a-3");

    group.refused(ALONE, TestTransfers.transfer("b", "ann", "sam", "a-1"));
    group.refused(ALONE, TestTransfers.transfer("b", "ann", "sam", "a-2", "a-3"));
    group.done(TestTransfers.transfer("b", "ann", "sam", "a-1", "a-2"));
    group.refused(ALONE, TestTransfers.transfer("b", "sam", "kim", "a-1"));
  }

  @Test
  void aSpaceThatWasSentOnGivesNoRightToItsSeat() {
    group.confirmed("b", "ann", "a-1");
    group.done(TestTransfers.transfer("b", "ann", "sam", "a-1"));

    group.refused(ALONE, hold("h", "ann", "a-2"));
  }

  @Test
  void staffMayOverrule() {
    group.done(byStaff(hold("h", "sam", "a-2")));
    group.done(commitHold("b", "sam", STALLS_PRICE, "h"));
    group.confirmed("b2", "sam", "a-1");

    group.done(takeBack("b2", false, "a-1"));

    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    assertThat(group.state("a-2")).isEqualTo(SeatState.BOOKED);
  }

  @Test
  void aSpaceTakesItsSeatIntoABlockAndOutOfIt() {
    assertThat(group.done(block("broken", named("a-1"))).getBlockChange().getCompanionCount())
        .isOne();
    assertThat(group.state("a-2")).isEqualTo(SeatState.HELD);

    group.done(unblock("", named("a-1")));

    assertThat(group.free()).isEqualTo(10);
  }

  @Test
  void bestSeatsKeepPairsTogether() {
    var pairs = SeatPlanFixture.of("swcwcs");
    assertThat(pairs.best(SeatPlanFixture.request(2).setAccessible(true)))
        .isIn(List.of("A-2", "A-3"), List.of("A-4", "A-5"));

    var byCategory = SeatPlanFixture.of("sWcss");
    assertThat(byCategory.best(SeatPlanFixture.request(2).setCategory("Stalls")))
        .containsExactly("A-4", "A-5");
  }

  @Test
  void olderVersionsHaveNoRuleAndTheirHoldsAreHonoured() {
    var old = new SeatGroupStateFixture(ClusterVersion.V4).with(TestSeats.event(accessiblePlan()));
    old.done(hold("h", "ann", "a-2"));
    old.model.clusterVersion(ClusterVersion.V5);

    old.done(commitHold("b", "ann", STALLS_PRICE, "h"));

    assertThat(old.state("a-2")).isEqualTo(SeatState.BOOKED);
  }

  @Test
  void anEventFromBeforeTheRuleIsExemptFromVersion6On() {
    var old = new SeatGroupStateFixture(ClusterVersion.V4).with(TestSeats.event(accessiblePlan()));
    old.model.clusterVersion(ClusterVersion.V5);
    old.refused(ALONE, hold("h", "ann", "a-2"));

    old.model.clusterVersion(ClusterVersion.V6);
    old.done(hold("h", "ann", "a-2"));
    old.done(commitHold("b", "ann", STALLS_PRICE, "h"));
  }
}
