package dev.usher.backup;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.raft.GroupId;
import dev.usher.raft.log.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The file in a data directory that keeps a restored node closed. It is not in the log, so that the
 * backups of all releases can have it. Times are in milliseconds since 1970.
 *
 * @param revisions the last entry of each group in the backup
 * @param oldestMs log time of the earliest of these entries
 * @param newestMs log time of the latest of these entries
 * @param restoredMs when the directory was created
 * @param cluster the name of the cluster that made the backup; null if the backup does not say
 */
public record RestoreMarker(
    Map<String, Long> revisions,
    long oldestMs,
    long newestMs,
    long restoredMs,
    @Nullable String cluster) {
  /**
   * The name of the empty file that a restore leaves instead of the marker if it does not close the
   * node. The file stays until the node has compared its data with the copy of the old cluster.
   */
  public static final String UNCHECKED_FILE = "restored";

  private static final String FILE = "closed.json";

  public static RestoreMarker of(Collection<SavedSnapshot> groups, long nowMs) {
    var revisions = new TreeMap<String, Long>();
    groups.forEach(saved -> revisions.put(saved.group().value(), saved.meta().lastIndex()));
    var times = groups.stream().mapToLong(saved -> saved.meta().lastTimeMs()).summaryStatistics();
    var cluster =
        groups.stream()
            .map(saved -> saved.header().getCluster())
            .filter(name -> !name.isEmpty())
            .findFirst();
    return new RestoreMarker(
        revisions, times.getMin(), times.getMax(), nowMs, cluster.orElse(null));
  }

  public static Path fileIn(Path dataDir) {
    return dataDir.resolve(FILE);
  }

  public static Optional<RestoreMarker> read(Path dataDir) {
    var file = fileIn(dataDir);
    try {
      return Files.notExists(file)
          ? Optional.empty()
          : Optional.of(new ObjectMapper().readValue(file.toFile(), RestoreMarker.class));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read " + file + "; check its owner, or restore again", e);
    }
  }

  void write(Path dataDir) throws IOException {
    new FileDisk().writeAtomically(fileIn(dataDir), new ObjectMapper().writeValueAsBytes(this));
  }

  public long revisionOf(GroupId group) {
    return revisions.getOrDefault(group.value(), 0L);
  }
}
