package dev.usher.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.backup.OfflineExport.ExportedGroup;
import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState.HardState;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.log.Disk;
import dev.usher.raft.log.FileDisk;
import dev.usher.raft.log.SnapshotStore;
import dev.usher.raft.log.WriteAheadLog;
import dev.usher.raft.log.WriteAheadLog.LogSettings;
import dev.usher.replica.statemachine.SnapshotContent;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.state.SeatGroupState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopped node with snapshots of index 5 and 10, and a log up to index 15. */
class OfflineExportTest {
  private static final GroupId SEATS = new GroupId("seats-0");
  private static final FileDisk DISK = new FileDisk();

  @TempDir Path directory;
  private Path data;
  private Path log;
  private Path newestSnapshot;

  @BeforeEach
  void runANode() throws IOException {
    data = directory.resolve("node-1");
    log = data.resolve("log");
    var host = new StateMachineHost<>(new SeatGroupState());
    try (var wal = WriteAheadLog.open(DISK, log, new LogSettings(1 << 16, Runnable::run))) {
      append(wal, 1, entries(1, 5), Optional.empty());
      entries(1, 5).forEach(host::apply);
      append(wal, 2, entries(6, 10), Optional.of(snapshot(host)));
      entries(6, 10).forEach(host::apply);
      append(wal, 3, entries(11, 12), Optional.of(snapshot(host)));
      append(wal, 4, entries(13, 15), Optional.empty());
    }
    newestSnapshot =
        SnapshotStore.open(DISK, log).file(new SnapshotStore.SnapshotName(SEATS, 10, 1));
  }

  @Test
  void theWholeLogIsAppliedAndNothingIsChanged() throws IOException {
    Map<Path, Integer> before = files();

    ExportedGroup group = export();

    assertThat(group.index()).isEqualTo(15);
    assertThat(group.timeMs()).isEqualTo(1015);
    assertThat(group.committedIndex()).isEqualTo(12);
    assertThat(group.lostUntil()).isEqualTo(15);
    SavedSnapshot saved = SavedSnapshot.readAll(directory.resolve("backup")).getFirst();
    assertThat(saved.meta().lastIndex()).isEqualTo(15);
    assertThat(saved.meta().lastTerm()).isEqualTo(1);
    assertThat(saved.meta().configuration().history())
        .as("a restored cluster begins a new history")
        .isEqualTo(HistoryId.UNKNOWN);
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void theDataOfARunningNodeIsRefused() throws IOException {
    try (var running = WriteAheadLog.open(DISK, log, new LogSettings(1 << 16, Runnable::run))) {
      assertThat(running.groups()).containsExactly(SEATS);
      assertThatThrownBy(this::export).isInstanceOf(Disk.DirectoryInUseException.class);
    }
  }

  @Test
  void anOlderSnapshotIsUsedIfTheNewestIsDamaged() throws IOException {
    damage(newestSnapshot, 100);

    ExportedGroup group = export();

    assertThat(group.index()).isEqualTo(5);
    assertThat(group.lostUntil()).isEqualTo(15);
  }

  @Test
  void damagedEntriesAreReportedAsLost() throws IOException {
    // The last record of index 12, which a later batch follows.
    byte[] segment = Files.readAllBytes(log.resolve("segment-0000000001.log"));
    damage(log.resolve("segment-0000000001.log"), indexOf(segment, "entry 12"));

    ExportedGroup group = export();

    assertThat(group.index()).isEqualTo(11);
    assertThat(group.lostUntil()).isGreaterThanOrEqualTo(15);
  }

  @Test
  void aDirectoryWithoutALogIsNamed() {
    data = directory;
    assertThatThrownBy(this::export).hasMessageContaining("not the data directory of a node");
  }

  private ExportedGroup export() throws IOException {
    try (var writer = new BackupWriter(directory.resolve("backup"))) {
      List<ExportedGroup> groups = OfflineExport.export(data, writer);
      writer.finish();
      assertThat(groups).extracting(ExportedGroup::group).containsExactly(SEATS);
      return groups.getFirst();
    }
  }

  private static void append(
      WriteAheadLog log, long number, List<LogEntry> entries, Optional<SnapshotMeta> snapshot)
      throws IOException {
    log.append(
        SEATS,
        new Output.Persist(
            number,
            Optional.of(new HardState(1, Optional.empty())),
            OptionalLong.empty(),
            snapshot.map(Output.Compaction::new),
            entries,
            entries.getFirst().index() - 1));
    log.sync();
  }

  private static List<LogEntry> entries(long from, long to) {
    List<LogEntry> entries = new ArrayList<>();
    for (long index = from; index <= to; index++) {
      var text = Bytes.wrap(("entry " + index).getBytes(UTF_8));
      entries.add(new LogEntry(1, index, 1000 + index, LogEntry.Kind.NO_OP, text));
    }
    return entries;
  }

  private SnapshotMeta snapshot(StateMachineHost<?> host) throws IOException {
    var members =
        Configuration.of(new TreeSet<>(List.of(new NodeId("node-1"))))
            .withHistory(new HistoryId("old"));
    var meta = new SnapshotMeta(SEATS, host.appliedIndex(), 1, host.timeMs(), members, 0, 0);
    try (var writer = SnapshotStore.open(DISK, log).write(meta)) {
      for (var pieces = host.snapshot(); pieces.hasNext(); ) {
        writer.write(SnapshotContent.lengthPrefixed(pieces.next()));
      }
      return writer.finish();
    }
  }

  private static void damage(Path file, int offset) throws IOException {
    byte[] content = Files.readAllBytes(file);
    content[offset] ^= 1;
    Files.write(file, content);
  }

  private static int indexOf(byte[] content, String text) {
    return new String(content, ISO_8859_1).indexOf(text);
  }

  /** The content of all files of the node. */
  private Map<Path, Integer> files() throws IOException {
    Map<Path, Integer> files = new TreeMap<>();
    try (var all = Files.walk(data)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(file, Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return files;
  }
}
