package dev.usher.backup.copy;

import dev.usher.backup.proto.CopyEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Tells whether an entry can be from this cluster's log, even if that part is compacted. It keeps
 * the first entry of each term, without its command. Safe for any thread.
 *
 * <p>Along one log, neither the term nor the time ever falls. A disk that is set back breaks this:
 * the restart begins a term with the present time, at an index that the lost past has used at an
 * earlier time. Comparing only the last indexes would miss that once the node has written as many
 * entries as it has lost.
 */
final class OwnPast {
  private static final int MAX_TERMS_PER_GROUP = 100;

  private final Map<String, TreeMap<Long, CopyEntry>> termStarts = new HashMap<>();

  synchronized void addTermStart(CopyEntry entry) {
    var ofGroup = termStarts.computeIfAbsent(entry.getGroup(), any -> new TreeMap<>());
    ofGroup.put(entry.getIndex(), entry);
    if (ofGroup.size() > MAX_TERMS_PER_GROUP) {
      ofGroup.pollFirstEntry();
    }
  }

  synchronized List<CopyEntry> termStarts() {
    return termStarts.values().stream().flatMap(each -> each.values().stream()).toList();
  }

  /**
   * Whether this cluster's log lacks an entry that was read from the target.
   *
   * @param last the last entry of that entry's group, after a linearizable read; its term is 0 if
   *     that is unknown
   */
  boolean lacks(CopyEntry entry, CopyEntry last) {
    return entry.getIndex() > last.getIndex()
        || (last.getTerm() != 0 && contradict(entry, last))
        || termStarts().stream().anyMatch(start -> contradict(entry, start));
  }

  /**
   * Returns the log time at which this log diverged from the log that these entries came from, if
   * that is known.
   */
  OptionalLong forkTimeMs(List<CopyEntry> entries) {
    return termStarts().stream()
        .filter(start -> entries.stream().anyMatch(entry -> contradict(entry, start)))
        .mapToLong(CopyEntry::getTimeMillis)
        .min();
  }

  /** Whether no log can have both entries. */
  static boolean contradict(CopyEntry one, CopyEntry other) {
    return one.getGroup().equals(other.getGroup())
        && (isOutOfOrder(one, other) || isOutOfOrder(other, one));
  }

  private static boolean isOutOfOrder(CopyEntry first, CopyEntry second) {
    return first.getIndex() <= second.getIndex()
        && (first.getTerm() > second.getTerm() || first.getTimeMillis() > second.getTimeMillis());
  }
}
