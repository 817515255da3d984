package dev.usher.node;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import dev.usher.grpc.port.ClientPort;
import dev.usher.grpc.port.ServerTls;
import dev.usher.node.settings.PortSettings;
import dev.usher.node.settings.PortSettings.PortTls;
import dev.usher.tls.TlsCredentials;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * The certificates of this node, and TLS for the ports whose callers are not nodes.
 *
 * @param nodes for the ports between nodes; empty if they have no TLS
 */
record NodeTls(PortSettings ports, Optional<TlsCredentials> nodes, Optional<TlsCredentials> clients)
    implements AutoCloseable {

  /** Throws {@link dev.usher.tls.TlsException} if a file is missing or invalid. */
  static NodeTls load(PortSettings ports) {
    var nodes = ports.nodeFiles().map(TlsCredentials::load);
    return new NodeTls(
        ports,
        nodes,
        ports.clientFiles().equals(ports.nodeFiles())
            ? nodes
            : ports.clientFiles().map(TlsCredentials::load));
  }

  ClientPort.PortOptions clientPort() {
    var address = ports.listen().client();
    return new ClientPort.PortOptions(
        new InetSocketAddress(address.host(), address.port()),
        clients
            .filter(any -> ports.client() != PortTls.OFF)
            .map(credentials -> new ServerTls(credentials, ports.client() == PortTls.MUTUAL)));
  }

  /** Empty for plain HTTP. */
  Optional<HttpsConfigurator> operationsPort() {
    return ports.operations() == PortTls.OFF
        ? Optional.empty()
        : nodes.map(credentials -> configurator(credentials, ports.operations()));
  }

  private static HttpsConfigurator configurator(TlsCredentials credentials, PortTls mode) {
    return new HttpsConfigurator(credentials.sslContext()) {
      @Override
      public void configure(HttpsParameters parameters) {
        parameters.setSSLParameters(serverParameters(getSSLContext(), mode));
      }
    };
  }

  /**
   * Without the finite-field groups: a client could choose the largest at no cost to itself, and
   * make each handshake many times as expensive (CVE-2002-20001).
   */
  static SSLParameters serverParameters(SSLContext context, PortTls mode) {
    var engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    var parameters = engine.getSSLParameters();
    parameters.setNeedClientAuth(mode == PortTls.MUTUAL);
    parameters.setNamedGroups(
        Stream.of(parameters.getNamedGroups())
            .filter(group -> !group.startsWith("ffdhe"))
            .toArray(String[]::new));
    return parameters;
  }

  @Override
  public void close() {
    nodes.ifPresent(TlsCredentials::close);
    clients.ifPresent(TlsCredentials::close);
  }
}
