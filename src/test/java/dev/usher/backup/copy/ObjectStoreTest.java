package dev.usher.backup.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.TestRandom;
import dev.usher.backup.proto.CopyBatch;
import dev.usher.backup.proto.CopyEntry;
import dev.usher.environment.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both kinds of target. The buckets are those of real S3 servers. */
@Tag("slow")
class ObjectStoreTest {
  private static final String OLD = new UUID(0, 1).toString();
  private static final String OWN = new UUID(0, 2).toString();
  private static final int MORE_THAN_A_PAGE = 1_005;

  @TempDir private Path root;

  /**
   * @param filler writes the many objects, which is faster where it can bypass the server
   */
  private static void storesListsAndDeletes(ObjectStore store, ObjectStore filler)
      throws IOException {
    var largest = new byte[ObjectStore.MAX_OBJECT_BYTES];
    new Random(1).nextBytes(largest);
    for (int i = 0; i < MORE_THAN_A_PAGE; i++) {
      filler.put("a/log/" + i, new byte[1]);
    }
    store.put("a/base/1", largest);
    store.put("a/head", new byte[1]);
    store.put("a/head", new byte[1]);

    assertThat(store.get("a/base/1").orElseThrow()).isEqualTo(largest);
    assertThat(store.list("a/")).containsExactlyInAnyOrder("base", "head", "log");
    assertThat(store.list("a/log/")).hasSize(MORE_THAN_A_PAGE);
    assertThat(store.list("b/")).isEmpty();
    store.delete("a/head");
    store.delete("a/head");
    assertThat(store.get("a/head")).isEmpty();
    assertThat(store.list("a/")).doesNotContain("head");
  }

  private static List<String> objectsOf(Generation generation) {
    return List.of(generation.log(1), generation.base(1), generation.head());
  }

  /** Two days of a replaced history are followed by eleven of the present one. */
  private static void prunesAndTakesNoEmptyFolderForACopy(ObjectStore objects) throws IOException {
    var store = new CopyStore(objects, MemoryBucket.KEY, TestRandom.of("copy"));
    var days = new ArrayList<Generation>();
    for (int day = 1; day <= 13; day++) {
      days.add(
          new Generation(day <= 2 ? OLD : OWN, "a", "202601%02dT000000Z-00000000".formatted(day)));
      var entry = CopyEntry.newBuilder().setGroup("system").setIndex(day);
      for (var name : objectsOf(days.getLast())) {
        store.put(name, CopyBatch.newBuilder().addEntries(entry).build().toByteArray());
      }
    }

    for (int left : List.of(11, 9, 7, 7)) {
      store.prune(Instant.MAX, days.getLast());
      assertThat(store.generations()).isEqualTo(days.subList(13 - left, 13));
    }
    assertThat(store.latestHistories()).containsExactly(OWN);

    delete(objects, days.subList(10, 13));
    assertThat(store.lastEntries(List.of(OWN), 1, Instant.MAX))
        .as("the target is set back")
        .map(CopyEntry::getIndex)
        .containsExactly(10L, 9L);

    delete(objects, days.subList(6, 10));
    assertThat(store.histories()).isEmpty();
    assertThat(store.isForeign("", false, Instant.MAX)).isFalse();
  }

  private static void delete(ObjectStore objects, List<Generation> generations) throws IOException {
    for (var generation : generations) {
      for (var name : objectsOf(generation)) {
        objects.delete(name);
      }
    }
  }

  private static void passesTheProbeAndNamesItsRefusals(S3Server server) throws IOException {
    var bucket = server.url() + "/tickets";
    assertThat(new CopyStore(sheet(bucket, S3Server.SECRET)).probe()).isEmpty();
    assertProbeFails(bucket, "wrong", "check the access key");
    assertProbeFails(server.url() + "/other", S3Server.SECRET, "has no bucket other");
    server.stop();
    assertProbeFails(bucket, S3Server.SECRET, "cannot reach 127.0.0.1");
  }

  private static RecoverySheet sheet(String target, String secret) {
    return RecoverySheet.create(target, "", S3Server.KEY_ID, secret);
  }

  private static void assertProbeFails(String target, String secret, String message) {
    assertThatThrownBy(new CopyStore(sheet(target, secret))::probe)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aDirectoryKeepsACopyAndIsNeverCreated() throws IOException {
    var directory = new DirectoryStore(root);
    Files.createDirectories(root.resolve(OWN + "/a/20250101T000000Z-00000000/log/stray/folder"));

    storesListsAndDeletes(directory, directory);
    prunesAndTakesNoEmptyFolderForACopy(directory);
    assertProbeFails(root + "/unmounted", "", "mount its disk");
  }

  @Test
  void aPlainBucketKeepsACopy() throws IOException {
    try (var server = S3Server.rclone(root)) {
      var bucket = new BucketStore(server.sheet(), Environment.system());
      var files = new DirectoryStore(Files.createDirectory(root.resolve("tickets/usher")));

      storesListsAndDeletes(bucket, files);
      prunesAndTakesNoEmptyFolderForACopy(bucket);
      passesTheProbeAndNamesItsRefusals(server);
    }
  }

  @Test
  void aBucketWithVersionsAndALockKeepsACopy() throws Exception {
    try (var server = S3Server.lockedMinio(root)) {
      var bucket = new BucketStore(server.sheet(), Environment.system());

      storesListsAndDeletes(bucket, bucket);
      prunesAndTakesNoEmptyFolderForACopy(bucket);
      assertThat(bucket.list("")).as("the emptied folders").contains(OLD, OWN);
      passesTheProbeAndNamesItsRefusals(server);
    }
  }
}
