package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands need the jar. Idle processes take the place of the nodes. */
class NodesCommandsIT {
  @Test
  void oneNodeIsStoppedAndTheStatusShowsIt(@TempDir Path dir) throws Exception {
    var layout = ClusterLayoutWriter.write(dir.resolve("cluster"), 1.0);
    var cli = new TestCli(dir);
    var conf = "--conf=" + layout.workDir().resolve("conf");
    var base = "--dir=" + layout.workDir();
    try (var cluster =
        new LocalCluster(layout, ProcessLauncher.ofRunningJar(), LocalCluster.START_TIMEOUT)) {
      for (var node : layout.nodes()) {
        Files.createDirectories(node.runDir());
        LocalCluster.PidFile.write(
            node.pidFile(), new ProcessBuilder("sleep", "600").start().toHandle());
      }

      assertThat(cli.run("", "nodes", "stop", "9", conf, base).code()).isEqualTo(ExitCode.USAGE);
      assertThat(cli.run("", "nodes", "stop", "2", conf, base).out())
          .contains("Stopped node-2.", "nodes start 2 --conf");

      var status = cli.run("", "nodes", "status", conf, base);
      long pid = cluster.running(layout.nodes().getFirst()).orElseThrow().pid();
      assertThat(status.out())
          .containsPattern("node-1 +" + pid)
          .containsPattern("node-2 .* stopped");
      assertThat(status.code()).isEqualTo(ExitCode.UNAVAILABLE);
    }
  }
}
