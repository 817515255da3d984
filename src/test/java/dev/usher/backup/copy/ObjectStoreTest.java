package dev.usher.backup.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.environment.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both kinds of target. The bucket is that of a real S3 server. */
@Tag("slow")
class ObjectStoreTest {
  @TempDir private Path root;

  private static void storesListsAndDeletes(ObjectStore store, Path files) throws IOException {
    var largest = new byte[ObjectStore.MAX_OBJECT_BYTES];
    new Random(1).nextBytes(largest);
    var many = Files.createDirectories(files.resolve("a/log"));
    for (int i = 0; i < 1_005; i++) {
      Files.write(many.resolve("" + i), new byte[1]);
    }
    store.put("a/base/1", largest);
    store.put("a/head", new byte[1]);

    assertThat(store.get("a/base/1").orElseThrow()).isEqualTo(largest);
    assertThat(store.list("a/")).containsExactlyInAnyOrder("base", "head", "log");
    assertThat(store.list("a/log/")).as("more than a page").hasSize(1_005);
    assertThat(store.list("b/")).isEmpty();
    store.delete("a/head");
    store.delete("a/head");
    assertThat(store.get("a/head")).isEmpty();
  }

  private static void assertProbeFails(String target, String secret, String message) {
    assertThatThrownBy(new CopyStore(RecoverySheet.create(target, "", "usher", secret))::probe)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aDirectoryKeepsObjectsAndIsNeverCreated() throws IOException {
    storesListsAndDeletes(new DirectoryStore(root), root);
    assertProbeFails(root + "/unmounted", "", "mount its disk");
  }

  @Test
  void aBucketKeepsObjectsAndItsRefusalsAreNamed() throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(each -> Files.isExecutable(Path.of(each, "rclone"))),
        "rclone is not installed");
    var files = Files.createDirectories(root.resolve("tickets/usher"));
    var server =
        new ProcessBuilder(
                "rclone",
                "serve",
                "s3",
                "--addr=127.0.0.1:0",
                "--auth-key=usher,s/3+c",
                root.toString())
            .redirectErrorStream(true)
            .start();
    try {
      var url =
          server
              .inputReader()
              .lines()
              .flatMap(line -> Pattern.compile("http://[\\d.:]+").matcher(line).results())
              .findFirst()
              .orElseThrow()
              .group();
      var sheet = RecoverySheet.create(url + "/tickets/usher", "", "usher", "s/3+c");

      storesListsAndDeletes(new BucketStore(sheet, Environment.system()), files);
      new CopyStore(sheet.withTarget(url + "/tickets", "", "usher", "s/3+c")).probe();
      assertProbeFails(sheet.target(), "wrong", "check the access key");
      assertProbeFails(url + "/other", "s/3+c", "has no bucket other");
      server.destroyForcibly().waitFor();
      assertProbeFails(sheet.target(), "s/3+c", "cannot reach 127.0.0.1");
    } finally {
      server.destroyForcibly();
    }
  }
}
