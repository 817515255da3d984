package dev.usher.auth.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.audit.AuditLog.AuditRecord;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
  private static final Instant TIME = Instant.parse("2026-12-23T12:00:00.123Z");

  @TempDir Path directory;

  private AuditLog open(long maxBytes) throws IOException {
    return AuditLog.open(
        directory, new AuditLog.Limits(maxBytes, Duration.ZERO), InstantSource.system());
  }

  private static void append(AuditLog log, String subject) {
    assertThat(log.reserve()).isTrue();
    log.append(new AuditRecord(TIME, "users/op", "AuthService/UpdateUser", subject, "::1", "OK"))
        .toCompletableFuture()
        .join();
  }

  private AuditLogVerification check() throws IOException {
    return AuditLogVerification.of(directory);
  }

  private Path file(int number) {
    return directory.resolve("%08d.jsonl".formatted(number));
  }

  @Test
  void recordsAreDeletedAtTheirMaximumAgeAndTheRestStaysAChain() throws IOException {
    var now = new AtomicReference<>(TIME);
    var limits = new AuditLog.Limits(1 << 20, Duration.ofDays(30));
    try (var log = AuditLog.open(directory, limits, now::get)) {
      int number = 0;
      for (int day : new int[] {0, 20, 40}) {
        now.set(TIME.plus(Duration.ofDays(day)));
        append(log, "users/day-" + day);
        Files.setLastModifiedTime(file(++number), FileTime.from(now.get()));
      }
    }
    assertThat(file(1)).doesNotExist();
    assertThat(file(2)).content().contains("users/day-20");
    assertThat(check().problem()).isEmpty();
    assertThat(check().records()).isEqualTo(2);

    now.set(TIME.plus(Duration.ofDays(71)));
    try (var log = AuditLog.open(directory, limits, now::get)) {
      append(log, "users/day-71");
    }

    assertThat(check().records()).isOne();
  }

  @Test
  void aRecordSaysWhoDidWhatFromWhereWithWhichOutcome() throws IOException {
    try (var log = open(1 << 20)) {
      append(log, "users/ann");

      assertThat(Files.readString(file(1)))
          .isEqualTo(
              "{\"time\":\"2026-12-23T12:00:00.123Z\",\"actor\":\"users/op\","
                  + "\"action\":\"AuthService/UpdateUser\",\"subject\":\"users/ann\","
                  + "\"clientAddress\":\"::1\",\"outcome\":\"OK\",\"previousSha256\":\"\"}\n");
    }
  }

  @Test
  void theChainGoesOnAfterARestart() throws IOException {
    for (int start = 0; start < 3; start++) {
      try (var log = open(1 << 20)) {
        append(log, "before");
        append(log, "a ü and a \n");
      }
    }

    assertThat(check().records()).isEqualTo(6);
    assertThat(check().problem()).isEmpty();
    assertThat(check().firstTime()).isEqualTo(TIME.toString());
  }

  @Test
  void aChangedRecordIsFound() throws IOException {
    try (var log = open(1 << 20)) {
      append(log, "users/1");
      append(log, "users/2");
      append(log, "users/3");
    }
    Files.writeString(file(1), Files.readString(file(1)).replace("users/2", "users/x"));

    assertThat(check().problem()).hasValueSatisfying(p -> assertThat(p).contains("line 3"));
  }

  @Test
  void aRemovedRecordIsFound() throws IOException {
    try (var log = open(1 << 20)) {
      append(log, "users/1");
      append(log, "users/2");
      append(log, "users/3");
    }
    var lines = new ArrayList<>(Files.readAllLines(file(1)));
    lines.remove(1);
    Files.write(file(1), lines);

    assertThat(check().problem()).hasValueSatisfying(p -> assertThat(p).contains("line 2"));
  }

  @Test
  void aLineThatACrashHasCutOffIsReplaced() throws IOException {
    try (var log = open(1 << 20)) {
      append(log, "users/1");
    }
    Files.writeString(file(1), "{\"time\":\"2026", StandardOpenOption.APPEND);
    try (var log = open(1 << 20)) {
      append(log, "users/2");
    }

    assertThat(check().records()).isEqualTo(2);
    assertThat(check().problem()).isEmpty();
  }

  @Test
  void theOldestFilesMakeRoomForNewOnes() throws IOException {
    int maxBytes = 16 << 10;
    try (var log = open(maxBytes)) {
      for (int i = 0; i < 200; i++) {
        append(log, "users/" + i);
      }
    }
    List<Path> files;
    try (var listed = Files.list(directory)) {
      files = listed.toList();
    }

    assertThat(files).hasSizeGreaterThan(10).doesNotContain(file(1));
    // One record may exceed the limit.
    assertThat(bytes(files)).isBetween(maxBytes * 3L / 4, maxBytes + 300L);
    assertThat(check().problem()).isEmpty();
  }

  @Test
  void aLowerLimitFreesSpaceWithTheNextRecord() throws IOException {
    try (var log = open(64 << 10)) {
      for (int i = 0; i < 300; i++) {
        append(log, "users/" + i);
      }
    }
    int maxBytes = 16 << 10;
    try (var log = open(maxBytes)) {
      append(log, "users/next");
    }

    try (var files = Files.list(directory)) {
      assertThat(bytes(files.toList())).isLessThanOrEqualTo(maxBytes);
    }
    assertThat(check().problem()).isEmpty();
  }

  private static long bytes(List<Path> files) throws IOException {
    long bytes = 0;
    for (var file : files) {
      bytes += Files.size(file);
    }
    return bytes;
  }

  /** Until there is a place again, the actions themselves are refused. */
  @Test
  void aRecordHasAPlaceBeforeTheActionBegins() throws IOException {
    try (var log = open(1 << 20)) {
      for (int i = 0; i < AuditLog.MAX_PENDING; i++) {
        assertThat(log.reserve()).isTrue();
      }
      assertThat(log.reserve()).isFalse();
    }
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
  void whileTheDiskIsFullActionsAreRefused() throws IOException {
    try (var log = open(AuditLog.MAX_FILES << 8)) {
      // Fails every write as a full disk does.
      Files.createSymbolicLink(file(2), Path.of("/dev/full"));
      append(log, "fills the first file " + "x".repeat(200));
      assertThat(log.reserve()).isTrue();
      var written = log.append(new AuditRecord(TIME, "users/op", "action", "subject", "::1", "OK"));

      assertThat(Poll.untilTrue(Duration.ofSeconds(60), log::isFailing)).isTrue();
      assertThat(log.reserve()).isFalse();
      assertThat(written.toCompletableFuture()).isNotDone();
    }
  }
}
