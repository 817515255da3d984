package dev.usher.tools.onsale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.cli.client.NodeAddress;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
  @Test
  void theDefaultCrowdFitsInto20000Files() {
    var crowd = new OpenFiles(6_600, BrowserSockets.limitFor(true, 3), 600, false);

    assertThatCode(() -> crowd.requireWithin(20_000)).doesNotThrowAnyException();
  }

  @Test
  void aRefusalNamesTheLimitThatIsNeededAndTheCrowdThatFits() {
    assertThatThrownBy(() -> new OpenFiles(18_000, 1, 1_000, true).requireWithin(20_000))
        .hasMessageContainingAll("ulimit -n 23700", "may have 20000", "at most 14300 come");
    assertThat(new OpenFiles(14_300, 1, 1_000, true).needed()).isEqualTo(20_000);
  }

  @Test
  void aSocketCountsUntilItsHandshakeHasEnded() throws IOException {
    var sockets = new BrowserSockets(1);
    try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        var network = new BrowserNetwork()) {
      var server = new NodeAddress("127.0.0.1", silent.getLocalPort());
      var connection = new BrowserConnection(network, server, true, sockets);
      assertThatThrownBy(() -> connection.send(new RequestOptions().setURI("/"), new byte[0], 1))
          .isInstanceOf(SocketTimeoutException.class);
      connection.close();

      var next = sockets.take().toCompletableFuture();
      assertThat(connection.another(server)).isEmpty();
      assertThat(next).isNotDone();

      silent.accept().close();
      next.join();
      assertThat(sockets.hasFree()).isFalse();
      sockets.giveBack();
      assertThat(connection.another(server)).isPresent();
    }
  }
}
