package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A log of the first release is decided by its rules. The event has started in all tests. */
class FirstReleaseLogTest {
  private static final long START_MS = 1_000;

  private StateMachineHost<SeatGroupView> host = new StateMachineHost<>(new SeatGroupState());

  @BeforeEach
  void bookAsTheFirstReleaseDid() {
    var plan = Plan.newBuilder().addCategories("all");
    plan.addSeats(PlanSeat.newBuilder().setSeatId("a").setCategory("all"));
    plan.addSeats(PlanSeat.newBuilder().setSeatId("b").setCategory("all"));
    var event =
        CreateEvent.newBuilder()
            .setEventId("show")
            .setVenueId("hall")
            .setCurrency("EUR")
            .setStartTimeMillis(START_MS)
            .setPlan(plan)
            .addPrices(PriceRecord.newBuilder().setCategory("all"));
    apply("", SeatCommand.newBuilder().setCreateEvent(event));
    apply(
        "", SeatCommand.newBuilder().setPublishEvent(PublishEvent.newBuilder().setEventId("show")));
    apply("commit/first", commit());
  }

  private static SeatCommand.Builder commit() {
    return SeatCommand.newBuilder()
        .setCommitBooking(
            CommitBooking.newBuilder()
                .setEventId("show")
                .setBookingId("b" + "0".repeat(32))
                .setUserId("ada")
                .setCurrency("EUR")
                .addSeatIds("a"));
  }

  private boolean holds() {
    var hold =
        CreateHold.newBuilder().setEventId("show").setHoldId("h").setUserId("bo").addSeatIds("b");
    apply("", SeatCommand.newBuilder().setCreateHold(hold));
    return host.view().hold("show", "h").isPresent();
  }

  private ProposalOutcome apply(String key, SeatCommand.Builder command) {
    var bytes = Bytes.wrap(command.build().toByteArray());
    return apply(EnvelopeCodec.encode(new Proposal(key, Bytes.EMPTY, bytes)));
  }

  private ProposalOutcome apply(Bytes payload) {
    return host.apply(
        new LogEntry(1, host.appliedIndex() + 1, START_MS + 1, LogEntry.Kind.COMMAND, payload));
  }

  @Test
  void theSaleGoesOnAlsoAfterASnapshot() {
    var snapshot = host.snapshot();
    host = new StateMachineHost<>(new SeatGroupState());
    host.restore(snapshot);

    assertThat(host.view().seat("show", "a").orElseThrow().state())
        .isEqualTo(SeatGroupView.SeatState.BOOKED);
    assertThat(holds()).isTrue();
  }

  @Test
  void theSaleEndsWhenTheVersionIsRaised() {
    apply(EnvelopeCodec.encodeVersion(ClusterVersion.NEWEST));

    assertThat(holds()).isFalse();
  }

  /** Its keys did not begin with an account, so all bookings would share the limit of one. */
  @Test
  void noBookingOfABusyDayIsRejectedForTheSizeOfItsResults() {
    for (int i = 0; i < 50_000; i++) {
      assertThat(apply("commit/%064d".formatted(i), commit()))
          .isInstanceOf(ProposalOutcome.Done.class);
    }

    assertThat(host.requestTableBytes()).isGreaterThan(16L << 20);
  }
}
