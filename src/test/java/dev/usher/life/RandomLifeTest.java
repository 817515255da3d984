package dev.usher.life;

import dev.usher.TestSeeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays 30 random lives before a release, or only the one that {@code -Dusher.seed} names. */
@Tag("release-raft")
class RandomLifeTest {
  static LongStream seeds() {
    Long named = Long.getLong(TestSeeds.PROPERTY);
    return named == null ? LongStream.rangeClosed(1, 30) : LongStream.of(named);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aLifeKeepsTheRules(long seed) {
    Life.play(seed);
  }
}
