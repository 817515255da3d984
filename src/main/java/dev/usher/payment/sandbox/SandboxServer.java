package dev.usher.payment.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.payment.sandbox.StripeApiError.ApiException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.HttpProcessors;
import org.apache.hc.core5.http.impl.io.DefaultBHttpServerConnection;
import org.apache.hc.core5.http.impl.io.HttpService;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.http.io.support.BasicHttpServerExpectationDecorator;
import org.apache.hc.core5.http.message.BasicClassicHttpResponse;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the {@link SandboxApi} over HTTP/1.1, with a virtual thread for each connection. Never
 * logs a body.
 */
final class SandboxServer implements AutoCloseable {
  /** The most open connections. Further clients wait in the kernel's backlog. */
  static final int MAX_CONNECTIONS = 4_096;

  private static final Logger LOG = LoggerFactory.getLogger(SandboxServer.class);
  private static final int MAX_BODY_BYTES = 64 << 10;
  private static final int IDLE_TIMEOUT_MS = 60_000;
  private static final Duration ACCEPT_BACKOFF = Duration.ofSeconds(1);

  /** With the chunk size hint, headers and body leave in one packet. */
  static final Http1Config HTTP =
      Http1Config.custom()
          .setMaxLineLength(8 << 10)
          .setMaxHeaderCount(64)
          .setChunkSizeHint(8 << 10)
          .build();

  private final ServerSocket listener;
  private final SandboxApi api;
  private final HttpService service;
  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private SandboxServer(ServerSocket listener, SandboxApi api) {
    this.listener = listener;
    this.api = api;
    this.service =
        new HttpService(
            HttpProcessors.server("usher-sandbox"),
            new BasicHttpServerExpectationDecorator(
                (request, reply, context) -> reply.submitResponse(toHttp(handle(request)))));
  }

  /**
   * @param listener is bound; closed with the server
   */
  static SandboxServer start(ServerSocket listener, SandboxApi api) {
    var server = new SandboxServer(listener, api);
    server.threads.execute(server::acceptAll);
    return server;
  }

  int port() {
    return listener.getLocalPort();
  }

  private void acceptAll() {
    try {
      while (!listener.isClosed()) {
        connections.acquire();
        try {
          startServing(listener.accept());
        } catch (IOException e) {
          connections.release();
          if (!listener.isClosed()) {
            LOG.warn("connection=not-accepted reason={}", e.getMessage());
            Thread.sleep(ACCEPT_BACKOFF);
          }
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void startServing(Socket socket) throws IOException {
    try {
      threads.execute(() -> serve(socket));
    } catch (RejectedExecutionException closed) {
      socket.close();
    }
  }

  private void serve(Socket socket) {
    try (socket;
        var connection = new DefaultBHttpServerConnection("http", HTTP)) {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(IDLE_TIMEOUT_MS);
      connection.bind(socket);
      while (connection.isOpen() && !listener.isClosed()) {
        service.handleRequest(connection, HttpCoreContext.create());
      }
    } catch (IOException | HttpException e) {
      LOG.debug("connection=ended reason={}", e.getClass().getSimpleName());
    } finally {
      connections.release();
    }
  }

  private Response handle(ClassicHttpRequest http) throws IOException {
    try {
      return api.handle(toRequest(http));
    } catch (ApiException e) {
      return Response.of(e.error());
    } catch (RuntimeException e) {
      // The exception's message may quote the request.
      LOG.error(
          "request=failed reason={} at={}", e.getClass().getName(), List.of(e.getStackTrace()));
      return Response.of(StripeApiError.api(500, "internal_error", "The request failed."));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the sandbox is closed", e);
    }
  }

  private static Request toRequest(ClassicHttpRequest http) throws IOException {
    // The target is not parsed as a URI, since Stripe's own client sends expand[] unescaped.
    var target = http.getPath().split("\\?", 2);
    var query = target.length == 2 ? target[1] : "";
    return new Request(
        http.getMethod(),
        target[0],
        http.getMethod().equals("POST") ? body(http) : query,
        header(http, "Authorization").orElse(""),
        header(http, "Idempotency-Key"),
        header(http, "Stripe-Version"));
  }

  private static String body(ClassicHttpRequest http) throws IOException {
    if (http.getEntity() == null) {
      return "";
    }
    byte[] body = http.getEntity().getContent().readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      throw StripeApiError.bodyTooLong().toException();
    }
    return new String(body, UTF_8);
  }

  private static Optional<String> header(ClassicHttpRequest http, String name) {
    return Optional.ofNullable(http.getFirstHeader(name)).map(Header::getValue);
  }

  private static ClassicHttpResponse toHttp(Response response) {
    var http = new BasicClassicHttpResponse(response.status());
    response.headers().forEach(http::addHeader);
    http.setEntity(new StringEntity(response.body(), contentType(response.format())));
    return http;
  }

  private static ContentType contentType(Response.Format format) {
    return switch (format) {
      case JSON -> ContentType.APPLICATION_JSON;
      case HTML -> ContentType.create("text/html", UTF_8);
      case TEXT -> ContentType.create("text/plain", UTF_8);
      case CSS -> ContentType.create("text/css", UTF_8);
      case SCRIPT -> ContentType.create("application/javascript", UTF_8);
    };
  }

  /** Closes all connections: interrupting a virtual thread closes the socket that it waits for. */
  @Override
  public void close() {
    Closer.closeQuietly(listener);
    threads.shutdownNow();
    threads.close();
  }
}
