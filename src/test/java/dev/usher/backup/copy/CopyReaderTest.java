package dev.usher.backup.copy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.TestRandom;
import dev.usher.backup.SavedSnapshot;
import dev.usher.backup.proto.CopyBatch;
import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.replica.Proposal;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.seats.state.TestCatalog;
import dev.usher.seats.storage.ScratchFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Targets that several nodes have written. Entry n of the log has term n, is made at second n, and
 * adds a venue. The generation {@code a2-5} is by node a, has a base at entry 2 and goes on to
 * entry 5; {@code a2~5} has no base. A node with a capital letter belongs to another cluster. In
 * {@code a2-5:fork3}, entry 3 and those after it are from another past, made later.
 */
class CopyReaderTest {
  private static final String OWN = new UUID(0, 1).toString();
  private static final String OTHER = new UUID(0, 2).toString();
  private static final GroupId GROUP = new GroupId("seats-0");

  @TempDir private Path scratch;

  private final MemoryBucket bucket = new MemoryBucket();
  private final CopyStore store = bucket.store();

  private static long timeMs(int entry) {
    return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(entry).toEpochMilli();
  }

  private void write(String generations) throws IOException {
    for (var each : generations.split(" ", -1)) {
      writeGeneration(each);
    }
  }

  private void writeGeneration(String text) throws IOException {
    int first = text.charAt(1) - '0';
    var node = text.substring(0, 1);
    var generation =
        new Generation(
            node.equals(node.toLowerCase(Locale.ROOT)) ? OWN : OTHER,
            node,
            "2026010%dT00000%dZ-00000000".formatted(text.endsWith(":clock") ? 2 : 1, first));
    var host = new StateMachineHost<>(new SeatGroupState(ScratchFile.Factory.in(scratch)));
    var queue = new EntryQueue(() -> 0);
    queue.follow(GROUP, host);
    for (int n = 1; n <= text.charAt(3) - '0'; n++) {
      boolean isForked = text.contains(":fork") && n >= text.charAt(text.length() - 1) - '0';
      var venue =
          Bytes.wrap(TestCatalog.venue((isForked ? "other-" : "venue-") + n).build().toByteArray());
      host.apply(
          new LogEntry(
              n,
              n,
              timeMs(n) + (isForked ? 500 : 0),
              LogEntry.Kind.COMMAND,
              EnvelopeCodec.encode(Proposal.idempotent(venue))));
      if (n == first) {
        queue.begin(generation);
        var base = new BaseWriter(store, generation, "house", ZoneOffset.UTC);
        base.add(queue.export(GROUP, new NodeId("node-1")).orElseThrow());
        base.addFiles(Files.writeString(scratch.resolve("node.conf"), text));
        if (text.charAt(2) == '-') {
          base.finish(1);
        }
      }
      if (n >= first) {
        var batch = queue.peek().orElseThrow();
        queue.remove(batch);
        var object = CopyBatch.newBuilder().setTimeMillis(timeMs(n)).addAllEntries(batch.entries());
        if (n == first && text.endsWith(":digest")) {
          object.getEntriesBuilder(0).setDigest(ByteString.copyFromUtf8("another"));
        }
        store.put(generation.log(n - first + 1), object.build().toByteArray());
      }
    }
    if (text.endsWith(":base")) {
      bucket.delete(generation.base(1));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # generations      | until | base | last entry | damage
          a2-3 b1-5          | 9 | a2-3 | 5 | 0
          a2-5 b1-3          | 9 | a2-5 | 5 | 0
          a3-4 b2-5 c1-7     | 9 | a3-4 | 7 | 0
          a1-3 a3~4 a4~6     | 9 | a1-3 | 6 | 0
          a2-3 b1-2 b2~5     | 9 | a2-3 | 5 | 0
          a1-2 a4-6          | 9 | a4-6 | 6 | 0
          a1-2 a4~6          | 9 | a1-2 | 2 | 1
          a1-2 a3~6          | 9 | a1-2 | 2 | 1
          a2-3 a5~6 b1-6     | 9 | a2-3 | 6 | 1
          a1-3 a3-5:base     | 9 | a1-3 | 5 | 1
          a1-3 a3~5:digest   | 9 | a1-3 | 3 | 1
          a1-3:clock b4-5    | 9 | b4-5 | 5 | 0
          a1-3 A2-6          | 9 | a1-3 | 3 | 0
          a1-3 b2~6          | 9 | a1-3 | 6 | 0
          a4-5 b3-8:fork2    | 9 | a4-5 | 5 | 1
          a1-3 a3~8:fork2    | 9 | a1-3 | 3 | 1
          a3-4 b2-8:fork4 c1-6 | 9 | a3-4 | 6 | 1
          a1-3 a3-5          | 2 | a1-3 | 2 | 0
          a1-3 a3-5          | 3 | a3-5 | 3 | 0
          a1-3 a3~5          | 4 | a1-3 | 4 | 0
          a1-2 a4~6          | 3 | a1-2 | 2 | 0
          a2-3 b1-5          | 4 | a2-3 | 4 | 0
          a2-3 b1-5:clock    | 4 | a2-3 | 4 | 0
          """)
  @Tag("slow")
  void aRestoreBeginsAtTheBestBaseAndGoesAsFarAsAnyNodeHasCopied(
      String generations, int until, String base, int last, int damage) throws IOException {
    write(generations);
    var backup = scratch.resolve("backup");

    var fetched = bucket.reader(scratch).fetch(OWN, timeMs(until), backup);

    var saved = SavedSnapshot.readAll(backup).getFirst();
    assertThat(
            List.of(
                saved.meta().lastIndex(),
                saved.meta().lastTerm(),
                saved.countContents().get("venues")))
        .containsOnly((long) last);
    assertThat(List.of(saved.meta().lastTimeMs(), fetched.time().toEpochMilli()))
        .containsOnly(timeMs(last));
    assertThat(saved.header().getCluster()).isEqualTo("house");
    assertThat(fetched.files().values()).map(ByteString::toStringUtf8).containsExactly(base);
    assertThat(fetched.damage()).hasSize(damage);
  }

  @ParameterizedTest
  @CsvSource({"a1-7 A1-2 A2~4, 4", "a1-7 A1-5 B2-3, 5", "a1-7 A1-3 B2-6, 6"})
  void theLastEntryOfAnotherClusterIsThatOfAnyOfItsNodes(String generations, int last)
      throws IOException {
    write(generations);

    assertThat(LogPosition.EMPTY.countLacking(store.lastEntries(List.of(OTHER), 1, Instant.MAX)))
        .isEqualTo(last);
  }

  @ParameterizedTest
  @CsvSource({
    "a1-3, false, false",
    "A1-3 a3-4, false, false",
    "A1-3, false, true",
    "A1-3, true, false"
  })
  void theSetUpKnowsItsOwnCopyAtAnyAddress(
      String generations, boolean isRestored, boolean isForeign) throws IOException {
    write(generations);

    assertThat(store.isForeign(OWN, isRestored, Instant.MAX)).isEqualTo(isForeign);
    assertThat(store.isForeign("", false, Instant.MAX)).as("without data").isTrue();
    assertThat(
            new CopyStore(bucket, "08".repeat(32), TestRandom.of("copy"))
                .isForeign(OWN, isRestored, Instant.MAX))
        .as("with another key")
        .isTrue();
  }

  @Test
  void anOpenedClusterIsTheLatestAndLeadsBackToTheOneThatItReplaced() throws IOException {
    write("A1-8 a4-5");
    assertThat(store.latestHistories()).containsExactly(OTHER, OWN);

    store.putSuccession(OWN, store.otherHistories(OWN));

    assertThat(store.latestHistories()).containsExactly(OWN);
    var reader = bucket.reader(scratch);
    assertThat(reader.fetch(OWN, Long.MAX_VALUE, scratch.resolve("new")).time())
        .isEqualTo(Instant.ofEpochMilli(timeMs(5)));
    var earlier = reader.fetch(OWN, timeMs(3), scratch.resolve("old"));
    assertThat(earlier.files().values()).map(ByteString::toStringUtf8).containsExactly("A1-8");
    assertThat(earlier.damage()).isEmpty();
  }

  @Test
  void aClusterThatIsLostBeforeItsFirstBaseGivesTheOneBeforeAndSaysSo() throws IOException {
    write("A1-3");
    store.putSuccession(OWN, List.of(OTHER));

    assertThat(store.latestHistories()).containsExactly(OWN);
    assertThat(bucket.reader(scratch).fetch(OWN, Long.MAX_VALUE, scratch.resolve("old")).damage())
        .singleElement()
        .asString()
        .contains("the one before it");
  }

  @ParameterizedTest
  @CsvSource({
    // days with a generation, prune before this day, first day that is left
    "12, 99, 3",
    "8, 99, 2",
    "7, 99, 1",
    "12, 2, 2",
    "12, 1, 1"
  })
  void pruningTakesTwoOldDaysOfEveryNodeAndHistoryAndLeavesSeven(
      int days, int before, int firstLeft) throws IOException {
    var first = Instant.ofEpochMilli(timeMs(0));
    for (int day = 1; day <= days; day++) {
      for (var folder : List.of(OWN + "/a", OWN + "/b", OTHER + "/a")) {
        for (var object : List.of("head", "base/1", "log/1", "log/2")) {
          store.put(
              "%s/202601%02dT000000Z-00000000/%s".formatted(folder, day, object), new byte[0]);
        }
      }
    }

    store.prune(first.plus(Duration.ofDays(before - 1)), new Generation(OWN, "a", "current"));

    assertThat(store.generations().getFirst().began())
        .isEqualTo(first.plus(Duration.ofDays(firstLeft - 1)));
    assertThat(bucket.objects()).hasSize(12 * (days - firstLeft + 1));
  }

  @Test
  void aSheetWhoseCopyHasMovedIsRefusedUnlessItsHistoryIsNamed() throws IOException {
    write("a5-5");
    var successor = bucket.copy();
    bucket.objects().clear();
    write("a2-3");
    store.noteMove("/new", successor.store());
    var directory = Files.createDirectory(scratch.resolve("old"));
    for (var object : bucket.objects().entrySet()) {
      new DirectoryStore(directory).put(object.getKey(), object.getValue());
    }
    var text = new RecoverySheet(directory.toString(), "", "", "", MemoryBucket.KEY).text();
    var sheet = "--sheet=" + Files.writeString(scratch.resolve("sheet.txt"), text);
    var backup = scratch.resolve("fetched");
    var cli = new TestCli(scratch);

    var refused = cli.run("", "backup", "fetch", backup.toString(), sheet);

    assertThat(refused.code()).isEqualTo(ExitCode.FAILED);
    assertThat(refused.err()).contains("has moved to /new", "--history " + OWN);
    assertThat(backup).doesNotExist();

    var taken = cli.run("", "backup", "fetch", backup.toString(), sheet, "--history=" + OWN);

    assertThat(taken.code()).as(taken.err()).isZero();
    assertThat(taken.err()).contains("has moved to /new");
  }
}
