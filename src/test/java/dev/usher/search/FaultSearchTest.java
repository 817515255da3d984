package dev.usher.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.model.Expect;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultSearchTest {
  private final ByteArrayOutputStream progress = new ByteArrayOutputStream();
  private Instant now = Instant.EPOCH;
  @TempDir Path reports;

  @Test
  void itGoesOnAfterFailuresAndGroupsThemByRule() throws Exception {
    var search = searchOf(kind("seasons", 10, FaultSearchTest::checkTwoRules));

    assertThat(search.run(new FaultSearch.Limit.Time(1), 1)).isFalse();

    assertThat(progress.toString(UTF_8)).hasLineCount(6).contains("0:30 of 1:00  FAILED  seed 3");
    assertThat(search.summary("abc"))
        .contains("Played on abc: 6 seasons. 3 failed.")
        .containsSubsequence(
            "2 failed at FaultSearchTest.java",
            "seat 3 is sold twice",
            "repeat: play 3",
            "seat 6 is sold twice",
            "repeat: play 6",
            "1 failed at FaultSearchTest.java",
            "repeat: play 4");
    assertThat(reports.resolve("seasons-4.txt")).content().contains("play 4", "a mail is lost");
  }

  private static void checkTwoRules(long seed) {
    Expect.that(seed % 3 != 0, "seat %d is sold twice", seed);
    Expect.that(seed != 4, "a mail is lost");
  }

  @Test
  void eachKindGetsHalfOfTheTime() throws Exception {
    var search = searchOf(kind("seasons", 10, seed -> {}), kind("properties", 2, seed -> {}));

    assertThat(search.run(new FaultSearch.Limit.Time(1), 1)).isTrue();

    assertThat(search.summary("abc")).contains("3 seasons, 15 properties. 0 failed.");
  }

  @Test
  void aNumberOfRoundsIsPlayedHoweverLongTheyTake() throws Exception {
    var search = searchOf(kind("rounds", 600, seed -> {}));

    assertThat(search.run(new FaultSearch.Limit.Rounds(3), 5)).isTrue();

    assertThat(progress.toString(UTF_8)).hasLineCount(3).contains("30:00  3 of 3  ok      seed 7");
  }

  private FaultSearch searchOf(FaultSearch.Kind... kinds) {
    return new FaultSearch(
        List.of(kinds), reports, () -> now, new PrintStream(progress, true, UTF_8));
  }

  private FaultSearch.Kind kind(String name, int seconds, LongConsumer check) {
    LongConsumer takeTime = seed -> now = now.plusSeconds(seconds);
    return new FaultSearch.Kind(name, List.of(new Sample(name, takeTime.andThen(check))));
  }

  private record Sample(String name, LongConsumer check) implements SeededRun {
    @Override
    public String command(long seed) {
      return "play " + seed;
    }

    @Override
    public List<Failure> play(long seed) {
      check.accept(seed);
      return List.of();
    }
  }
}
