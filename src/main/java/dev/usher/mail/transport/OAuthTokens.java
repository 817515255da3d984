package dev.usher.mail.transport;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.mail.transport.MailTransport.RelayException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Gets access tokens for XOAUTH2 from a token endpoint (RFC 6749), and renews them. Blocks. */
public final class OAuthTokens implements SmtpRelay.Credentials {
  private static final Duration EXPIRY_MARGIN = Duration.ofMinutes(1);
  private static final int DEFAULT_LIFETIME_SECONDS = 600;
  private static final int MAX_RESPONSE_BYTES = 64 << 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * Its secrets are read for each request.
   *
   * @param scope may be empty
   * @param refreshToken without one, the client acts for itself (section 4.4)
   */
  public record Client(
      URI tokenUrl,
      String id,
      Supplier<String> secret,
      String scope,
      Optional<Supplier<String>> refreshToken) {}

  private final Client client;
  private final Duration timeout;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();
  private String token = "";
  private Instant renewTime = Instant.MIN;

  public OAuthTokens(Client client, Duration timeout, InstantSource clock) {
    this.client = client;
    this.timeout = timeout;
    this.clock = clock;
  }

  @Override
  public String secret() throws RelayException {
    lock.lock();
    try {
      var now = clock.instant();
      if (!now.isBefore(renewTime)) {
        var answer = request();
        token = answer.path("access_token").asText();
        if (token.isEmpty()) {
          // Only the error's code, since its description may quote a secret.
          var error = answer.path("error").asText();
          throw failure(error.matches("\\w{1,40}") ? error : "its answer has none");
        }
        int seconds = answer.path("expires_in").asInt(DEFAULT_LIFETIME_SECONDS);
        renewTime = now.plusSeconds(seconds).minus(EXPIRY_MARGIN);
      }
      return token;
    } finally {
      lock.unlock();
    }
  }

  void forget() {
    lock.lock();
    try {
      renewTime = Instant.MIN;
    } finally {
      lock.unlock();
    }
  }

  private String form() {
    return "grant_type="
        + (client.refreshToken().isPresent() ? "refresh_token" : "client_credentials")
        + field("refresh_token", client.refreshToken().map(Supplier::get).orElse(""))
        + field("client_id", client.id())
        + field("client_secret", client.secret().get())
        + field("scope", client.scope());
  }

  private static String field(String name, String value) {
    return value.isEmpty()
        ? ""
        : "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  private JsonNode request() throws RelayException {
    try {
      var connection = (HttpURLConnection) client.tokenUrl().toURL().openConnection();
      try {
        return post(connection);
      } finally {
        connection.disconnect();
      }
    } catch (JsonProcessingException e) {
      throw failure("its answer is not JSON");
    } catch (IOException e) {
      throw failure(e.toString());
    }
  }

  private JsonNode post(HttpURLConnection connection) throws IOException {
    connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
    connection.setRequestProperty("Accept", "application/json");
    connection.setDoOutput(true);
    connection.getOutputStream().write(form().getBytes(StandardCharsets.UTF_8));
    int status = connection.getResponseCode();
    var body =
        status == HttpURLConnection.HTTP_OK
            ? connection.getInputStream()
            : connection.getErrorStream();
    if (body == null) {
      throw new IOException("status " + status);
    }
    return JSON.readTree(body.readNBytes(MAX_RESPONSE_BYTES));
  }

  private RelayException failure(String why) {
    return new RelayException(
        "%s gives no token (%s); check usher.mail.smtp.oauth"
            .formatted(client.tokenUrl().getHost(), why));
  }
}
