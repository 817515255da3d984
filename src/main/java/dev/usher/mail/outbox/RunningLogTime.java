package dev.usher.mail.outbox;

import dev.usher.environment.Environment;
import dev.usher.raft.GroupId;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells a group's log time without the node's wall clock, which may be wrong. A state machine's
 * time stands still between entries, so the time since it was first read is added. For one thread.
 */
final class RunningLogTime {
  private record Reading(long logMs, long monotonicMs) {}

  private final Map<GroupId, Reading> readings = new HashMap<>();
  private final Environment environment;

  RunningLogTime(Environment environment) {
    this.environment = environment;
  }

  /** Blocks. The result may be behind, but is not ahead. */
  long millis(Replica<SeatGroupView> group) {
    long logMs = environment.await(group.readStale(SeatGroupView::timeMs), JobMailer.TIMEOUT);
    long nowMs = environment.monotonicMillis();
    var first =
        readings.merge(
            group.group(),
            new Reading(logMs, nowMs),
            (old, fresh) -> old.logMs() == logMs ? old : fresh);
    return logMs + nowMs - first.monotonicMs();
  }
}
