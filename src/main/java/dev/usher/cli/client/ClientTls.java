package dev.usher.cli.client;

import dev.usher.tls.TlsException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Which nodes are called with TLS, and the certificates for it.
 *
 * @param always forces TLS on or off for all nodes. If empty, TLS is used for all nodes when {@code
 *     authorities} or {@code certificate} is set, otherwise only for remote nodes
 * @param authorities PEM file; empty: the public authorities that Java knows
 * @param certificate PEM file with the caller's own certificate, with its {@code key}
 */
public record ClientTls(
    Optional<Boolean> always,
    Optional<Path> authorities,
    Optional<Path> certificate,
    Optional<Path> key) {
  public static final ClientTls DEFAULT =
      new ClientTls(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  public ClientTls {
    if (certificate.isPresent() != key.isPresent()) {
      throw new IllegalArgumentException("a certificate needs its key: --cert FILE --key FILE");
    }
  }

  boolean appliesTo(NodeAddress node) {
    return always.orElseGet(
        () -> authorities.isPresent() || certificate.isPresent() || isForeign(node.host()));
  }

  /** Whether connections to a host leave this machine; true if its name cannot be resolved. */
  public static boolean isForeign(String host) {
    try {
      return !InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return true;
    }
  }

  /** Throws {@link TlsException} if a file is missing or invalid. */
  SslContext context() {
    try {
      var builder = GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK);
      authorities.ifPresent(file -> builder.trustManager(file.toFile()));
      if (certificate.isPresent() && key.isPresent()) {
        builder.keyManager(certificate.get().toFile(), key.get().toFile());
      }
      return builder.build();
    } catch (SSLException | IllegalArgumentException e) {
      throw new TlsException(e.getMessage() + "; expected unencrypted PEM files", e);
    }
  }
}
