package dev.usher.mail;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.mail.transport.OAuthTokens;
import dev.usher.mail.transport.SmtpRelay;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The token endpoint numbers its tokens, and the relay takes one of them. */
class OAuthLoginTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose private final TestMailServer server = new TestMailServer();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer endpoint = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private Instant now = Instant.EPOCH;

  OAuthLoginTest() throws IOException {
    endpoint.createContext(
        "/",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          boolean isRevoked = requests.getLast().contains("revoked");
          var answer =
              isRevoked
                  ? "{\"error\": \"invalid_grant\"}"
                  : "{\"access_token\": \"t" + requests.size() + "\", \"expires_in\": 3600}";
          exchange.sendResponseHeaders(isRevoked ? 400 : 200, 0);
          exchange.getResponseBody().write(answer.getBytes(UTF_8));
          exchange.close();
        });
    endpoint.start();
  }

  @AfterEach
  void stop() {
    endpoint.stop(0);
  }

  private OAuthTokens tokens(Optional<Supplier<String>> refreshToken) {
    var url = URI.create("http://127.0.0.1:" + endpoint.getAddress().getPort());
    return new OAuthTokens(
        new OAuthTokens.Client(url, "app", () -> "a&b", "mail", refreshToken), TIMEOUT, () -> now);
  }

  private SmtpRelay relay(OAuthTokens tokens) {
    return new SmtpRelay(
        new SmtpRelay.Server("127.0.0.1", server.port(), SmtpRelay.Tls.OFF, "usher", TIMEOUT),
        tokens,
        "node");
  }

  @Test
  void aTokenIsUsedUntilShortlyBeforeItExpires() throws RelayException {
    var tokens = tokens(Optional.empty());
    assertThat(List.of(tokens.secret(), tokens.secret())).containsOnly("t1");

    now = now.plusSeconds(3590);

    assertThat(tokens.secret()).isEqualTo("t2");
    assertThat(requests)
        .containsOnly("grant_type=client_credentials&client_id=app&client_secret=a%26b&scope=mail");
  }

  @Test
  void aTokenThatTheRelayRefusesIsReplacedAtOnce() throws RelayException {
    server.addLogin("usher", "t2");

    relay(tokens(Optional.of(() -> "r"))).open().close();

    assertThat(requests)
        .hasSize(2)
        .allMatch(form -> form.startsWith("grant_type=refresh_token&refresh_token=r&"));
  }

  @Test
  void aRefusedGrantStopsMailAndIsNamed() {
    assertThatThrownBy(relay(tokens(Optional.of(() -> "revoked")))::open)
        .isInstanceOf(RelayException.class)
        .hasMessageContainingAll("invalid_grant", "usher.mail.smtp.oauth");
  }
}
