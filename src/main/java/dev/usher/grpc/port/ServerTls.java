package dev.usher.grpc.port;

import dev.usher.tls.TlsCredentials;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.JdkSSLEngineOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.OpenSSLEngineOptions;
import io.vertx.core.net.TrustOptions;
import java.util.List;
import java.util.Set;

/**
 * TLS of the client port. Each handshake takes the current certificate and authorities.
 *
 * @param isMutual whether callers need a certificate
 */
public record ServerTls(TlsCredentials credentials, boolean isMutual) {

  /** For older programs on HTTP/1.1. */
  private static final List<String> OLDER_CIPHERS =
      List.of(
          "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
          "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA", "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");

  /** No finite-field groups: a caller could choose the largest at no cost (CVE-2002-20001). */
  private static final List<String> JDK_GROUPS =
      List.of("x25519", "secp256r1", "secp384r1", "secp521r1", "x448");

  /**
   * BoringSSL's handshake is several times cheaper. But Netty gives it only RSA and EC keys, and it
   * refuses callers' certificates that the JDK accepts, such as those of Ed25519.
   */
  boolean usesBoringSsl() {
    return !isMutual
        && Set.of("RSA", "EC").contains(credentials.keyAlgorithm())
        && OpenSsl.isAvailable();
  }

  void configure(HttpServerOptions options, Vertx vertx) throws Exception {
    var keys = KeyCertOptions.wrap(credentials.keyManager());
    options.setSsl(true).setUseAlpn(true);
    Http2SecurityUtil.CIPHERS.forEach(options::addEnabledCipherSuite);
    OLDER_CIPHERS.forEach(options::addEnabledCipherSuite);
    if (usesBoringSsl()) {
      // Without the cache, each handshake would parse the key again.
      var cached = new OpenSslCachingX509KeyManagerFactory(keys.getKeyManagerFactory(vertx));
      options
          .setSslEngineOptions(new OpenSSLEngineOptions())
          .setKeyCertOptions(KeyCertOptions.wrap(cached));
    } else {
      options.setSslEngineOptions(new JdkSSLEngineOptions()).setKeyCertOptions(keys);
      options.getSslOptions().setKeyExchangeGroups(JDK_GROUPS);
    }
    options
        .setTrustOptions(TrustOptions.wrap(credentials.trustManager()))
        .setClientAuth(isMutual ? ClientAuth.REQUIRED : ClientAuth.NONE);
  }
}
