package dev.usher.tools.rehearsal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** When a node rehearses: once after its start, and once in the hour before a sale begins. */
final class RehearsalSchedule {

  static final Duration LEAD = Duration.ofHours(1);

  /** The throw-away cluster must be gone when the buyers come. */
  static final Duration MARGIN = Duration.ofMinutes(1);

  /** A node that finds no quiet time for so long is warmed by its buyers. */
  static final Duration MAX_LENGTH = Duration.ofMinutes(15);

  private Optional<Instant> last = Optional.empty();

  /** If a rehearsal is due, the time by which it must end. */
  Optional<Instant> due(Instant now, Collection<Instant> saleStarts) {
    var next = saleStarts.stream().filter(now::isBefore).min(Comparator.naturalOrder());
    boolean isDue =
        last.isEmpty()
            || next.map(start -> start.minus(LEAD))
                .filter(from -> !now.isBefore(from) && last.get().isBefore(from))
                .isPresent();
    var latest = now.plus(MAX_LENGTH);
    var end = next.map(start -> start.minus(MARGIN)).filter(latest::isAfter).orElse(latest);
    return isDue && end.isAfter(now) ? Optional.of(end) : Optional.empty();
  }

  void began(Instant now) {
    last = Optional.of(now);
  }
}
