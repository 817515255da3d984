package dev.usher.seats;

import dev.usher.seats.proto.WishRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Read access to the wishes of a seat group. Use it only inside a query of a {@code Replica}. */
public interface WaitlistView {
  Optional<WishRecord> find(String eventId, String wishId);

  /** At most one for each event. */
  List<WishRecord> ofUser(String userId);

  /** A page of an event's wishes in any state, by number. */
  List<WishRecord> ofEvent(String eventId, long afterNumber, int limit);

  /** The users that have a wish in any state. */
  Set<String> userIds();

  /** From 1, among the waiting wishes of its event. */
  int placeOf(WishRecord waiting);

  int waitingCount(String eventId);

  int waitingSeatCount(String eventId);
}
