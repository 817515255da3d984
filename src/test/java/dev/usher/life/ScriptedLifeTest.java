package dev.usher.life;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Short lives, each for one kind of fault. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ScriptedLifeTest {
  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "lives.txt", delimiter = '|')
  void aLifeKeepsTheRules(String story, String steps) {
    Life.play(steps);
  }
}
