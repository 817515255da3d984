package dev.usher.room;

import static dev.usher.room.RoomFixture.CLOSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.proto.RoomPace;
import dev.usher.directory.room.RoomLimits;
import dev.usher.directory.room.RoomView.Turn;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The draw and the pace, at ten turns a second. */
class RoomKeeperTest {
  private static final String GALA = "gala";
  private static final String NO_TURN = "QUEUE_TURN_REQUIRED";

  private final LocalReplica<AccountDirectoryView> system = RoomFixture.newSystem();
  private final LocalReplica<SeatGroupView> seats = RoomFixture.newSeats();
  private final RoomFixture node = RoomFixture.of(system, List.of(seats), Optional.empty());

  private static void open(RoomFixture at, String id, int seatCount, int entrants) {
    at.event(id, seatCount);
    assertThat(at.announce(id, id)).isEmpty();
    at.enter(id, 1, entrants);
  }

  private void openAndClose(int seatCount, int entrants) {
    open(node, GALA, seatCount, entrants);
    node.pass(CLOSE.minusSeconds(1));
    node.second();
  }

  private RoomPace pace() {
    return node.room(GALA).row().getPace();
  }

  @Test
  @Tag("slow")
  void tenThousandBuyTwoThousandSeatsAtTheFullPaceThoughTheLeaderChanges() {
    openAndClose(2_000, 10_000);
    int sold = 0;
    int seconds = 1;
    for (; sold < 2_000; seconds++) {
      int admitted = node.admitted(GALA);
      assertThat(admitted - sold).isBetween(1, 10);
      for (; sold < admitted; sold++) {
        node.book(GALA, node.userAt(GALA, sold + 1), sold);
      }
      if (sold == 1_000) {
        node.newLeader(10);
      }
      node.second();
    }

    assertThat(seconds).isEqualTo(201);
    assertThat(pace()).isEqualTo(RoomPace.ROOM_PACE_SOLD_OUT);
    assertThat(node.admitted(GALA)).as("for the waiting list").isEqualTo(2_010);
  }

  @Test
  void thereAreNoMoreUnusedTurnsThanFreeSeatsAndATurnEndsAfterTenMinutes() {
    openAndClose(3, 20);
    var first = node.userAt(GALA, 1);
    var second = node.userAt(GALA, 2);
    assertThat(node.hold(GALA, node.userAt(GALA, 4), 0)).isEqualTo(NO_TURN);
    assertThat(node.hold(GALA, first, 0)).isEmpty();

    node.pass(RoomLimits.TURN.minusMillis(1));
    assertThat(node.admitted(GALA)).isEqualTo(3);
    assertThat(pace()).isEqualTo(RoomPace.ROOM_PACE_SEATS_CLAIMED);
    assertThat(node.turn(GALA, second)).isEqualTo(Turn.RUNNING);
    node.second();

    assertThat(node.turn(GALA, second)).isEqualTo(Turn.OVER);
    assertThat(node.hold(GALA, second, 1)).isEqualTo(NO_TURN);
    assertThat(node.admitted(GALA)).isGreaterThanOrEqualTo(5);
  }

  @Test
  void aSoldOutRoomLeadsToTheWaitingListInTheOrderOfTheLotsAlsoAfterTheTurn() {
    openAndClose(1, 40);
    var next = node.userAt(GALA, 2);
    node.book(GALA, node.userAt(GALA, 1), 0);
    assertThat(node.joinWaitlist(GALA, next)).isEqualTo(NO_TURN);

    node.second();
    assertThat(node.joinWaitlist(GALA, next)).isEmpty();
    assertThat(node.joinWaitlist(GALA, next)).as("repeated").isEmpty();
    assertThat(node.joinWaitlist(GALA, node.userAt(GALA, 12))).isEqualTo(NO_TURN);
    node.pass(RoomLimits.TURN);

    assertThat(node.turn(GALA, node.userAt(GALA, 3))).isEqualTo(Turn.OVER);
    assertThat(node.joinWaitlist(GALA, node.userAt(GALA, 3))).isEmpty();
    assertThat(node.joinWaitlist(GALA, "stranger")).isEqualTo(NO_TURN);
  }

  @Test
  void theTurnOfAnErasedAccountKeepsNoSeatBackAndTheListStays() {
    openAndClose(1, 3);
    var sealed = node.room(GALA).row().getListHash();
    var erase = DirectoryCommand.newBuilder();
    erase.getEraseUserBuilder().setUserId(node.userAt(GALA, 1));

    node.propose(erase);
    node.second();

    assertThat(node.entrant(GALA, node.userAt(GALA, 1))).isEmpty();
    assertThat(node.turn(GALA, node.userAt(GALA, 2))).isEqualTo(Turn.RUNNING);
    assertThat(node.room(GALA).row().getListHash()).isEqualTo(sealed);
  }

  @Test
  void latecomersFollowAllLotsInTheOrderOfTheirArrival() {
    openAndClose(100, 19);
    node.enter(GALA, 20, 21);

    node.second();

    assertThat(node.turn(GALA, "u20")).isEqualTo(Turn.RUNNING);
    assertThat(node.turn(GALA, "u21")).isEqualTo(Turn.WAITING);
    assertThat(node.turn(GALA, node.userAt(GALA, 19))).isEqualTo(Turn.RUNNING);
  }

  @Test
  void nobodyIsAdmittedWhileBuyersWaitOverSixSeconds() {
    openAndClose(100, 50);
    node.buyersWait = Duration.ofMillis(6_001);
    node.second();
    node.second();
    assertThat(node.admitted(GALA)).isEqualTo(10);
    assertThat(pace()).isEqualTo(RoomPace.ROOM_PACE_PAYMENTS_BUSY);

    node.buyersWait = Duration.ofSeconds(6);
    node.second();
    node.second();

    assertThat(node.admitted(GALA)).as("the pause is not made up for").isEqualTo(20);
  }

  @Test
  void roomsShareTheRateAndAFractionOfATurnIsKept() {
    open(node, "other", 100, 50);
    openAndClose(100, 50);
    assertThat(List.of(node.admitted(GALA), node.admitted("other"))).containsOnly(5);

    node.newLeader(0.5);
    for (int i = 0; i < 8; i++) {
      node.second();
    }

    assertThat(List.of(node.admitted(GALA), node.admitted("other"))).containsOnly(7);
  }

  @Test
  void turnsWaitWhileTheSaleIsPaused() {
    openAndClose(100, 50);
    var pause = SeatCommand.newBuilder();
    pause
        .getUpdateEventBuilder()
        .setEventId(GALA)
        .addFields("paused")
        .getValuesBuilder()
        .setPaused(true);
    node.done(pause);

    node.second();

    assertThat(node.admitted(GALA)).isEqualTo(10);
    assertThat(pace()).isEqualTo(RoomPace.ROOM_PACE_SALE_CLOSED);
  }

  @Test
  void theLeaderMarksAndReleasesEventsWhenTheAnnouncingNodeDiedInBetween() {
    open(node, GALA, 5, 0);
    node.second();
    assertThat(node.hold(GALA, "ann", 0)).isEqualTo(NO_TURN);

    node.propose(RoomCommand.newBuilder().setEndRoomId(GALA));
    assertThat(node.hold(GALA, "ann", 0)).as("before the seat group knows").isEmpty();
    node.second();

    int entries = seats.applied().size();
    system.setAvailable(false);
    assertThat(node.hold(GALA, "bob", 1)).as("without asking the system group").isEmpty();
    assertThat(seats.applied()).hasSize(entries + 1);
  }

  @Test
  void aRoomWaitsForItsOwnRoundOfTheBeaconAndTakesNoOther() {
    try (var beacon = new TestBeacon(system::time)) {
      var at = RoomFixture.of(system, List.of(seats), Optional.of(beacon.client()));
      open(at, GALA, 5, 5);
      var terms = at.room(GALA).terms();
      long round = terms.getRound();
      assertThat(terms.getRoundTimeMillis())
          .isEqualTo((TestBeacon.GENESIS_SECONDS + 3 * (round - 1)) * 1000)
          .isBetween(terms.getCloseTimeMillis() + 60_000, terms.getCloseTimeMillis() + 62_999);
      at.pass(CLOSE.plusSeconds(59));
      assertThat(at.room(GALA).isSealed()).isTrue();
      assertThat(at.room(GALA).isDrawn()).isFalse();

      beacon.isDown = true;
      at.pass(Duration.ofHours(1));
      assertThatThrownBy(() -> at.announce("next", "next")).hasMessageContaining("answered 503");
      beacon.isDown = false;
      for (UnaryOperator<String> distortion :
          List.<UnaryOperator<String>>of(
              json -> json.replace(TestBeacon.CHAIN, "0".repeat(64)),
              json -> json.replace(":" + round, ":" + (round + 1)),
              json -> json.replace(TestBeacon.randomness(round), "0".repeat(64)),
              json -> "<html>")) {
        beacon.distortion = distortion;
        at.second();
      }
      assertThat(at.room(GALA).isDrawn()).isFalse();

      beacon.distortion = UnaryOperator.identity();
      at.second();
      assertThat(at.room(GALA).lots().randomness()).isEqualTo(TestBeacon.randomness(round));
    }
  }
}
