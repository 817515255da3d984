package dev.usher.backup;

import dev.usher.backup.SnapshotRestore.NewCluster;
import dev.usher.environment.Directories;
import dev.usher.raft.Configuration;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.RecoveredState;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.log.FileDisk;
import dev.usher.raft.log.ReadOnlyDisk;
import dev.usher.raft.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the data of a single node that starts on another machine into a closed restore of itself.
 * The data thereby gets a history of its own, so its log never mixes with that of the original in
 * the continuous copy, and its opening closes the original.
 */
public final class ClonedData {
  private static final Logger log = LoggerFactory.getLogger(ClonedData.class);

  private static final String LOG = "log";

  private final NewCluster node;
  private final Path dataDir;
  private final Path scratch;
  private final Path restored;

  private ClonedData(NewCluster node) {
    this.node = node;
    this.dataDir = node.dataDir();
    this.scratch = dataDir.resolve("cloned");
    this.restored = scratch.resolve("restored");
  }

  /**
   * Closes a clone, and lets any other data adopt the present machine. Call it before the log is
   * opened. After a crash, the next call finishes the work.
   *
   * @param node the starting node, as the only member of its cluster
   * @throws IOException if a clone's log is damaged, or its disk has no room for two backups
   */
  public static void closeOrAdopt(NewCluster node, MachineNote machine) throws IOException {
    new ClonedData(node).closeOrAdopt(machine);
  }

  private void closeOrAdopt(MachineNote machine) throws IOException {
    if (hasMarker(restored)) {
      replaceLog();
    } else if (!machine.namesAnotherMachine() || !members().equals(Set.of(node.self()))) {
      machine.adopt();
    } else if (!hasMarker(dataDir)) {
      restore();
      replaceLog();
    }
    Directories.delete(scratch);
    if (hasMarker(dataDir) && machine.namesAnotherMachine()) {
      log.warn(
          "sales=closed reason=OTHER_MACHINE; this node's data comes from another machine: run"
              + " usher doctor");
    }
  }

  private static boolean hasMarker(Path directory) {
    return Files.exists(RestoreMarker.fileIn(directory));
  }

  /** Reads the members from the log, since the settings do not show that a cluster has grown. */
  private Set<NodeId> members() throws IOException {
    if (Files.notExists(dataDir.resolve(LOG))) {
      return Set.of();
    }
    return WriteAheadLog.read(new ReadOnlyDisk(), dataDir.resolve(LOG)).values().stream()
        .flatMap(group -> lastConfiguration(group).stream())
        .flatMap(configuration -> configuration.members().keySet().stream())
        .collect(Collectors.toSet());
  }

  private static Optional<Configuration> lastConfiguration(RecoveredState group) {
    return group.entries().reversed().stream()
        .filter(entry -> entry.kind() == LogEntry.Kind.CONFIGURATION)
        .findFirst()
        .map(entry -> Configuration.decode(entry.payload()))
        .or(() -> group.snapshot().map(SnapshotMeta::configuration));
  }

  private void restore() throws IOException {
    Directories.delete(scratch);
    new FileDisk().createDirectories(scratch);
    var backup = scratch.resolve("backup");
    try (var writer = new BackupWriter(backup)) {
      for (var group : OfflineExport.export(dataDir, node.name(), writer)) {
        if (group.lostUntil() > group.index()) {
          throw new IOException("the log of " + group.group() + " is damaged (docs/runbook.md)");
        }
      }
      writer.finish();
    }
    try {
      SnapshotRestore.restoreClosed(restored, node, List.of(backup), true);
    } catch (SnapshotRestore.RestoreException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Each step can be repeated. The marker moves last, and so shows whether all are done. */
  private void replaceLog() throws IOException {
    var disk = new FileDisk();
    if (Files.exists(restored.resolve(LOG))) {
      Directories.delete(dataDir.resolve(LOG));
      disk.rename(restored.resolve(LOG), dataDir.resolve(LOG));
    }
    disk.delete(dataDir.resolve(SalesClosure.WITNESS_FILE));
    disk.delete(dataDir.resolve(RestoreMarker.UNCHECKED_FILE));
    disk.rename(RestoreMarker.fileIn(restored), RestoreMarker.fileIn(dataDir));
  }
}
