package dev.usher.directory.room;

import dev.usher.directory.proto.DirectoryRefusal;
import java.util.List;
import java.util.Optional;

/** Read access to the live rooms. Use it only inside a query; the returned values may be kept. */
public interface RoomView {
  /** By id. */
  List<RoomStatus> all();

  Optional<RoomStatus> find(String roomId);

  /** The room that covers the event and has not ended. */
  Optional<RoomStatus> ofEvent(String eventId);

  Optional<Entrant> entrant(String roomId, String userId);

  /** Why a user who has no entry cannot get one. */
  Optional<DirectoryRefusal> checkEntry(String roomId, String userId);

  /** The owner of an entry; empty if it is erased, or there is no such entry. */
  Optional<String> userId(String roomId, int number);

  /** Of the sealed list, from number 1 on. */
  default long[] sealedPseudonyms(String roomId) {
    return sealedPseudonyms(roomId, 0, RoomLimits.MAX_ENTRIES);
  }

  long[] sealedPseudonyms(String roomId, int skip, int limit);

  enum Turn {
    WAITING,
    RUNNING,
    OVER
  }

  /**
   * @param turnEndMs log time; 0 unless the turn is running
   */
  record Entrant(RoomStatus room, int number, long pseudonym, Turn turn, long turnEndMs) {}
}
