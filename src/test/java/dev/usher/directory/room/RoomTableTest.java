package dev.usher.directory.room;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.directory.draw.DrawTexts;
import dev.usher.directory.draw.Lots;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.room.RoomView.Turn;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rooms that close at 100 ms, with round 7 due at 160 ms. */
class RoomTableTest {
  private static final ByteString ZEROS = ByteString.copyFrom(new byte[32]);

  private final RoomTable rooms = newTable();
  private long timeMs;

  private static RoomTable newTable() {
    return new RoomTable(userId -> Optional.of(userId).filter(id -> !id.equals("unconfirmed")));
  }

  private String apply(RoomCommand.Builder command) {
    rooms.advance(timeMs);
    return reason(rooms.apply(timeMs, command.build()));
  }

  private static String reason(Optional<DirectoryRefusal> refusal) {
    return refusal.map(DirectoryRefusal::getReason).orElse("");
  }

  private String announce(String roomId, String eventId) {
    var command = RoomCommand.newBuilder();
    command
        .getAnnounceBuilder()
        .setRoomId(roomId)
        .addEventIds(eventId)
        .setCloseTimeMillis(100)
        .setChainHash("chain")
        .setRound(7)
        .setRoundTimeMillis(160)
        .setPrivateKey(ZEROS);
    return apply(command);
  }

  private String enter(String roomId, String... userIds) {
    var command = RoomCommand.newBuilder();
    for (var userId : userIds) {
      command.getEnterBuilder().addEntrantsBuilder().setRoomId(roomId).setUserId(userId);
    }
    return apply(command);
  }

  private String draw(long round, ByteString randomness) {
    var command = RoomCommand.newBuilder();
    command.getDrawBuilder().setRoomId("gala").setRound(round).setRandomness(randomness);
    return apply(command);
  }

  private String admit(int previous, int count, int numberOfLot) {
    var command = RoomCommand.newBuilder();
    var lot = ByteString.copyFrom(gala().lots().of(numberOfLot));
    command
        .getAdmitBuilder()
        .setRoomId("gala")
        .setPreviousCount(previous)
        .setCount(count)
        .setLot(lot);
    return apply(command);
  }

  private RoomStatus gala() {
    return rooms.find("gala").orElseThrow();
  }

  @Test
  void aConfirmedAccountEntersOnceAndFromTheCloseOnItIsLate() {
    announce("gala", "e");
    enter("gala", "ann", "unconfirmed", "ann", "bob");
    assertThat(rooms.nextDeadlineMs()).hasValue(100);
    timeMs = 100;
    enter("gala", "cy", "ann");

    assertThat(gala().entryCount()).isEqualTo(3);
    assertThat(gala().row().getSealedCount()).isEqualTo(2);
    assertThat(rooms.entrant("gala", "bob").orElseThrow().number()).isEqualTo(2);
    assertThat(reason(rooms.checkEntry("gala", "unconfirmed"))).isEqualTo("EMAIL_UNCONFIRMED");
  }

  @Test
  void aRoomThatWasRestoredWhileOpenSealsItsWholeList() {
    announce("gala", "e");
    enter("gala", "ann", "bob");
    rooms.erase("ann");
    var pieces = rooms.snapshot().toList();
    rooms.clear();
    pieces.forEach(rooms::restore);
    enter("gala", "cy");
    rooms.advance(100);

    var list = DrawTexts.list(rooms.sealedPseudonyms("gala"));
    assertThat(list).hasLineCount(3);
    assertThat(gala().row().getListHash().toByteArray()).isEqualTo(Lots.sha256(list));
  }

  @Test
  void onlyTheAnnouncedRoundIsRecordedWhenItIsDueAndOnlyOnce() {
    announce("gala", "e");
    timeMs = 159;
    assertThat(draw(7, ZEROS)).isEqualTo("ROOM_STATE");
    timeMs = 160;

    assertThat(draw(8, ZEROS)).isEqualTo("ROOM_STATE");
    assertThat(draw(0, ZEROS)).isEqualTo("ROOM_STATE");
    assertThat(draw(7, ZEROS)).isEmpty();
    assertThat(draw(7, ZEROS)).isEmpty();
    assertThat(draw(7, ByteString.fromHex("01".repeat(32)))).isEqualTo("ROOM_STATE");
  }

  @Test
  void admissionsGoForwardByLotAndAFormerLeadersIsRefused() {
    announce("gala", "e");
    enter("gala", "u1", "u2", "u3", "u4", "u5");
    timeMs = 160;
    draw(7, ZEROS);

    assertThat(admit(0, 3, 4)).isEmpty();
    assertThat(admit(0, 4, 5)).isEqualTo("ROOM_STATE");
    assertThat(admit(3, 4, 1)).isEqualTo("MALFORMED_COMMAND");
    assertThat(admit(3, 6, 3)).isEqualTo("MALFORMED_COMMAND");

    assertThat(IntStream.rangeClosed(1, 5))
        .filteredOn(n -> rooms.entrant("gala", "u" + n).orElseThrow().turn() == Turn.RUNNING)
        .containsExactly(1, 2, 4);
  }

  @Test
  void anEventIsInOneRoomUntilThatEndsAndOnlyAnEndedRoomIsDeleted() {
    announce("gala", "e");
    assertThat(announce("gala", "e")).isEmpty();
    assertThat(announce("gala", "f")).isEqualTo("ROOM_EXISTS");
    assertThat(announce("other", "e")).isEqualTo("RESOURCE_IN_USE");
    assertThat(apply(RoomCommand.newBuilder().setDeleteRoomId("gala"))).isEqualTo("ROOM_STATE");

    apply(RoomCommand.newBuilder().setEndRoomId("gala"));

    assertThat(reason(rooms.checkEntry("gala", "ann"))).isEqualTo("ROOM_STATE");
    assertThat(announce("other", "e")).isEmpty();
    assertThat(apply(RoomCommand.newBuilder().setDeleteRoomId("gala"))).isEmpty();
    assertThat(rooms.all()).map(RoomStatus::id).containsExactly("other");
  }

  @Test
  void runningAdmissionsAreBounded() {
    announce("gala", "e");
    timeMs = 160;
    draw(7, ZEROS);
    for (int count = 1; count <= RoomLimits.MAX_ADMISSIONS + 1; count++) {
      enter("gala", "u" + count);
      var command = RoomCommand.newBuilder();
      command.getAdmitBuilder().setRoomId("gala").setPreviousCount(count - 1).setCount(count);

      assertThat(apply(command)).isEqualTo(count > RoomLimits.MAX_ADMISSIONS ? "ROOM_STATE" : "");
    }
  }

  @Test
  @Tag("slow")
  void tenFullRoomsAreSealedAndRestoredAndTakeNoMore() {
    var users = IntStream.rangeClosed(1, 100_000).mapToObj(i -> "u" + i).toList();
    for (int room = 0; room < 10; room++) {
      assertThat(announce("r" + room, "e" + room)).isEmpty();
      for (int from = 0; from < users.size(); from += RoomLimits.MAX_ENTRANTS) {
        enter(
            "r" + room, users.subList(from, from + RoomLimits.MAX_ENTRANTS).toArray(String[]::new));
      }
    }
    assertThat(announce("r10", "e10")).isEqualTo("DIRECTORY_FULL");
    assertThat(enter("r0", users.subList(0, 501).toArray(String[]::new)))
        .isEqualTo("MALFORMED_COMMAND");
    timeMs = 100;
    enter("r9", "late");
    rooms.erase("u7");

    var restored = newTable();
    rooms.snapshot().forEachOrdered(restored::restore);

    assertThat(reason(restored.checkEntry("r9", "late"))).isEqualTo("ROOM_FULL");
    assertThat(restored.all())
        .isEqualTo(rooms.all())
        .allMatch(room -> room.row().getSealedCount() == 100_000 && room.entryCount() == 100_000);
    assertThat(restored.entrant("r9", "u100000")).isEqualTo(rooms.entrant("r9", "u100000"));
    assertThat(restored.userId("r3", 7)).isEmpty();
    assertThat(rooms.snapshot()).allMatch(piece -> piece.getSerializedSize() < 64 << 10);

    restored.raiseLimit();
    assertThat(restored.checkEntry("r9", "late")).isEmpty();
  }
}
