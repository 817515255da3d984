package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.Tool;
import dev.usher.cli.TestCli;
import dev.usher.node.Node;
import dev.usher.node.NodeSettings;
import dev.usher.node.SandboxProcess;
import dev.usher.replica.ClusterVersion;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A script for a release gets the exit codes and JSON keys that it got from that release. */
@Tag("slow")
class ReleaseScriptsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource("dev.usher.upgrade.ReleaseSample#all")
  void thisBuildAnswersAsTheReleaseDid(ReleaseSample sample)
      throws IOException, InterruptedException {
    var answers = playHere(sample);

    var recorded = SampleSale.JSON.readTree(ReleaseScript.answersFile(sample).toFile());
    assertThat(recorded.fieldNames()).toIterable().containsExactlyElementsOf(answers.keySet());
    SoftAssertions.assertSoftly(
        softly ->
            answers.forEach(
                (line, answer) ->
                    softly
                        .assertThat(List.of(recorded.path(line).asText().split(" ")))
                        .as(line)
                        .isSubsetOf(answer.split(" "))));
  }

  private Map<String, String> playHere(ReleaseSample sample)
      throws IOException, InterruptedException {
    var cluster = new ReleaseCluster(directory, 1);
    var cli =
        new TestCli(directory.resolve("cli"))
            .withEnvironment(
                "USHER_NODES", cluster.layout().clientAddresses().getFirst().toString());
    var script =
        new ReleaseScript(
            cluster,
            args -> {
              var result = cli.run("", args);
              return new ReleaseCli.Output(result.code(), result.out(), result.err());
            });
    var sandbox = SandboxProcess.start(directory.resolve("conf/sandbox.conf"));
    try (sandbox) {
      var node =
          Node.start(
              NodeSettings.load(directory.resolve("conf/node-1.conf")), Throwable::printStackTrace);
      try (var sale = new SampleSale(cluster.layout())) {
        assertThat(
                Poll.untilTrue(ReleaseCluster.LIMIT, () -> sale.hasVersion(ClusterVersion.NEWEST)))
            .isTrue();
        return script.play(sample);
      } finally {
        node.stop();
      }
    }
  }

  /** Run by {@code bin/make-release-sample}. */
  @Test
  @Tool("usher.release")
  void record() throws IOException, InterruptedException {
    var sample = new ReleaseSample(System.getProperty("usher.release"));
    var jar = Path.of(System.getProperty("usher.old.jar"));
    var cluster = new ReleaseCluster(directory, 1);
    try (var running = cluster.start(ReleaseCluster.JAVA, jar)) {
      var answers =
          new ReleaseScript(cluster, new ReleaseCli(jar, running.layout())::attempt).play(sample);
      Files.writeString(
          ReleaseScript.answersFile(sample),
          SampleSale.JSON.valueToTree(answers).toPrettyString() + "\n");
    }
  }
}
