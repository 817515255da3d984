package dev.usher.cli.local;

import dev.usher.cli.client.NodeAddress;
import dev.usher.tls.TlsCredentials.TlsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One process of a local cluster.
 *
 * @param name {@code node-1} or {@code sandbox}
 * @param config configuration file
 * @param host address to listen on
 * @param ports ports to listen on
 * @param dataDir data directory
 * @param runDir directory of the log and the pid file
 * @param joins whether the node waits until it is added to the cluster
 * @param certificate files of a node with TLS
 * @param tlsPorts the {@code ports} that clients and monitoring call with TLS
 */
public record ProcessSpec(
    String name,
    Path config,
    String host,
    List<Port> ports,
    Path dataDir,
    Path runDir,
    boolean joins,
    Optional<TlsFiles> certificate,
    Set<String> tlsPorts) {
  /** Name of the payment sandbox. */
  public static final String SANDBOX = "sandbox";

  /** A port and its name in the configuration. */
  public record Port(String setting, int number) {}

  public ProcessSpec {
    ports = List.copyOf(ports);
    tlsPorts = Set.copyOf(tlsPorts);
  }

  /** A joining node counts as a member once it has been started for the first time. */
  boolean isMember() {
    return !joins || hasRunBefore();
  }

  public boolean hasRunBefore() {
    return Files.isDirectory(dataDir.resolve("log"));
  }

  boolean isSandbox() {
    return name.equals(SANDBOX);
  }

  /**
   * Arguments of {@code usher.jar}.
   *
   * @param nodeProgram the first argument for a node, usually {@code node}
   */
  List<String> arguments(String nodeProgram) {
    return List.of(isSandbox() ? SANDBOX : nodeProgram, "--config", config.toString());
  }

  public Path log() {
    return runDir.resolve(isSandbox() ? "sandbox.log" : "node.log");
  }

  Path pidFile() {
    return runDir.resolve(isSandbox() ? "sandbox.pid" : "node.pid");
  }

  private Optional<Integer> port(String setting) {
    return ports.stream().filter(p -> p.setting().equals(setting)).map(Port::number).findFirst();
  }

  /** Port for clients: gRPC for a node, HTTP for the sandbox. */
  public int clientPort() {
    return port(isSandbox() ? "port" : "client-port").orElseThrow();
  }

  /** Address for clients. */
  public NodeAddress clientAddress() {
    return new NodeAddress(host, clientPort());
  }

  /** Port for other nodes. */
  public int peerPort() {
    return port("peer-port").orElseThrow();
  }

  /** Port for {@code /live}, {@code /ready} and {@code /metrics}. */
  public int operationsPort() {
    return port("operations-port").orElseThrow();
  }

  /** Base URL of the operations port. */
  String operationsUrl() {
    return (tlsPorts.contains("operations-port") ? "https://" : "http://")
        + new NodeAddress(host, operationsPort());
  }

  /** Certificate that clients need to trust the client port; empty if it has no TLS. */
  public Optional<Path> clientAuthority() {
    return certificate.filter(any -> tlsPorts.contains("client-port")).map(TlsFiles::authorities);
  }
}
