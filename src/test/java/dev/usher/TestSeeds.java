package dev.usher;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.EnumSet;
import java.util.function.LongFunction;

/**
 * The seeds of random tests. They come from the commit, so a build can be repeated, and the next
 * commit tries other cases. {@code -Dusher.seed} names another seed, or "random".
 */
public final class TestSeeds {
  /** The seed outside a Git repository, and that of the full runs before a release. */
  static final long FIXED = 1;

  /** Whether the tests play their full numbers of cases, as in {@code bin/check-release}. */
  static final boolean IS_EXHAUSTIVE = Boolean.getBoolean("usher.exhaustive");

  static final long OF_BUILD = choose(System.getProperty("usher.seed", ""));

  private static final int RACES = 10;
  private static final int MAX_RACES = 1_000;

  private TestSeeds() {}

  private static long choose(String named) {
    return switch (named) {
      case "" -> IS_EXHAUSTIVE ? FIXED : ofCommit();
      case "random" -> new SecureRandom().nextLong();
      default -> Long.parseLong(named);
    };
  }

  private static long ofCommit() {
    try {
      var git =
          new ProcessBuilder("git", "rev-parse", "HEAD")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      var hash = new String(git.getInputStream().readAllBytes(), US_ASCII);
      return hash.matches("[0-9a-f]{40,}\\s*") ? Long.parseLong(hash.substring(0, 8), 16) : FIXED;
    } catch (IOException gitIsMissing) {
      return FIXED;
    }
  }

  /**
   * Plays a race with ten seeds, and with further ones until it has had each of these outcomes.
   *
   * @param exhaustiveRaces replaces the ten before a release
   * @param race plays one seed, and returns its outcome
   */
  public static <E extends Enum<E>> void playRaces(
      EnumSet<E> outcomes, int exhaustiveRaces, LongFunction<E> race) {
    int least = IS_EXHAUSTIVE ? exhaustiveRaces : RACES;
    var missing = EnumSet.copyOf(outcomes);
    for (int i = 0; i < least || (!missing.isEmpty() && i < MAX_RACES); i++) {
      missing.remove(race.apply(OF_BUILD + i));
    }
    assertThat(missing).as("outcomes that no seed from %d on had", OF_BUILD).isEmpty();
  }
}
