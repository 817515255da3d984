package dev.usher.sim.tla;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The specification must reject wrong traces: each one has a single wrong event at its end. TLC
 * checks all of them in one run.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("release-raft")
class MutatedTraceTest {
  private static final Map<TraceMutation, TraceMutation.MutatedTrace> MUTATED =
      new EnumMap<>(TraceMutation.class);
  private static TraceChecker.Verdicts verdicts;

  @BeforeAll
  static void checkAll() throws Exception {
    List<RecordedRun> runs = RecordedRun.troubled(1, 3).limit(6).toList();
    SortedMap<String, List<TraceEvent>> traces = new TreeMap<>();
    for (TraceMutation mutation : TraceMutation.values()) {
      TraceMutation.MutatedTrace mutated =
          runs.stream()
              .flatMap(run -> mutation.on(run.events()).stream())
              .findFirst()
              .orElseThrow(() -> new AssertionError("no event to mutate for " + mutation));
      MUTATED.put(mutation, mutated);
      traces.put(mutation.name(), mutated.events());
    }
    verdicts = TraceChecker.check("mutated", 3, traces);
  }

  @ParameterizedTest
  @EnumSource
  void aMutatedTraceIsRefusedWhereItLies(TraceMutation mutation) {
    assertThat(verdicts.outcome().errors()).isEmpty();
    assertThat(verdicts.of(mutation.name()))
        .isEqualTo(
            new TraceChecker.Verdict(false, Objects.requireNonNull(MUTATED.get(mutation)).at()));
  }
}
