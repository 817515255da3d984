package dev.usher.backup.copy;

import dev.usher.backup.proto.CopyEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The first entry of each term, without its command. With these entries a {@link LogPosition} can
 * judge parts of the log that are compacted. Safe for any thread.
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
}
