package dev.usher.cli.venue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportVenueCommandTest {
  @TempDir Path home;

  @Test
  void derivesTheVenueIdFromTheFileName() {
    assertThat(ImportVenueCommand.idOf(Path.of("plans/The Old Playhouse.json")))
        .contains("the-old-playhouse");
    assertThat(ImportVenueCommand.idOf(Path.of("1-hall.json"))).contains("hall");
    assertThat(ImportVenueCommand.idOf("Théâtre")).contains("theatre");
    assertThat(ImportVenueCommand.idOf("Театр")).isEmpty();
  }

  @Test
  void aDryRunShowsTheHallWithoutACluster() throws IOException {
    var file = Files.writeString(home.resolve("Studio.csv"), "Row;Seat\nA;1-4\nB;1-4\n", UTF_8);

    var ran =
        run(
            file.toString(),
            "--dry-run",
            "--wheelchair",
            "Hall/B/1",
            "--standing",
            "Yard=1.200:Cheap");

    assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
    assertThat(ran.out())
        .startsWith("Would import studio: Studio, 1208 seats, categories Standard, Cheap")
        .contains("Section Hall: 8 seats in 2 rows", "Standing area Yard: 1200 places")
        .contains("  o o o o\n  W o o o\n", "Nothing is stored");
  }

  @Test
  void aDryRunNamesEachFaultOnALine() throws IOException {
    var file =
        Files.writeString(home.resolve("a.csv"), "Row;Seat;Category\nA;;Top\nB;;Top\n", UTF_8);

    var ran = run(file.toString(), "--dry-run");

    assertThat(ran.code()).isEqualTo(ExitCode.USAGE);
    assertThat(ran.err()).contains("\n  line 2, column B", "\n  line 3, column B");
    assertThat(run("--standing", "Yard").err()).contains("NAME=COUNT");
  }

  @Test
  void aFileAboveTheLimitOfARequestIsCompressed() {
    assertThat(ImportVenueCommand.packed(new byte[4 << 20]).size()).isEqualTo(4 << 20);
    assertThat(ImportVenueCommand.packed(new byte[(4 << 20) + 1]).size()).isLessThan(1 << 20);
  }

  private TestCli.Result run(String... args) {
    var all = new ArrayList<>(List.of("venue", "import"));
    all.addAll(List.of(args));
    return new TestCli(home).run("", all.toArray(String[]::new));
  }
}
