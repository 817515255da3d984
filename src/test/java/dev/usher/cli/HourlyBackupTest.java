package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.backup.RestoreMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The package's script on real files. {@code bin/check-package} runs it with a real node. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU's head and xargs")
class HourlyBackupTest {
  private static final String USHER =
      """
      #!/bin/sh
      echo "$1 $3" >> calls
      case "$1 $2 $3" in
        *"$FAILS"*) exit 4 ;;
        'snapshot save '*) mkdir "$3" ;;
      esac
      """;
  private static final List<String> OLD =
      List.of("usher-2001.usnap", "usher-2002.usnap", "usher-2003.usnap");

  @TempDir private Path home;
  private Path backups;
  private Path failure;

  @BeforeEach
  void install() throws IOException {
    Files.copy(Path.of("dist/deb/backup"), home.resolve("backup"));
    assertThat(Files.writeString(home.resolve("usher"), USHER).toFile().setExecutable(true))
        .isTrue();
    failure = Files.createDirectories(home.resolve("data/log")).resolveSibling("backup-failed");
    backups = home.resolve("the backups");
    for (var name : OLD) {
      Files.createDirectories(backups.resolve(name));
    }
  }

  @Test
  void aFailingCopyFillsNoDiskAndIsAFailureUntilOneSucceeds() throws Exception {
    var killed = Files.createDirectory(backups.resolve("usher-0.usnap.1234.new"));
    Files.setLastModifiedTime(killed, FileTime.fromMillis(0));

    assertThat(run(2, "nothing", "false")).isNotZero();
    assertThat(kept()).hasSize(2).contains(OLD.getLast());
    assertThat(failure).exists();

    Files.move(backups.resolve(kept().getLast()), backups.resolve("usher-2004.usnap"));
    assertThat(run(2, "nothing", "cp -r \"$1\" copied")).isZero();
    assertThat(kept()).hasSize(2);
    assertThat(home.resolve("copied")).isDirectory();
    assertThat(failure).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"login", "save", "inspect"})
  void theLastGoodBackupOutlivesFailures(String step) throws Exception {
    assertThat(run(1, step, "true")).isNotZero();
    assertThat(run(1, step, "true")).isNotZero();

    assertThat(kept()).containsExactly(OLD.getLast());
    assertThat(failure).exists();
  }

  @Test
  void aDataDirectoryThatWaitsForARestoreStaysEmpty() throws Exception {
    Files.delete(home.resolve("data/log"));

    assertThat(run(2, "login", "true")).isNotZero();
    assertThat(home.resolve("data")).isEmptyDirectory();
  }

  @Test
  void onlyTheFirstBackupNeedsTheOperatorsLogin() throws Exception {
    assertThat(run(5, "nothing", "true")).isZero();
    assertThat(home.resolve("calls")).content().contains("register backup@usher.invalid");
    assertThat(Files.readString(home.resolve("backup-password")).strip()).hasSize(32);
    Files.move(backups.resolve(kept().getLast()), backups.resolve("usher-2004.usnap"));

    assertThat(run(5, "operator@usher.local", "true")).isZero();
  }

  @Test
  void aClosedMachineCopiesNothing() throws Exception {
    Files.createFile(RestoreMarker.fileIn(home.resolve("data")));

    assertThat(run(2, "nothing", "touch copied")).isZero();
    assertThat(home.resolve("copied")).doesNotExist();
  }

  private int run(int keep, String failingStep, String copy) throws Exception {
    var script = new ProcessBuilder("sh", "backup").directory(home.toFile());
    script
        .environment()
        .putAll(
            Map.of(
                "USHER_BACKUP_DIR", backups.toString(),
                "USHER_BACKUP_KEEP", Integer.toString(keep),
                "USHER_BACKUP_COPY", copy,
                "USHER_DATA_DIR", home.resolve("data").toString(),
                "FAILS", failingStep));
    return script.start().waitFor();
  }

  private List<String> kept() throws IOException {
    try (var files = Files.list(backups)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
