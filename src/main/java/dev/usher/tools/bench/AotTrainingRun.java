package dev.usher.tools.bench;

import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.catalog.v1.CatalogService;
import dev.usher.api.chatbot.v1.ChatbotServiceGrpc;
import dev.usher.api.chatbot.v1.SendMessageRequest;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.Terminal;
import dev.usher.node.Node;
import dev.usher.node.SandboxProcess;
import dev.usher.node.settings.NodeSettings;
import dev.usher.tls.TlsCredentials;
import dev.usher.tools.onsale.Rush;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SeatSupply;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;

/**
 * Runs a whole cluster and a short on-sale and benchmark in this JVM. The build does this with
 * {@code -XX:AOTCacheOutput}; with the resulting cache a node needs much less CPU time to start
 * (JEP 483, 514, 515).
 */
public final class AotTrainingRun {
  /** Avoids elections while three nodes share one cold JVM. */
  private static final double TIME_SCALE = 8;

  private static final BookingBench.BenchSettings BENCH =
      new BookingBench.BenchSettings(
          8, OptionalInt.empty(), Duration.ofSeconds(4), Duration.ZERO, 0, 8, 0, 0);

  private static final Rush.RushPlan RUSH = new Rush.RushPlan(60, 3, 2, Duration.ofSeconds(3), 0.1);

  private static final Duration MAX_DURATION = Duration.ofMinutes(5);

  /** The first call waits until the cluster is ready. */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

  private final ClusterLayout layout;
  private final Deque<Runnable> stops = new ArrayDeque<>();

  private AotTrainingRun(ClusterLayout layout) {
    this.layout = layout;
  }

  /** Exits the process if the run fails; the JVM then writes no cache. */
  public static void run() {
    try {
      var layout =
          ClusterLayoutWriter.withClientTls(
              ClusterLayoutWriter.write(Files.createTempDirectory("usher-train-"), TIME_SCALE));
      ClusterLayoutWriter.withMailDirectory(layout);
      layout.ensureSecrets();
      var run = new AotTrainingRun(layout);
      try {
        System.out.println(run.runCluster().text());
      } finally {
        run.stops.forEach(Runnable::run);
        ClusterLayoutWriter.delete(layout);
      }
    } catch (IOException | RuntimeException e) {
      System.err.println("usher train: no AOT cache written, nodes will start slower: " + e);
      Runtime.getRuntime().halt(Node.EXIT_FAILED);
    }
  }

  private BenchReport runCluster() throws IOException {
    var sandbox = SandboxProcess.start(layout.sandbox().config());
    stops.push(sandbox::close);
    for (ProcessSpec spec : layout.nodes()) {
      var node = Node.start(NodeSettings.load(spec.config()), AotTrainingRun::abort);
      stops.push(node::stop);
    }
    try (var channels = new NodeChannels(layout.clientAddresses(), layout.clientTls())) {
      return runBench(UsherClient.of(channels, CALL_TIMEOUT));
    }
  }

  private BenchReport runBench(UsherClient anonymous) throws IOException {
    var organizer =
        new OrganizerClient(
            Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword()));
    visitPage(anonymous, organizer);
    try (var bench =
        BookingBench.open(
            BENCH,
            BookingBench.cardBuyers(BENCH, anonymous),
            anonymous,
            layout.clientAddresses(),
            organizer,
            Optional.empty())) {
      return bench.run(
          System.nanoTime() + MAX_DURATION.toNanos(),
          new ProgressDisplay(Terminal.ofProcess(), System.err));
    }
  }

  /** Plays a small on-sale, a chat and one call that is refused. */
  private void visitPage(UsherClient anonymous, OrganizerClient organizer) throws IOException {
    var trust = TlsCredentials.trusting(layout.clientTls().authorities().orElseThrow());
    try (var seats = SeatSupply.open(organizer, Amounts.parse("10", "EUR"), 1);
        var http =
            HttpClients.createMinimal(
                PoolingHttpClientConnectionManagerBuilder.create()
                    .setTlsSocketStrategy(new DefaultClientTlsStrategy(trust))
                    .build())) {
      var target = seats.next();
      var visitor = Buyer.createAll(anonymous, "visitor", 1, 1, TestCard.OK.card()).getFirst();
      visitor.hold(target.event(), target.seat());
      visitor
          .client()
          .withAttemptTimeout(CALL_TIMEOUT)
          .call(
              ChatbotServiceGrpc.getSendMessageMethod(),
              SendMessageRequest.newBuilder()
                  .setText("What is on?")
                  .setRequestId("training")
                  .build());
      playRush(target.event());
      var node = "https://" + layout.clientAddresses().getFirst() + "/";
      var event = "{\"parent\":\"" + target.event() + "\"}";
      for (var request :
          List.of(
              ClassicRequestBuilder.get(node),
              jsonCall(node + CatalogService.name + "/ListEvents", "{}"),
              jsonCall(node + BookingService.name + "/ListSeats", event),
              jsonCall(node + BookingService.name + "/CreateHold", event))) {
        http.execute(request.build(), HttpResponse::getCode);
      }
    }
  }

  private void playRush(String event) {
    try (var rush = Rush.start(RUSH, layout, event, Optional.empty())) {
      rush.awaitEnd(CALL_TIMEOUT);
      System.out.println(rush.tally().counts());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static ClassicRequestBuilder jsonCall(String url, String message) {
    return ClassicRequestBuilder.post(url).setEntity(message, ContentType.APPLICATION_JSON);
  }

  private static void abort(Throwable cause) {
    System.err.println("usher train: a node failed: " + cause);
    Runtime.getRuntime().halt(Node.EXIT_HALTED);
  }
}
