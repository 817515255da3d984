package dev.usher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RecoveredState.HardState;
import dev.usher.raft.log.FileDisk;
import dev.usher.raft.log.HistoryIdFile;
import dev.usher.raft.log.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClonedDataTest {
  private static final NodeId SELF = new NodeId("node-1");
  private static final FileDisk DISK = new FileDisk();
  private static final int SEGMENT_BYTES = 1 << 16;

  @TempDir private Path data;
  @TempDir private Path hardware;

  /** Writes the log of a node that began alone, and now is one of these members. */
  private void writeLog(int members) throws IOException {
    var settings = new WriteAheadLog.LogSettings(SEGMENT_BYTES, Runnable::run);
    try (var log = WriteAheadLog.open(DISK, data.resolve("log"), settings)) {
      for (var group : List.of("seats-0", "system")) {
        log.append(
            new GroupId(group),
            new Output.Persist(
                1,
                Optional.of(new HardState(1, Optional.empty())),
                OptionalLong.empty(),
                Optional.empty(),
                List.of(entry(1, 1), entry(2, members))));
      }
      log.sync();
    }
    history().save(new HistoryId("original"));
  }

  private static LogEntry entry(long index, int members) {
    var nodes = IntStream.rangeClosed(1, members).mapToObj(n -> new NodeId("node-" + n)).toList();
    return new LogEntry(
        1,
        index,
        1_000,
        LogEntry.Kind.CONFIGURATION,
        Configuration.of(new TreeSet<>(nodes)).encode());
  }

  private HistoryIdFile history() throws IOException {
    return HistoryIdFile.open(DISK, data.resolve("log"));
  }

  private MachineNote startOn(String id) throws IOException {
    var file =
        switch (id) {
          case "missing" -> hardware.resolve("missing");
          case "unreadable" -> hardware;
          default -> Files.writeString(hardware.resolve("id"), id.replace("empty", "") + "\n");
        };
    var machine = new MachineNote(data, Optional.of(file));
    ClonedData.closeOrAdopt(
        new SnapshotRestore.NewCluster(
            "house", SELF, new TreeSet<>(Set.of(SELF)), 1, SEGMENT_BYTES, data),
        machine);
    return machine;
  }

  @ParameterizedTest
  @CsvSource({
    "1, a a A, false",
    "1, missing a, false",
    "1, a missing unreadable empty a, false",
    "3, a b, false",
    "1, a b, true",
    "1, a missing b, true",
    "1, a b b missing a, true"
  })
  void onlyASingleNodeUnderAnotherIdCloses(int members, String starts, boolean isClosed)
      throws IOException {
    writeLog(members);

    for (var id : starts.split(" ", -1)) {
      startOn(id);
    }

    assertThat(RestoreMarker.read(data).isPresent()).isEqualTo(isClosed);
    assertThat(history().id().isKnown()).as("keeps its history").isEqualTo(!isClosed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b", "missing"})
  void aCloneHasTheWholeLogAndStaysOpenOnceItIsOpened(String idAtOpening) throws IOException {
    writeLog(1);
    startOn("a");
    assertThat(startOn("b").namesAnotherMachine()).isTrue();
    assertThat(RestoreMarker.read(data).orElseThrow())
        .returns(Map.of("seats-0", 2L, "system", 2L), RestoreMarker::revisions)
        .returns("house", RestoreMarker::cluster);

    startOn(idAtOpening).recordOpening();
    Files.delete(RestoreMarker.fileIn(data));

    assertThat(SalesClosure.isSilent(data, startOn("b"))).isFalse();
    assertThat(SalesClosure.isSilent(data, startOn("a"))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"old", "deleted", "new"})
  void theNextStartFinishesAfterACrash(String logAtTheCrash) throws IOException {
    writeLog(1);
    startOn("a");
    startOn("b");
    var restored = Files.createDirectories(data.resolve("cloned/restored"));
    Files.move(RestoreMarker.fileIn(data), RestoreMarker.fileIn(restored));
    if (!logAtTheCrash.equals("new")) {
      Files.move(data.resolve("log"), restored.resolve("log"));
    }
    if (logAtTheCrash.equals("old")) {
      writeLog(1);
    }

    startOn("missing");

    assertThat(data.toFile().list()).containsExactlyInAnyOrder("closed.json", "log", "machine");
    assertThat(WriteAheadLog.read(DISK, data.resolve("log")).values())
        .map(group -> group.snapshot().orElseThrow().lastIndex())
        .containsExactly(2L, 2L);
  }
}
