package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Version4TablesTest {
  /** What {@link #play} returns with the jar of 93086102. */
  private static final String HASH_OF_THE_RELEASE =
      "868bf2cd6d58b8b138bd0630f3f01637a88cb8af92d192c48d555f614856756e";

  @Test
  void resultsDigestsAndSnapshotsAreThoseOfTheRelease() {
    assertThat(play(new SeatGroupState())).isEqualTo(HASH_OF_THE_RELEASE);
  }

  @Test
  void aSnapshotOfVersion4HasTheSameRowsAsOneOfVersion5() {
    var state = new SeatGroupState();
    play(state);
    var fromOld = new SeatGroupState();
    fromOld.restore(state.snapshot());
    state.clusterVersion(ClusterVersion.V5);
    var fromNew = new SeatGroupState();
    fromNew.restore(state.snapshot());

    for (var restored : new SeatGroupState[] {fromOld, fromNew}) {
      restored.clusterVersion(ClusterVersion.V5);
      assertThat(restored.digest()).isEqualTo(state.digest());
      assertThat(restored.view().seats("show")).isEqualTo(state.view().seats("show"));
      assertThat(restored.view().tableSizes())
          .extractingByKeys("venues", "holds", "ended_holds", "unused_holds")
          .allMatch(rows -> rows > 1);
    }
  }

  /** Holds seats for two days in cluster version 4, and hashes all that other nodes see of it. */
  private static String play(SeatGroupState state) {
    state.clusterVersion(ClusterVersion.V4);
    var seen = new StateDigest();
    var random = new Random(1);
    long timeMs = 1_000;
    for (int index = 1; index <= 600; index++) {
      timeMs += 60_000L * random.nextInt(10);
      state.advance(index, timeMs);
      seen.add(state.apply(index, timeMs, Bytes.wrap(command(index, random).toByteArray())));
      seen.add(state.digest());
      state.snapshot().forEachRemaining(seen::add);
    }
    return HexFormat.of().formatHex(seen.finish().unsafeArray());
  }

  private static SeatCommand command(int index, Random random) {
    var command = SeatCommand.newBuilder();
    int hold = random.nextInt(60);
    var userId = "user-" + hold % 9;
    if (index == 1) {
      var event =
          CreateEvent.newBuilder()
              .setEventId("show")
              .setVenueId("hall")
              .setStartTimeMillis(1L << 40)
              .setCurrency("EUR")
              .addPrices(PriceRecord.newBuilder().setCategory("A").setPriceMinor(2500));
      var plan = event.getPlanBuilder().addCategories("A");
      for (int i = 0; i < 30; i++) {
        plan.addSeats(PlanSeat.newBuilder().setSeatId("a-" + i).setCategory("A").setX(i));
      }
      command.setCreateEvent(event);
    } else if (index == 2) {
      command.setPublishEvent(PublishEvent.newBuilder().setEventId("show"));
    } else if (index <= 5) {
      var venue = command.getCreateVenueBuilder().setVenueId("hall-" + hold);
      var plan = venue.getPlanBuilder().addCategories("A");
      plan.addSeats(PlanSeat.newBuilder().setSeatId("a-1").setCategory("A"));
    } else if (random.nextInt(3) == 0) {
      command.setDeleteHold(
          DeleteHold.newBuilder().setEventId("show").setHoldId("h" + hold).setUserId(userId));
    } else {
      command.setCreateHold(
          CreateHold.newBuilder()
              .setEventId("show")
              .setHoldId("h" + hold)
              .setUserId(userId)
              .addSeatIds("a-" + random.nextInt(30))
              .setTtlMillis(600_000L * random.nextInt(13)));
    }
    return command.build();
  }
}
