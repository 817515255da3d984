package dev.usher.room;

import dev.usher.directory.room.RoomLimits;
import dev.usher.directory.room.RoomStatus;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The turns whose owners seem to be away, for the thread that sends mail. Only the leader of the
 * system group has any. Nothing is stored, so a new leader may remind of a turn again.
 */
public final class TurnReminders {
  /** Those who watch the page have seats by then, and need none of the relay's quota. */
  private static final Duration DELAY = Duration.ofSeconds(30);

  private static final Duration MIN_TIME_LEFT = Duration.ofMinutes(1);

  /**
   * @param endMs log time at which the turn ends
   */
  public record Reminder(String userId, List<String> eventIds, long endMs) {}

  private final Deque<Reminder> due = new ArrayDeque<>();
  private final Set<Reminder> taken = new HashSet<>();

  /**
   * @param unused the owners of the room's unused turns, by place
   */
  static List<Reminder> of(RoomStatus room, Map<Integer, String> unused, long nowMs) {
    var reminders = new ArrayList<Reminder>();
    int place = room.row().getOver().getCount();
    for (var admission : room.row().getAdmissionsList()) {
      long endMs = admission.getTimeMillis() + RoomLimits.TURN.toMillis();
      boolean isDue =
          nowMs >= admission.getTimeMillis() + DELAY.toMillis()
              && nowMs <= endMs - MIN_TIME_LEFT.toMillis();
      while (place < admission.getCount()) {
        var userId = unused.get(++place);
        if (isDue && userId != null) {
          reminders.add(new Reminder(userId, room.terms().getEventIdsList(), endMs));
        }
      }
    }
    return reminders;
  }

  /** Leaves out the turns that have ended since they were looked up, as after a long pause. */
  synchronized void replace(List<Reminder> current, long nowMs) {
    taken.removeIf(reminder -> reminder.endMs() < nowMs);
    due.clear();
    current.stream()
        .filter(reminder -> reminder.endMs() >= nowMs && !taken.contains(reminder))
        .forEach(due::add);
  }

  /** Gives each reminder once. */
  public synchronized Optional<Reminder> take() {
    var next = Optional.ofNullable(due.poll());
    next.ifPresent(taken::add);
    return next;
  }
}
