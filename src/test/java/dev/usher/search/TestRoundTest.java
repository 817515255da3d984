package dev.usher.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestSeeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TestRoundTest {
  @Test
  void aRoundNamesEachFailedTestWithTheCommandThatRepeatsIt(@TempDir Path logs) throws Exception {
    var failures = new TestRound(List.of(Sample.class.getName()), logs).play(7);

    assertThat(failures)
        .singleElement()
        .returns("TestRoundTest$Sample#needsAnEvenSeed", Failure::name)
        .returns("mvn -B -ntp test -Dtest='TestRoundTest$Sample' -Dusher.seed=7", Failure::command)
        .extracting(Failure::rule)
        .asString()
        .endsWith("(needsAnEvenSeed)");
    assertThat(logs.resolve("tests-7.log"))
        .content()
        .contains("seed 7 is next", "-Dtest='TestRoundTest$Sample#needsAnEvenSeed' -Dusher.seed=7");
  }

  static class Sample {
    @Test
    void needsAnEvenSeed() {
      System.out.println("seed " + TestSeeds.current() + " is next");
      assertThat(TestSeeds.current()).isEven();
    }

    @Test
    void needsAnOddSeed() {
      assertThat(TestSeeds.current()).isOdd();
    }

    @Test
    @Tag("release-sample")
    void isLeftToTheRelease() {
      throw new AssertionError("a check before a release has run");
    }
  }
}
