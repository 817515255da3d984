package dev.usher.e2e;

import static dev.usher.e2e.EndToEndFixture.LONG_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Joiner;
import dev.usher.app.testing.TextClient;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.FreePorts;
import dev.usher.tools.scenario.Poll;
import dev.usher.webhook.TestWebhookReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example of a company's own site sells through the shipped proxy, in front of three nodes. */
class SiteExampleIT {
  private static final String PROXY = "127.0.0.1";
  private static final int ORDERS = 12;

  @TempDir Path dir;
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private ProxyMachines machines;
  @AutoClose private EndToEndFixture fixture;
  private String site;
  private Process process;

  @AfterEach
  void stopSite() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  void theSiteChargesOnceAndRefundsWhileTheLeaderIsKilled() throws Exception {
    site = "http://127.0.0.1:" + FreePorts.take(1).getFirst();
    machines = new ProxyMachines(dir, FreePorts.take(1).getFirst());
    fixture =
        EndToEndFixture.open(3, ClusterLayoutWriter::withClientTls, TestWebhookReceiver.SETTING);
    machines.install(
        PROXY,
        Joiner.on(',').join(fixture.cluster().layout().clientAddresses()),
        fixture.node("node-1").clientAuthority().orElseThrow());
    machines.configure(PROXY, "");
    var certificate = machines.giveLocalCertificate(PROXY);
    var operator = new TextClient(fixture.sale().operator());
    var key = operator.call("CreateApiKey", "api_key { display_name: 'Site' roles: ROLE_SITE }");
    operator.call(
        "CreateWebhookEndpoint",
        "webhook_endpoint { uri: '%s/webhook' types: 'site_refund_due' }",
        site);
    startSite(key.get("secret").asText(), certificate);
    var seats = Stream.generate(fixture::freshSeat).limit(ORDERS).toList();
    var first = order(0, seats.getFirst()).join();
    var leaders = new LeaderKills(fixture);
    var leader = leaders.current();

    var orders = IntStream.range(1, ORDERS).mapToObj(i -> order(i, seats.get(i))).toList();
    leaders.kill(leader);

    assertThat(orders.stream().map(CompletableFuture::join))
        .allSatisfy(outcome -> assertThat(outcome.path("tickets")).as("%s", outcome).hasSize(1));
    assertThat(order(0, seats.getFirst()).join()).isEqualTo(first);
    assertThat(order(ORDERS, seats.getFirst()).join().path("refused").asText())
        .isEqualTo("SEAT_UNAVAILABLE");
    assertThat(fixture.bookedSeats()).containsExactlyInAnyOrderElementsOf(seats);
    assertThat(keptCents()).hasSize(ORDERS).containsOnly(keptCents().getFirst()).doesNotContain(0);

    operator.call("CancelEvent", "name: '%s' reason: 'Storm'", fixture.event());

    assertThat(
            Poll.untilTrue(
                LONG_TIMEOUT,
                () ->
                    keptCents().stream().allMatch(cents -> cents == 0)
                        && !operator.call("GetOwedReport", "").has("items")))
        .isTrue();
    assertThat(fixture.reconcile().getDifferencesList()).isEmpty();
  }

  private void startSite(String key, Path certificate) throws IOException {
    var command =
        new ProcessBuilder("docs/examples/run", "site")
            .redirectError(ProcessBuilder.Redirect.appendTo(dir.resolve("site.log").toFile()));
    var variables = command.environment();
    variables.keySet().removeIf(name -> name.startsWith("USHER_"));
    variables.put("USHER_TOKEN", key);
    variables.put("USHER_TARGET", "ipv4:" + PROXY + ":" + machines.httpsPort);
    variables.put("USHER_CA", certificate.toString());
    variables.put("SITE_PORT", Integer.toString(URI.create(site).getPort()));
    variables.put("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath().toString());
    process = command.start();
    assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("Listening at " + site);
  }

  private CompletableFuture<JsonNode> order(int number, String seat) {
    var name = seat.split("/", -1);
    var wish =
        "{'user': {'id': '%d', 'email': 'user-%1$d@load.invalid'}, 'event': '%s', 'seats': ['%s']}"
            .formatted(number, name[1], name[3])
            .replace('\'', '"');
    return send(request("/orders/SHOP-" + number).PUT(HttpRequest.BodyPublishers.ofString(wish)));
  }

  /** Returns what the site's provider has kept of each payment. */
  private List<Integer> keptCents() {
    return send(request("/payments")).join().findValues("cents").stream()
        .map(JsonNode::asInt)
        .toList();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(site + path))
        .version(HttpClient.Version.HTTP_1_1)
        .timeout(LONG_TIMEOUT);
  }

  private CompletableFuture<JsonNode> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), BodyHandlers.ofString())
        .thenApply(response -> {
          try {
            return new ObjectMapper().readTree(response.body());
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }
}
