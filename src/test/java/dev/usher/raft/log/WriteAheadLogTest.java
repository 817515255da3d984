package dev.usher.raft.log;

import static dev.usher.raft.log.LogFixture.FIRST_SEGMENT;
import static dev.usher.raft.log.LogFixture.SEATS;
import static dev.usher.raft.log.LogFixture.SYSTEM;
import static dev.usher.raft.log.LogFixture.conflict;
import static dev.usher.raft.log.LogFixture.entries;
import static dev.usher.raft.log.LogFixture.entry;
import static dev.usher.raft.log.LogFixture.open;
import static dev.usher.raft.log.LogFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.NodeId;
import dev.usher.raft.RecoveredState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

class WriteAheadLogTest {
  private final SimulatedDisk disk = new SimulatedDisk();

  @Test
  void whatWasSyncedIsThereAfterACrash() throws IOException {
    WriteAheadLog log = open(disk);
    log.append(SEATS, vote(3, "node-2"));
    log.append(SEATS, entries(entry(3, 1, 10), entry(3, 2, 0)));
    log.append(SYSTEM, entries(entry(1, 1, 5)));
    log.sync();

    WriteAheadLog after = crashed();

    assertThat(after.groups()).containsExactly(SEATS, SYSTEM);
    assertThat(after.takeRecovered(SEATS))
        .isEqualTo(
            new RecoveredState(
                new RecoveredState.HardState(3, Optional.of(new NodeId("node-2"))),
                List.of(entry(3, 1, 10), entry(3, 2, 0))));
    assertThat(after.takeRecovered(SYSTEM).entries()).containsExactly(entry(1, 1, 5));
  }

  @Test
  void aNewDirectoryHasNothing() throws IOException {
    assertThat(open(disk).takeRecovered(SEATS)).isEqualTo(RecoveredState.EMPTY);
  }

  @Test
  void manyAppendsOfManyGroupsCostOneForce() throws IOException {
    WriteAheadLog log = open(disk);
    int before = disk.forces();
    for (int i = 1; i <= 10; i++) {
      log.append(SEATS, entries(entry(1, i, 8)));
      log.append(SYSTEM, entries(entry(1, i, 8)));
    }

    log.sync();

    assertThat(disk.forces() - before).isEqualTo(1);
  }

  @Test
  void aSyncOfNothingForcesNothing() throws IOException {
    WriteAheadLog log = open(disk);
    int before = disk.forces();

    log.sync();

    assertThat(disk.forces()).isEqualTo(before);
  }

  @Test
  void aTruncationForgetsTheConflictAndWhatFollows() throws IOException {
    WriteAheadLog log = open(disk);
    log.append(SEATS, entries(entry(1, 1, 8), entry(1, 2, 8), entry(1, 3, 8)));
    log.append(SEATS, conflict(2, entry(2, 2, 4)));
    log.sync();

    assertThat(crashed().takeRecovered(SEATS).entries())
        .containsExactly(entry(1, 1, 8), entry(2, 2, 4));
  }

  @Test
  void recoveryGoesAcrossSegmentsAndTheLogGoesOn() throws IOException {
    WriteAheadLog log = open(disk);
    for (int i = 1; i <= 40; i++) {
      log.append(SEATS, entries(entry(1, i, 500)));
      log.sync();
    }

    WriteAheadLog after = crashed();
    assertThat(after.takeRecovered(SEATS).entries()).hasSize(40);
    after.append(SEATS, entries(entry(2, 41, 500)));
    after.sync();

    assertThat(disk.list(LogFixture.DIRECTORY)).hasSizeGreaterThan(5);
    assertThat(crashed().takeRecovered(SEATS).entries()).hasSize(41).endsWith(entry(2, 41, 500));
  }

  @Test
  void aBatchLargerThanASegmentIsSpreadOverSeveral() throws IOException {
    WriteAheadLog log = open(disk);
    for (int i = 1; i <= 30; i++) {
      log.append(SEATS, entries(entry(1, i, 1000)));
    }
    log.sync();

    assertThat(crashed().takeRecovered(SEATS).entries()).hasSize(30);
  }

  @Test
  void aGapIsRefusedBeforeAnythingIsWritten() throws IOException {
    WriteAheadLog log = open(disk);

    assertThatThrownBy(() -> log.append(SEATS, entries(entry(1, 2, 1))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("index 2 cannot follow index 0");
  }

  @Test
  void aPayloadLargerThanASegmentIsRefused() throws IOException {
    WriteAheadLog log = open(disk);

    assertThatThrownBy(() -> log.append(SEATS, entries(entry(1, 1, LogFixture.SEGMENT_BYTES))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("more than fit into a log segment");
  }

  @Test
  void theDirectoryKeepsItsIdentity() throws IOException {
    DataDirectoryId created = open(disk).directoryId();

    assertThat(crashed().directoryId()).isEqualTo(created);
    assertThat(open(new SimulatedDisk()).directoryId()).isNotEqualTo(created);
  }

  @Test
  void theDirectoryRemembersWhetherItWasAJoiners() throws IOException {
    var options = new WriteAheadLog.LogSettings(LogFixture.SEGMENT_BYTES, Runnable::run, true);
    DataDirectoryId created = WriteAheadLog.open(disk, LogFixture.DIRECTORY, options).directoryId();

    assertThat(DataDirectoryId.UNKNOWN.isCompatibleWith(created)).isFalse();
    assertThat(crashed().directoryId()).isEqualTo(created);
  }

  @Test
  void aNewerFormatIsRefusedWithASentence() throws IOException {
    open(disk).close();
    byte[] newer = disk.read(FIRST_SEGMENT).orElseThrow();
    disk.writeAtomically(FIRST_SEGMENT, LogFixture.withVersion(newer, 3));

    assertThatThrownBy(() -> open(disk))
        .isInstanceOf(UnsupportedFormatException.class)
        .hasMessage(
            FIRST_SEGMENT
                + " was written by a newer release: it has format version 3, but this program"
                + " supports only up to 2: start the version"
                + " that wrote the file, or a newer one");
  }

  /** Written by the release before version 2: entry 3 of a group was damaged and written again. */
  @Test
  void aLogOfFormatVersion1IsContinuedInVersion2() throws IOException {
    try (ZipInputStream files =
        new ZipInputStream(
            Objects.requireNonNull(getClass().getResourceAsStream("/raft/log-format-1.zip")))) {
      for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
        disk.writeAtomically(LogFixture.DIRECTORY.resolve(file.getName()), files.readAllBytes());
      }
    }

    WriteAheadLog log = open(disk);
    RecoveredState seats = log.takeRecovered(SEATS);
    log.append(SYSTEM, entries(entry(3, 3, 100)));
    log.sync();

    assertThat(seats.hardState().term()).isEqualTo(3);
    assertThat(seats.entries()).hasSize(3);
    assertThat(seats.damagedUntil()).hasValue(4);
    assertThat(seats.damagedTerm()).as("not known in version 1").isZero();
    WriteAheadLog again = crashed();
    assertThat(again.takeRecovered(SYSTEM).entries()).hasSize(3);
    assertThat(again.takeRecovered(SEATS).damagedUntil()).hasValue(4);
    for (Path segment : List.of(FIRST_SEGMENT, LogFixture.SECOND_SEGMENT)) {
      assertThat(ByteBuffer.wrap(disk.read(segment).orElseThrow()).getInt(8)).isEqualTo(2);
    }
  }

  private WriteAheadLog crashed() throws IOException {
    disk.crash(new Random(1));
    return open(disk);
  }
}
