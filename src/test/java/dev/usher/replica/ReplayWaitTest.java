package dev.usher.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import dev.usher.raft.GroupId;
import dev.usher.replica.statemachine.ListStateMachine;
import dev.usher.replica.statemachine.LocalReplica;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayWaitTest {
  /** Each letter is one wait: the group is up or down, and the wait ends or fails. */
  @ParameterizedTest
  @CsvSource({"0, dd, ee", "1, ddu, ffe", "1, udd, eee", "1, dudd, feee"})
  void aNodeWithAnOlderVersionWaitsUntilItHasReadOnce(
      int versionsBehind, String states, String outcomes) {
    var group =
        new LocalReplica<>(
            new GroupId("system"),
            new ListStateMachine(),
            () -> {},
            ClusterVersion.NEWEST - versionsBehind);
    var wait = new ReplayWait(group);
    var seen = new StringBuilder();

    for (var state : Lists.charactersOf(states)) {
      group.setAvailable(state == 'u');
      seen.append(
          wait.await(Duration.ofSeconds(1)).toCompletableFuture().isCompletedExceptionally()
              ? 'f'
              : 'e');
    }

    assertThat(seen).hasToString(outcomes);
  }
}
