package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.function.LongFunction;

/**
 * The seed of properties and races, of the fixtures' {@linkplain TestRandom ids}, and of the tests'
 * {@linkplain TestOrder order}. It is fixed, so that the same tree gets the same verdict. {@code
 * -Dusher.seed} names another seed, and {@code bin/search-faults} tries fresh ones.
 */
public final class TestSeeds {
  public static final String PROPERTY = "usher.seed";

  /** The tag of a test that calls {@link #playRaces}. The search finds races by it. */
  public static final String RACE = "race";

  static final long FIXED = 1;

  /** Whether the tests play their full numbers of cases, as in {@code bin/check-release}. */
  static final boolean IS_EXHAUSTIVE = Boolean.getBoolean("usher.exhaustive");

  private static final int RACES = 10;
  private static final int MAX_RACES = 1_000;

  private TestSeeds() {}

  public static long current() {
    var named = System.getProperty(PROPERTY);
    return named == null ? FIXED : Long.parseLong(named);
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
      missing.remove(race.apply(current() + i));
    }
    assertThat(missing).as("outcomes that no seed from %d on had", current()).isEmpty();
  }
}
