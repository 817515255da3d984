package dev.usher.node.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.backup.SalesClosure;
import dev.usher.cli.local.FreePorts;
import dev.usher.node.settings.NodeSettings;
import dev.usher.node.settings.PortSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationsServerTest {
  private final AtomicReference<Optional<String>> notReadyReason =
      new AtomicReference<>(Optional.of("no leader"));
  private final AtomicReference<Readiness.ShopState> shop =
      new AtomicReference<>(Readiness.ShopState.NOT_NOW);
  private OperationsServer server;
  private int port;

  @BeforeEach
  void start() throws IOException {
    port = FreePorts.take(1).getFirst();
    server = start(notReadyReason::get);
  }

  private OperationsServer start(Supplier<Optional<String>> reason) {
    var address = new PortSettings.Address("127.0.0.1", port);
    return OperationsServer.start(address, Optional.empty(), reason, shop::get, () -> "metric 1\n");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aNodeThatDoesNotServeIsLiveAndSaysWhatIsMissing() throws Exception {
    assertThat(get("/live").statusCode()).isEqualTo(200);
    assertThat(get("/ready").statusCode()).isEqualTo(503);
    assertThat(get("/ready").body()).isEqualTo("no leader\n");
  }

  @Test
  void aNodeThatServesIsReady() throws Exception {
    notReadyReason.set(Optional.empty());

    assertThat(get("/ready").statusCode()).isEqualTo(200);
    assertThat(get("/metrics").body()).isEqualTo("metric 1\n");
  }

  @ParameterizedTest
  @CsvSource({
    "true, false, OPEN, 200",
    "true, false, RESTORED, 200",
    "false, false, OPEN, 503",
    "true, false, BEHIND, 503",
    "true, false, REPLACED, 410",
    "false, false, REPLACED, 410",
    "false, true, OPEN, 410"
  })
  void onlyAMachineOfTheHouseGetsVisitors(
      boolean isReady, boolean isRemoved, SalesClosure.State closure, int status) throws Exception {
    shop.set(Readiness.ShopState.of(isReady, isRemoved, closure));

    assertThat(get("/shop").statusCode()).isEqualTo(status);
  }

  @Test
  void anotherPathIsNotFoundAndToldWhatThereIs() throws Exception {
    assertThat(get("/ready/or/not").statusCode()).isEqualTo(404);
    assertThat(get("/live/x").body()).contains("/live, /ready, /shop and /metrics");
  }

  @Test
  void halfSentRequestsDoNotKeepProbesWaiting() throws Exception {
    var halves = new ArrayList<Socket>();
    try {
      for (int i = 0; i < 50; i++) {
        var half = new Socket(InetAddress.getLoopbackAddress(), port);
        halves.add(half);
        half.getOutputStream().write("GET /live HTTP/1.1\r\nHost:".getBytes(US_ASCII));
      }
      assertThat(get("/live").statusCode()).isEqualTo(200);
    } finally {
      for (var half : halves) {
        half.close();
      }
    }
  }

  @Test
  void aBusyPortIsNamed() {
    assertThatThrownBy(() -> start(Optional::empty))
        .isInstanceOf(NodeSettings.ConfigurationException.class)
        .hasMessageContaining("operations port 127.0.0.1:" + port + " is in use");
  }

  private HttpResponse<String> get(String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    try (var client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
  }
}
