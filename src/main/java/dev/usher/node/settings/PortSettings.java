package dev.usher.node.settings;

import com.typesafe.config.Config;
import dev.usher.node.settings.NodeSettings.ConfigurationException;
import dev.usher.raft.NodeId;
import dev.usher.tls.TlsCredentials.TlsFiles;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where this node listens, and which ports use TLS: {@code listen} and {@code tls}. Ports without
 * TLS beyond loopback addresses are refused unless the operator allows them.
 *
 * @param nodeFiles certificate for the ports between nodes; empty if they have no TLS
 * @param clientFiles certificate for the client port; empty if there is none
 */
public record PortSettings(
    Ports listen,
    Optional<TlsFiles> nodeFiles,
    Optional<TlsFiles> clientFiles,
    PortTls client,
    PortTls operations) {

  /** TLS on a port whose callers are not nodes. */
  public enum PortTls {
    OFF,
    ON,
    /** Callers need a certificate, too. */
    MUTUAL
  }

  /** The addresses of a node's four ports. */
  public record Ports(Address client, Address peer, Address operations, Address cluster) {
    /** Reads an entry of {@code cluster.nodes}. */
    static Ports read(Config node) {
      return new Ports(
          advertised(node, "client"),
          advertised(node, "peer"),
          advertised(node, "operations"),
          advertised(node, "cluster"));
    }

    private static Address advertised(Config node, String name) {
      String host = name + "-host";
      String port = name + "-port";
      return new Address(
          node.getString(node.hasPath(host) ? host : "host"),
          node.getInt(port),
          "usher.cluster.nodes: " + port);
    }
  }

  /** A host name or IP address, and a port. */
  public record Address(String host, int port) {
    /** {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. */
    private static final Pattern FORM =
        Pattern.compile("\\[(.+)](?::(\\d{1,5}))?|([^:]+):(\\d{1,5})");

    private Address(String host, int port, String setting) {
      this(host, port);
      if (port < 1 || port > 65_535) {
        throw new ConfigurationException(setting + " is " + port + "; it must be 1 to 65535");
      }
    }

    /** Reads a setting of {@code listen}; missing parts are taken from the advertised address. */
    static Address listen(Config listen, String name, Address advertised) {
      String text = listen.getString(name);
      if (text.isEmpty()) {
        return advertised;
      }
      var parts = FORM.matcher(text);
      if (!parts.matches()) {
        return new Address(text, advertised.port());
      }
      String host = parts.group(1) == null ? parts.group(3) : parts.group(1);
      String port = parts.group(1) == null ? parts.group(4) : parts.group(2);
      return new Address(
          host,
          port == null ? advertised.port() : Integer.parseInt(port),
          "usher.listen." + name + ": the port");
    }

    /** A host that cannot be resolved does not count as loopback. */
    boolean isLoopback() {
      try {
        return InetAddress.getByName(host).isLoopbackAddress();
      } catch (UnknownHostException e) {
        return false;
      }
    }

    @Override
    public String toString() {
      return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }

  /** URL of a client port. All nodes are expected to use TLS there, or none. */
  public String clientUrl(String address) {
    return (client == PortTls.OFF ? "http://" : "https://") + address;
  }

  private static final String NEXT_STEP =
      ". Create certificates with `usher cert`, and set usher.tls.directory"
          + " (docs/operating/cluster.md, Certificates). For a closed test network there is"
          + " usher.tls.allow-plaintext = on";

  /**
   * Reads the settings.
   *
   * @param advertised where others reach this node
   */
  static PortSettings read(Config usher, NodeId self, Ports advertised) {
    var listen = usher.getConfig("listen");
    var ports =
        new Ports(
            Address.listen(listen, "client", advertised.client()),
            Address.listen(listen, "peer", advertised.peer()),
            Address.listen(listen, "operations", advertised.operations()),
            Address.listen(listen, "cluster", advertised.cluster()));
    var tls = usher.getConfig("tls");
    boolean allowPlaintext = tls.getBoolean("allow-plaintext");
    var nodeFiles = nodeFiles(tls, self);
    if (nodeFiles.isEmpty() && !allowPlaintext) {
      requireLoopback("peer", ports.peer());
      requireLoopback("cluster", ports.cluster());
    }
    return new PortSettings(
        ports,
        nodeFiles,
        nodeFiles.map(files -> clientFiles(tls, files)),
        mode(tls, "client", ports.client(), nodeFiles.isPresent(), allowPlaintext),
        mode(tls, "operations", ports.operations(), nodeFiles.isPresent(), allowPlaintext));
  }

  private static void requireLoopback(String name, Address address) {
    if (!address.isLoopback()) {
      throw new ConfigurationException(
          "the "
              + name
              + " port would listen on "
              + address
              + " without TLS, and anyone who can reach it could control the cluster"
              + NEXT_STEP);
    }
  }

  private static Optional<TlsFiles> nodeFiles(Config tls, NodeId self) {
    if (Stream.of("directory", "ca", "certificate", "key")
        .allMatch(setting -> tls.getString(setting).isEmpty())) {
      return Optional.empty();
    }
    var standard = TlsFiles.ofNode(Path.of(tls.getString("directory")), self.value());
    return Optional.of(
        new TlsFiles(
            file(tls, "ca", standard.authorities()),
            file(tls, "certificate", standard.certificate()),
            file(tls, "key", standard.key())));
  }

  private static TlsFiles clientFiles(Config tls, TlsFiles node) {
    return new TlsFiles(
        node.authorities(),
        file(tls, "client-certificate", node.certificate()),
        file(tls, "client-key", node.key()));
  }

  private static Path file(Config tls, String setting, Path standard) {
    String name = tls.getString(setting);
    return name.isEmpty() ? standard : Path.of(name);
  }

  private static PortTls mode(
      Config tls, String name, Address address, boolean hasCertificate, boolean allowPlaintext) {
    String setting = "usher.tls." + name + "-port";
    String value = tls.getString(name + "-port");
    boolean mayBePlain = address.isLoopback() || allowPlaintext;
    PortTls mode =
        switch (value) {
          case "auto" ->
              address.isLoopback() || (allowPlaintext && !hasCertificate)
                  ? PortTls.OFF
                  : PortTls.ON;
          case "on", "true" -> PortTls.ON;
          case "off", "false" -> PortTls.OFF;
          case "mutual" -> PortTls.MUTUAL;
          default ->
              throw new ConfigurationException(
                  setting + " is " + value + "; it must be auto, on, off or mutual");
        };
    if (mode == PortTls.OFF ? !mayBePlain : !hasCertificate) {
      throw new ConfigurationException(
          "the "
              + name
              + " port would listen on "
              + address
              + (hasCertificate ? " without TLS" : " with TLS, but there is no certificate")
              + NEXT_STEP);
    }
    return mode;
  }
}
