package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.cli.TestCli;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.node.settings.NodeSettings;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first node of three, whose peers never start. */
@Tag("slow")
class LoneNodeTest {
  @TempDir Path directory;

  @Test
  void aFailedStartLeavesNothingBehindAndTheNextStartShowsTheMissingMajority() throws IOException {
    var layout = ClusterLayoutWriter.write(directory.resolve("cluster"), 1);
    layout.ensureSecrets();
    var settings = NodeSettings.load(layout.nodes().getFirst().config());
    var cli =
        new TestCli(directory.resolve("home"))
            .withEnvironment("USHER_NODES", NodeAddress.join(layout.clientAddresses()));
    // The operations port is opened last.
    int port = settings.own().operations().port();
    try (var taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> Node.start(settings, Throwable::printStackTrace))
          .hasMessageContaining(taken.getLocalPort() + " is in use");
    }

    var node = Node.start(settings, Throwable::printStackTrace);
    try {
      var said =
          Poll.until(
              Duration.ofMinutes(2),
              () ->
                  Optional.of(cli.run("", "venues", "--timeout", "4").err())
                      .filter(err -> err.contains("A majority of the nodes is missing")));

      assertThat(said.orElseThrow())
          .contains(
              settings.own().client() + " runs, but reaches no leader",
              layout.clientAddresses().getLast() + " cannot be reached");
    } finally {
      node.stop();
    }
  }
}
