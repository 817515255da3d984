package dev.usher.raft.log;

import static dev.usher.raft.log.LogFixture.DIRECTORY;
import static dev.usher.raft.log.LogFixture.FIRST_SEGMENT;
import static dev.usher.raft.log.LogFixture.SEATS;
import static dev.usher.raft.log.LogFixture.SECOND_SEGMENT;
import static dev.usher.raft.log.LogFixture.compaction;
import static dev.usher.raft.log.LogFixture.conflict;
import static dev.usher.raft.log.LogFixture.entries;
import static dev.usher.raft.log.LogFixture.entry;
import static dev.usher.raft.log.LogFixture.open;
import static dev.usher.raft.log.LogFixture.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.LogEntry;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState;
import java.io.IOException;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A repaired log can be damaged again, before the part that was damaged first. */
class RepeatedDamageTest {
  // An entry as in LogDamageTest, and a truncation: 8 + 4 + 1 + 8 + 8, padded.
  private static final int RECORD_BYTES = 152;
  private static final int BATCH_BYTES = RECORD_BYTES + 48;
  private static final int TRUNCATION_BYTES = 32;
  private static final int SECOND = Segment.HEADER_BYTES + BATCH_BYTES;
  private static final int THIRD = SECOND + BATCH_BYTES;

  private final SimulatedDisk disk = new SimulatedDisk();

  @Test
  void newDamageBeforeTheMarkOfAnOlderOneIsDamageAgain() throws IOException {
    RecoveredState found = recoverAfterRepeatedDamage();

    assertThat(found.entries()).containsExactly(entry(1, 1, 100));
    assertThat(found.damagedUntil()).hasValue(4);
  }

  @Test
  void whatComesBackASecondTimeHealsASecondTime() throws IOException {
    recoverAfterRepeatedDamage();
    disk.crash(new Random(1));
    repair(4, entry(1, 2, 100), entry(1, 3, 100), entry(1, 4, 100));

    RecoveredState found = open(disk).takeRecovered(SEATS);

    assertThat(found.entries()).hasSize(4);
    assertThat(found.damagedUntil()).isEmpty();
  }

  @Test
  void newDamageThatHidesAConflictBeforeAnOlderMarkIsDamageAgain() throws IOException {
    writeEach(entry(1, 1, 100), entry(1, 2, 100));
    write(conflict(2, entry(2, 2, 100)));
    writeEach(entry(2, 3, 100), entry(2, 4, 100));
    disk.corrupt(FIRST_SEGMENT, THIRD + TRUNCATION_BYTES + BATCH_BYTES + 50);
    repair(4, entry(2, 3, 100), entry(2, 4, 100));
    // Without the truncation, the old entry 2 seems to be valid.
    disk.corrupt(FIRST_SEGMENT, THIRD + 20);
    disk.corrupt(FIRST_SEGMENT, THIRD + TRUNCATION_BYTES + 50);

    RecoveredState found = open(disk).takeRecovered(SEATS);

    assertThat(found.damagedUntil()).hasValue(4);
  }

  @Test
  void repairedEntriesAfterALostMarkAreDamageAndNoContradiction() {
    var end = new LogRecord.LogEnd(3, 1);
    var recovery = new GroupRecovery(false, false);
    for (var entry : entriesTo(1, 3)) {
      recovery.add(new LogRecord.Appended(SEATS, entry));
    }
    // The hole had the mark that cut the log after entry 1.
    recovery.hole();
    recovery.add(new LogRecord.Reached(SEATS, end, 0));
    recovery.add(new LogRecord.Appended(SEATS, entry(1, 2, 100)));
    recovery.add(new LogRecord.Reached(SEATS, end, 0));

    assertThat(recovery.recovered().entries()).containsExactly(entry(1, 1, 100));
    assertThat(recovery.recovered().damagedUntil()).hasValue(3);
  }

  /** A harmless hole comes first once older segments are deleted (seed 819031200). */
  @Test
  void aHoleAtTheBeginningIsNoDamageIfTheLogLaterEndsWithItsSnapshot() {
    var recovery = new GroupRecovery(true, true);
    recovery.add(new LogRecord.Compacted(snapshot(SEATS, 5, 1)));
    recovery.add(new LogRecord.Reached(SEATS, new LogRecord.LogEnd(6, 1), 5));
    assertThat(recovery.recovered().damagedUntil()).hasValue(6);

    recovery.add(new LogRecord.Compacted(snapshot(SEATS, 6, 1)));
    recovery.add(new LogRecord.Reached(SEATS, new LogRecord.LogEnd(6, 1), 6));
    recovery.add(new LogRecord.Appended(SEATS, entry(1, 7, 100)));

    assertThat(recovery.recovered().damagedUntil()).isEmpty();
    assertThat(recovery.recovered().entries()).containsExactly(entry(1, 7, 100));
  }

  /** The records that show that the log is intact may be in a segment that is deleted. */
  @Test
  void damageThatWasHealedAtTheBeginningOfWhatIsLeftIsNoDamage() throws IOException {
    int inFirst = (LogFixture.SEGMENT_BYTES - Segment.HEADER_BYTES) / BATCH_BYTES;
    int last = inFirst + 3;
    writeEach(entriesTo(1, last));
    disk.corrupt(SECOND_SEGMENT, Segment.HEADER_BYTES + 50);
    repair(last, entriesTo(inFirst + 1, last));
    write(compaction(snapshot(SEATS, last - 1, 1)));
    assertThat(disk.list(DIRECTORY)).doesNotContain("segment-0000000001.log");

    RecoveredState found = open(disk).takeRecovered(SEATS);

    assertThat(found.damagedUntil()).isEmpty();
    assertThat(found.snapshot()).contains(snapshot(SEATS, last - 1, 1));
    assertThat(found.entries()).containsExactly(entry(1, last, 100));
  }

  /** Damages entry 3, repairs it, and damages entry 2. */
  private RecoveredState recoverAfterRepeatedDamage() throws IOException {
    writeEach(entry(1, 1, 100), entry(1, 2, 100), entry(1, 3, 100), entry(1, 4, 100));
    disk.corrupt(FIRST_SEGMENT, THIRD + 50);
    repair(4, entry(1, 3, 100), entry(1, 4, 100));
    disk.corrupt(FIRST_SEGMENT, SECOND + 50);
    return open(disk).takeRecovered(SEATS);
  }

  private static LogEntry[] entriesTo(int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(index -> entry(1, index, 100))
        .toArray(LogEntry[]::new);
  }

  /** Starts with the damage, restores the lost entries, and stops. */
  private void repair(long until, LogEntry... lost) throws IOException {
    try (WriteAheadLog log = open(disk)) {
      assertThat(log.takeRecovered(SEATS).damagedUntil()).hasValue(until);
      log.append(SEATS, entries(lost));
      log.repaired(SEATS);
      log.sync();
    }
  }

  /** Writes each entry in a batch of its own. */
  private void writeEach(LogEntry... written) throws IOException {
    for (LogEntry entry : written) {
      write(entries(entry));
    }
  }

  private void write(Output.Persist persist) throws IOException {
    try (WriteAheadLog log = open(disk)) {
      log.append(SEATS, persist);
      log.sync();
    }
  }
}
