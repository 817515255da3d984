package dev.usher.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.tools.simulate.SimulationRunner;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of {@code bin/usher simulate}. */
@Tag("slow")
class ConsoleSimulationRunnerTest {
  @TempDir Path temporary;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private boolean simulate(SimulationRunner.SimulationSettings settings) {
    return ServiceLoader.load(SimulationRunner.class)
        .findFirst()
        .orElseThrow()
        .run(settings, new PrintStream(output, true, UTF_8));
  }

  private static SimulationRunner.SimulationSettings settings(
      int seeds, List<String> without, String mutant, Path trace) {
    return settings(seeds, List.of(), without, mutant, trace);
  }

  private static SimulationRunner.SimulationSettings settings(
      int seeds, List<String> plenty, List<String> without, String mutant, Path trace) {
    return new SimulationRunner.SimulationSettings(
        false,
        OptionalLong.empty(),
        OptionalLong.of(1),
        seeds,
        Duration.ofHours(1),
        3,
        without,
        plenty,
        Optional.of(mutant),
        Optional.ofNullable(trace),
        new AtomicBoolean());
  }

  private String output() {
    return output.toString(UTF_8);
  }

  @Test
  void aCleanHuntTellsHowFastItWasAndWhatHappened() {
    assertThat(simulate(settings(3, List.of(), "none", null))).isTrue();
    assertThat(output())
        .contains("starting at seed 1")
        .containsPattern("clean: seeds=3 first=1 .* seeds/hour=\\d+ events=\\d+ events/s=\\d+");
    Arrays.stream(FaultKind.values())
        .forEach(kind -> assertThat(output()).contains(kind.description()));
  }

  @Test
  void aFailureIsToldWithItsSeedItsShortestPrefixAndItsTrace() throws Exception {
    Path trace = temporary.resolve("trace");
    assertThat(simulate(settings(100, List.of(), "answers-before-its-disk", trace))).isFalse();
    assertThat(output())
        .containsPattern("FAILED seed=\\d+ step=\\d+")
        .containsPattern("repeat: bin/usher simulate --seed \\d+ --nodes 3 --mutant answers-before")
        .containsPattern("simplest failing run: \\d+ steps")
        .containsPattern("simulate --seed \\d+ --nodes 3 --without [a-z,-]+ --mutant")
        .contains("last steps:")
        .contains("trace=" + trace);
    assertThat(trace).content().contains("VoteRequest");
  }

  @Test
  void whatIsSwitchedOffDoesNotHappen() {
    List<String> all = FaultKind.switchable().map(FaultKind::option).toList();
    assertThat(simulate(settings(3, all, "none", null))).isTrue();
    FaultKind.switchable()
        .forEach(kind -> assertThat(output()).containsPattern(" 0 +0  " + kind.description()));
  }

  @Test
  void whatThereIsPlentyOfHappensWhereItWouldNot() {
    assertThat(simulate(settings(30, List.of(), "none", null))).isTrue();
    assertThat(simulate(settings(30, List.of("disk-fail"), List.of(), "none", null))).isTrue();

    var seeds =
        Pattern.compile("(\\d+) +\\d+  a disk fails")
            .matcher(output())
            .results()
            .map(row -> Integer.parseInt(row.group(1)))
            .toList();
    assertThat(seeds).hasSize(2);
    assertThat(seeds.getLast()).isGreaterThan(2 * seeds.getFirst()).isGreaterThan(20);
  }

  @Test
  void aFailureAmongPlentyIsRepeatedWithPlenty() {
    assertThat(
            simulate(settings(100, List.of("damage"), List.of(), "votes-with-a-damaged-log", null)))
        .isFalse();
    assertThat(output()).containsPattern("repeat: .* --nodes 3 --plenty damage --mutant votes");
  }

  @Test
  void whoeverCallsItOffGetsTheTotals() {
    SimulationRunner.SimulationSettings settings = settings(1_000_000, List.of(), "none", null);
    settings.cancelled().set(true);
    assertThat(simulate(settings)).isTrue();
    assertThat(output()).contains("clean: seeds=0");
  }

  @Test
  void mistypedNamesAreAnsweredWithThoseThatThereAre() {
    assertThatThrownBy(() -> simulate(settings(1, List.of("crsh"), "none", null)))
        .hasMessageContaining("'crsh'; use one of: crash, crash-all");
    assertThatThrownBy(() -> simulate(settings(1, List.of("loss"), List.of(), "none", null)))
        .hasMessageContaining("cannot make 'loss' frequent");
    assertThatThrownBy(() -> simulate(settings(1, List.of(), "sleeps", null)))
        .hasMessageContaining("'sleeps'; use one of: none, forgets-its-vote");
  }
}
