package dev.usher.tools.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.node.Node;
import dev.usher.node.settings.NodeSettings;
import dev.usher.seats.SeatGroupView;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Tag("slow")
@Isolated("reads the log, and sets system properties")
class RehearsalKeeperTest {

  @TempDir Path directory;

  @Test
  void aRehearsalSellsTicketsAndLeavesNothingInTheRealNode() throws Exception {
    var layout =
        ClusterLayoutWriter.withMailDirectory(ClusterLayoutWriter.write(directory, 4, 1, 0));
    layout.ensureSecrets();
    var settings = NodeSettings.load(layout.nodes().getFirst().config());
    var leftOver =
        Files.createDirectories(settings.dataDir().resolve(Rehearsal.DIRECTORY + "/conf"));
    var lines = new ListAppender<ILoggingEvent>();
    var root = (Logger) LoggerFactory.getLogger("dev.usher");
    var node = Node.start(settings, Throwable::printStackTrace);
    // As an operator may have started the node. No provider listens there.
    System.setProperty("usher.node.data-dir", settings.dataDir().toString());
    System.setProperty("usher.payment.base-url", settings.payment().baseUrl().toString());
    ConfigFactory.invalidateCaches();
    try {
      var keeper = new RehearsalKeeper(node.running(), () -> 0);
      assertThat(
              Poll.until(
                  Duration.ofMinutes(1), () -> Optional.of(keeper).filter(RehearsalKeeper::isIdle)))
          .isPresent();
      lines.start();
      root.addAppender(lines);
      root.setLevel(ch.qos.logback.classic.Level.INFO);

      assertThat(keeper.rehearse(16, Instant.MAX)).isEqualTo(16);

      root.detachAppender(lines);
      assertThat(lines.list)
          .map(ILoggingEvent::getFormattedMessage)
          .contains("rehearsal=began")
          .noneMatch(line -> line.contains("node-2"));
      assertThat(leftOver.getParent()).doesNotExist();
      assertThat(directory.resolve("data/mail").toFile().list()).isNullOrEmpty();
      assertThat(node.running().seats().getFirst().readStale(SeatGroupView::events))
          .succeedsWithin(Duration.ofMinutes(1))
          .isEqualTo(List.of());
      assertThat(get(settings.ports().listen().operations() + "/metrics"))
          .contains("usher_line_waiting")
          .doesNotContain("usher_grpc_requests");

      assertThat(get(settings.ports().listen().client() + "/robots.txt")).contains("Sitemap");
      assertThat(keeper.isIdle()).as("after a real request").isFalse();
    } finally {
      root.setLevel(null);
      System.clearProperty("usher.node.data-dir");
      System.clearProperty("usher.payment.base-url");
      ConfigFactory.invalidateCaches();
      node.stop();
    }
  }

  private static String get(String address) throws IOException {
    try (var response = URI.create("http://" + address).toURL().openStream()) {
      return new String(response.readAllBytes(), UTF_8);
    }
  }
}
