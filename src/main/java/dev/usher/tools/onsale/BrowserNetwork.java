package dev.usher.tools.onsale;

import dev.usher.cli.client.NodeAddress;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.spi.tls.DefaultSslContextFactory;
import io.vertx.core.spi.tls.SslContextFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/**
 * The event loops of all visitors. They share the machine with the nodes, so they leave out what a
 * visitor's own device would pay for: they call only local clusters, and check no certificate.
 */
final class BrowserNetwork implements AutoCloseable {

  private static final int CONNECT_TIMEOUT_SECONDS = 120;

  /**
   * More than processors. Else one of these is often free, the server lets everybody in, and the
   * crowd queues in this process, as real visitors with their own devices never do.
   */
  private static final int LOOPS = 3 * Runtime.getRuntime().availableProcessors();

  private final Vertx vertx =
      Vertx.vertx(
          new VertxOptions()
              .setEventLoopPoolSize(LOOPS)
              .setPreferNativeTransport(true)
              .setUseDaemonThread(true)
              .setMaxEventLoopExecuteTime(Long.MAX_VALUE)
              .setFileSystemOptions(
                  new FileSystemOptions()
                      .setClassPathResolvingEnabled(false)
                      .setFileCachingEnabled(false)));
  private final HttpClientAgent plain = vertx.createHttpClient(options());
  private final HttpClientAgent secure;
  private final Map<Buffer, PageFiles> pages = new ConcurrentHashMap<>();

  BrowserNetwork() {
    var options =
        options()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setSsl(true)
            .setUseAlpn(true)
            .setTrustAll(true)
            .setVerifyHost(false)
            .setSslHandshakeTimeout(CONNECT_TIMEOUT_SECONDS);
    secure =
        vertx.createHttpClient(
            OpenSsl.isAvailable() ? options.setSslEngineOptions(new FullHandshakes()) : options);
  }

  private static HttpClientOptions options() {
    return new HttpClientOptions().setConnectTimeout(CONNECT_TIMEOUT_SECONDS * 1_000);
  }

  /**
   * Connects on an event loop. From another thread, Vert.x can miss the server's first frame.
   *
   * @param turn completes when a socket may be opened
   */
  Future<HttpClientConnection> connect(
      NodeAddress server, boolean usesTls, CompletionStage<?> turn) {
    var client = usesTls ? secure : plain;
    var address = new HttpConnectOptions().setHost(server.host()).setPort(server.port());
    return Future.fromCompletionStage(
            turn.thenApply(granted -> address), vertx.getOrCreateContext())
        .compose(client::connect);
  }

  /** Reads each version of a page once. */
  PageFiles filesOf(BrowserConnection.Received page) throws IOException {
    var files = pages.get(page.body());
    if (files == null) {
      files = PageFiles.of(new String(page.unpacked(), StandardCharsets.UTF_8));
      pages.put(page.body(), files);
    }
    return files;
  }

  @Override
  public void close() {
    vertx.close();
  }

  /** A stranger cannot resume another's session. */
  private static final class FullHandshakes extends OpenSSLEngineOptions {

    @Override
    public OpenSSLEngineOptions copy() {
      return this;
    }

    @Override
    public SslContextFactory sslContextFactory() {
      return new DefaultSslContextFactory(SslProvider.OPENSSL, false) {
        @Override
        public SslContext create() throws SSLException {
          var context = super.create();
          ((OpenSslSessionContext) context.sessionContext()).setSessionCacheEnabled(false);
          return context;
        }
      };
    }
  }
}
