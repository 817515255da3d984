package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the files around the Debian package as far as that needs no systemd or container. */
@Tag("smoke")
class PackageFilesTest {
  @TempDir Path programs;

  @Test
  void theImageStartsFromTheSystemOnWhichTheGuideBuildsThePackage() throws IOException {
    var guide = Files.readString(Path.of("docs/operating/install.md"));
    var release =
        Pattern.compile("On\\s+Debian\\s+(\\d+):")
            .matcher(guide)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);

    assertThat(Path.of("dist/Containerfile")).content().contains("debian:" + release + "-slim");
  }

  /** The time service sets the clock during the script's first pause. */
  @ParameterizedTest
  @CsvSource({
    "echo yes, no, true",
    "echo yes, yes, false",
    "echo no, no, false",
    "exit 1, no, false"
  })
  void theServiceWaitsOnlyForATimeServiceThatHasNotSetTheClock(
      String timeService, String synced, boolean waits) throws IOException, InterruptedException {
    program(
        "timedatectl",
        """
        case $2 in
          --property=NTP) %s ;;
          --property=NTPSynchronized) [ -e paused ] && echo yes || echo %s ;;
        esac
        """
            .formatted(timeService, synced));
    program("sleep", ": > paused");
    var script = new ProcessBuilder(Path.of("dist/deb/wait-for-clock").toAbsolutePath().toString());
    script.directory(programs.toFile()).environment().put("PATH", programs.toString());

    assertThat(script.start().waitFor()).isZero();
    assertThat(Files.exists(programs.resolve("paused"))).isEqualTo(waits);
  }

  private void program(String name, String text) throws IOException {
    var file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
