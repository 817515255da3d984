package dev.usher.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.house.HouseRun;
import org.junit.jupiter.api.Test;

/**
 * Enough seasons to catch a mutant that most seasons meet, whatever stories their seeds tell. Only
 * {@link HouseMutantTest} runs them.
 */
class FewSeasons {
  @Test
  void addUp() {
    for (long seed = 1; seed <= 5; seed++) {
      var run = HouseRun.of(seed);
      assertThat(run.failure()).withFailMessage(run::report).isEmpty();
    }
  }
}
