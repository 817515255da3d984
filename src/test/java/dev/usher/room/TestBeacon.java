package dev.usher.room;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usher.directory.draw.Lots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** A relay of drand on loopback, with a round every three seconds. */
public final class TestBeacon implements AutoCloseable {
  public static final String CHAIN = "c4".repeat(32);
  static final long GENESIS_SECONDS = 1_700_000_000;

  public volatile boolean isDown;
  volatile UnaryOperator<String> distortion = UnaryOperator.identity();

  private final HttpServer server;
  private final LongSupplier nowMs;

  public TestBeacon(LongSupplier nowMs) {
    this.nowMs = nowMs;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::answer);
    server.start();
  }

  public Beacon client() {
    return new Beacon(
        URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Duration.ofMinutes(1));
  }

  public static String randomness(long round) {
    return HexFormat.of().formatHex(Lots.sha256(signature(round)));
  }

  private static byte[] signature(long round) {
    return Lots.sha256("round " + round);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      long round = path.equals("/info") ? 0 : Long.parseLong(path.substring("/public/".length()));
      if (isDown || (GENESIS_SECONDS + 3 * (round - 1)) * 1000 > nowMs.getAsLong()) {
        exchange.sendResponseHeaders(isDown ? 503 : 404, -1);
        return;
      }
      var json =
          round == 0
              ? "{\"period\":3,\"genesis_time\":%d,\"hash\":\"%s\"}"
                  .formatted(GENESIS_SECONDS, CHAIN)
              : "{\"round\":%d,\"randomness\":\"%s\",\"signature\":\"%s\"}"
                  .formatted(round, randomness(round), HexFormat.of().formatHex(signature(round)));
      var body = distortion.apply(json).getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
