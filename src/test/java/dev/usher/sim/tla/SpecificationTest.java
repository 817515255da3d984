package dev.usher.sim.tla;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the specification within bounds, and that each of its rules is needed. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("release-raft")
class SpecificationTest {
  /** A rule, its broken replacement (Mutants.tla), and the invariant that must be violated. */
  enum BrokenRule {
    COMMITS_PRIOR_TERMS_BY_COUNTING("Figure8", "MayCount", "CountsAnyTerm", "LeaderCompleteness"),
    VOTES_TWICE("Promises", "IsVoteFree", "VotesForEverybody", "OneVotePerTerm"),
    TELLS_VOTES_BEFORE_ITS_DISK(
        "Promises", "IsHardStateDurable", "TrustsItsMemory", "OneVotePerTerm"),
    ACKNOWLEDGES_BEFORE_ITS_DISK(
        "Promises", "DurableIndex", "CountsItsMemory", "CommittedMeansDurableOnQuorum"),
    READS_WITHOUT_A_ROUND("Reads", "IsConfirmed", "ReadsAtOnce", "LinearizableReads");

    private final String model;
    private final String rule;
    private final String mutant;
    private final String invariant;

    BrokenRule(String model, String rule, String mutant, String invariant) {
      this.model = model;
      this.rule = rule;
      this.mutant = mutant;
      this.invariant = invariant;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Promises", "Figure8", "Reads"})
  void everyStateWithinTheBoundsIsSafe(String model) throws Exception {
    Tlc.Outcome outcome = check("Mutants.tla", model, Files.readString(config(model)));
    assertThat(outcome.errors()).isEmpty();
    assertThat(outcome.violated()).isEmpty();
    assertThat(outcome.distinctStates()).as("all states were visited").isGreaterThan(1_000);
    System.out.printf("model=%s states=%d%n", model, outcome.distinctStates());
  }

  @ParameterizedTest
  @EnumSource
  void aBrokenRuleDoesHarm(BrokenRule broken) throws Exception {
    String config =
        Files.readString(config(broken.model))
                // This invariant repeats the broken rule, and would hide the other one.
                .replace("OwnTermByCounting", "")
            + "CONSTANT %s <- %s%n".formatted(broken.rule, broken.mutant);
    assertThat(check("Mutants.tla", broken.name(), config).violated())
        .containsExactly(broken.invariant);
  }

  static Tlc.Outcome check(String module, String session, String config)
      throws IOException, InterruptedException {
    Path workDir = Path.of("target", "tla", session).toAbsolutePath();
    Files.createDirectories(workDir);
    Files.writeString(workDir.resolve("Checked.cfg"), config);
    return Tlc.check(module, "Checked.cfg", workDir);
  }

  private static Path config(String model) {
    return Tlc.SPEC.resolve(model + ".cfg");
  }
}
