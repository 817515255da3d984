package dev.usher.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.cluster.v1.ExportSnapshotResponse;
import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.log.UnsupportedFormatException;
import dev.usher.replica.statemachine.StateExport;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupWriterTest {
  private static final long TIME_MS = 1_767_225_600_123L;

  @TempDir Path directory;
  private Path backup;

  @BeforeEach
  void name() {
    backup = directory.resolve("monday.usnap");
  }

  @Test
  void aBackupHasTheSnapshotsThatWereWritten() throws IOException {
    save(parts("seats-0", 400_000), parts("system", 10));

    List<SavedSnapshot> found = SavedSnapshot.readAll(backup);

    assertThat(found)
        .extracting(SavedSnapshot::group)
        .containsExactly(new GroupId("seats-0"), new GroupId("system"));
    assertThat(found.getFirst().header().getCluster()).isEqualTo("old");
    assertThat(found.getFirst().meta().lastIndex()).isEqualTo(10);
    assertThat(found.getFirst().meta().lastTimeMs()).isEqualTo(TIME_MS);
    try (var reader = found.getFirst().open()) {
      // The piece follows its length.
      assertThat(reader.readAllBytes()).hasSize(400_004).startsWith(0, 6, 0x1a, 0x80);
    }
  }

  @Test
  void onlyTheOwnerCanReadABackup() throws IOException {
    save(parts("system", 10));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
        .isEqualTo("rwx------");
  }

  @Test
  void anExistingBackupIsNotReplaced() throws IOException {
    save(parts("system", 10));
    assertThatThrownBy(() -> new BackupWriter(backup))
        .isInstanceOf(FileAlreadyExistsException.class);
  }

  @Test
  void anUnfinishedBackupIsDeleted() throws IOException {
    try (var writer = new BackupWriter(backup)) {
      write(writer, parts("system", 10).subList(0, 2));
      assertThatThrownBy(writer::finish).hasMessageContaining("has no end");
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aHeaderRestartsAnIncompleteSnapshot() throws IOException {
    try (var writer = new BackupWriter(backup)) {
      write(writer, parts("seats-0", 1000));
      write(writer, parts("system", 400_000).subList(0, 2));
      write(writer, parts("system", 20));
      writer.finish();
    }
    assertThat(SavedSnapshot.readAll(backup))
        .extracting(group -> group.meta().bytes())
        .containsExactly(1004L, 24L);
  }

  @Test
  void aMissingChunkIsNoticed() throws IOException {
    var parts = parts("system", 600_000);
    parts.remove(2);
    try (var writer = new BackupWriter(backup)) {
      assertThatThrownBy(() -> write(writer, parts)).hasMessageContaining("wrong length");
    }
  }

  @Test
  void damageIsFoundInEverySnapshot() throws IOException {
    save(parts("seats-0", 3000), parts("system", 100));
    for (SavedSnapshot saved : SavedSnapshot.readAll(backup)) {
      Path file = backup.resolve("snapshot-%s-%019d-%019d.snap".formatted(saved.group(), 10, 2));
      byte[] whole = Files.readAllBytes(file);
      byte[] damaged = whole.clone();
      damaged[whole.length / 2] ^= 0x10;
      Files.write(file, damaged);
      assertThatThrownBy(() -> SavedSnapshot.readAll(backup))
          .isInstanceOf(IOException.class)
          .hasMessageContaining(file.toString());
      Files.write(file, whole);
    }
  }

  @Test
  void aBackupOfANewerVersionIsRefused() throws IOException {
    save(parts("system", 100));
    Path manifest = backup.resolve(SavedSnapshot.MANIFEST);
    Files.writeString(
        manifest, Files.readString(manifest).replace("\"formatVersion\":1", "\"formatVersion\":2"));
    assertThatThrownBy(() -> SavedSnapshot.readAll(backup))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessageContaining("format version 2");
  }

  @SafeVarargs
  private void save(List<ExportSnapshotResponse>... snapshots) throws IOException {
    try (var writer = new BackupWriter(backup)) {
      for (var parts : snapshots) {
        write(writer, parts);
      }
      writer.finish();
    }
  }

  private static void write(BackupWriter writer, List<ExportSnapshotResponse> parts)
      throws IOException {
    for (var part : parts) {
      writer.write(part);
    }
  }

  /** A snapshot with one piece of the given size. */
  private static List<ExportSnapshotResponse> parts(String group, int bytes) {
    var piece = new byte[bytes];
    new SplittableRandom(bytes).nextBytes(piece);
    var point =
        new RaftStatus.AppliedPosition(
            10, 2, Configuration.of(new TreeSet<>(List.of(new NodeId("node-1")))));
    var state =
        new StateExport(new GroupId(group), point, TIME_MS, List.of(Bytes.wrap(piece)).iterator());
    var parts = new ArrayList<ExportSnapshotResponse>();
    new SnapshotExportIterator("old", state).forEachRemaining(parts::add);
    return parts;
  }
}
