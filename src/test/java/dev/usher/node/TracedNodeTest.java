package dev.usher.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.term.Amounts;
import dev.usher.node.settings.NodeSettings;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of one node, with {@code usher.tracing.endpoint}. */
@Tag("slow")
class TracedNodeTest {
  private static final String EMAIL = "ada@example.org";

  private final List<String> exported = new CopyOnWriteArrayList<>();

  @Test
  void aBookingIsTracedFromTheEdgeToTheProvider(@TempDir Path directory) throws IOException {
    var layout = ClusterLayoutWriter.write(directory, 1);
    layout.ensureSecrets();
    var collector = startCollector();
    var sandbox = SandboxProcess.start(layout.sandbox().config());
    try {
      var node = Node.start(singleNode(layout, collector), Throwable::printStackTrace);
      try {
        book(layout);
      } finally {
        // Sends the remaining spans.
        node.stop();
      }
    } finally {
      sandbox.close();
      collector.stop(0);
    }

    assertThat(String.join("", exported))
        .contains(
            "usher.booking.v1.BookingService/CreateBooking",
            "check session",
            "saga CHECK",
            "stale read seats-0",
            "saga AUTHORIZE",
            "provider Authorize",
            "saga COMMIT",
            "raft propose seats-0",
            "raft read seats-0",
            "saga CAPTURE",
            "provider Capture",
            "raft propose batch")
        .doesNotContain(EMAIL, layout.operatorPassword(), TestCard.OK.card().getNumber());
  }

  private HttpServer startCollector() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/traces",
        exchange -> {
          exported.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static NodeSettings singleNode(ClusterLayout layout, HttpServer collector)
      throws IOException {
    var file = layout.nodes().getFirst().config();
    Files.writeString(
        file,
        Files.readString(file).replaceAll("\\{ id = node-[23].*", "")
            + "\nusher.tracing.endpoint = \"http://localhost:%d/v1/traces\""
                .formatted(collector.getAddress().getPort()));
    return NodeSettings.load(file);
  }

  private static void book(ClusterLayout layout) throws IOException {
    try (var channels = new NodeChannels(layout.clientAddresses().subList(0, 1))) {
      var anonymous = UsherClient.of(channels, Duration.ofMinutes(1));
      var buyer = Buyer.create(anonymous, EMAIL, "Ada", TestCard.OK.card());
      var organizer =
          new OrganizerClient(
              Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword()));
      var venue =
          organizer.importVenue(
              "playhouse", Files.readAllBytes(Path.of("conf/venues/playhouse.json")));
      organizer.publish(
          "hamlet",
          "Hamlet",
          venue,
          Amounts.parse("45", "EUR"),
          Instant.now().plus(Duration.ofDays(1)));
      buyer.book("events/hamlet", "events/hamlet/seats/stalls-a-1");
    }
  }
}
