package dev.usher.booking.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrphanSearchScheduleTest {
  private static final Duration TURN = Duration.ofSeconds(10);
  private static final Duration ALERT = Duration.ofMinutes(6);
  private static final int TURNS_OF_ALERT = 36;

  private long nowMs = -5_000;
  private int lostLinks;
  private boolean isLeader = true;
  private boolean providerAnswers = true;
  private Set<String> sagas = Set.of();
  private final OrphanSearchSchedule schedule =
      new OrphanSearchSchedule(Duration.ofMinutes(1), () -> List.of(lostLinks), () -> nowMs);

  private int searchesIn(Duration time) {
    int searches = 0;
    long turns = time.dividedBy(TURN);
    for (long turn = 0; turn < turns; turn++) {
      if (isLeader ? schedule.isDueOnLeader(sagas) : schedule.isDueOnFollower()) {
        searches++;
        schedule.searched();
        if (!providerAnswers) {
          schedule.failed();
        }
      }
      nowMs += TURN.toMillis();
    }
    return searches;
  }

  private void assertAlertThenQuiet() {
    assertThat(searchesIn(ALERT)).isEqualTo(TURNS_OF_ALERT);
    assertThat(searchesIn(Duration.ofMinutes(30))).isZero();
  }

  @Test
  void anIdleMonthTakesLessThanATenthOfStripesAllowance() {
    assertThat(searchesIn(Duration.ofDays(30))).isBetween(30 * 24, 1_000);
  }

  @Test
  void aProviderThatNeverAnswersIsAskedEveryTenMinutes() {
    providerAnswers = false;
    searchesIn(ALERT);

    assertThat(searchesIn(Duration.ofHours(10))).isEqualTo(60);
  }

  @Test
  void itSearchesOftenAfterTheStartAndAfterALostNode() {
    assertAlertThenQuiet();
    lostLinks++;
    assertAlertThenQuiet();
  }

  @Test
  void itSearchesOftenAfterBecomingTheLeaderAgain() {
    assertAlertThenQuiet();
    isLeader = false;
    assertThat(searchesIn(TURN)).isZero();
    isLeader = true;
    assertAlertThenQuiet();
  }

  @Test
  void itSearchesOftenWhenASagaIsSavedAndWhenItEnds() {
    assertAlertThenQuiet();
    sagas = Set.of("b1");
    assertAlertThenQuiet();
    sagas = Set.of();
    assertAlertThenQuiet();
  }

  @Test
  void itSearchesOftenAfterAnOrphanWasVoided() {
    assertAlertThenQuiet();
    schedule.voided();
    assertAlertThenQuiet();
  }

  @Test
  void aFollowerSearchesOnlyAfterAnUnknownOutcomeOfItsOwn() {
    isLeader = false;
    assertThat(searchesIn(Duration.ofDays(1))).isZero();
    schedule.authorizationUnknown();
    assertAlertThenQuiet();
  }
}
