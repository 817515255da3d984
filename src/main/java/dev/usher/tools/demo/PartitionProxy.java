package dev.usher.tools.demo;

import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessSpec;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/**
 * The network between the nodes. They reach each other through ports of this process, which relays
 * their connections and can cut a node off: nothing arrives at it or from it, and its connections
 * stay open, as when a network loses all packets. Clients still reach the node. Thread-safe.
 */
final class PartitionProxy implements AutoCloseable {
  /** The ports that nodes use among themselves, and where they listen for them. */
  private static final String PEER_PORT = "peer-port";

  private static final String CLUSTER_PORT = "cluster-port";

  /** Lists the connections of this machine; shows which node opened each. Linux only. */
  private static final List<Path> CONNECTION_TABLES =
      List.of(Path.of("/proc/net/tcp6"), Path.of("/proc/net/tcp"));

  private static final int LOCAL_ADDRESS = 1;
  private static final int REMOTE_ADDRESS = 2;
  private static final int INODE = 9;

  /** Further connections are closed. Nodes that are cut off keep trying to connect. */
  private static final int MAX_CONNECTIONS = 1_000;

  private static final int BACKLOG = 50;
  private static final int BUFFER_BYTES = 64 * 1024;

  private final LocalCluster cluster;
  private final List<ServerSocket> relays = new ArrayList<>();

  /** Not virtual threads: on a busy machine they would wait for each other and delay heartbeats. */
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("node-network").factory());

  private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition reconnected = lock.newCondition();

  /** Names of nodes; guarded by the lock. */
  private final Set<String> cutOff = new HashSet<>();

  /**
   * A connection between two nodes.
   *
   * @param caller empty if another process has opened it
   */
  private record Link(Optional<String> caller, String callee) {}

  private PartitionProxy(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Inserts itself between the nodes, by changing their configuration. Call it before the cluster's
   * first start.
   *
   * @return empty if this system cannot report which process owns a connection
   */
  static Optional<PartitionProxy> between(LocalCluster cluster) {
    if (!CONNECTION_TABLES.stream().allMatch(Files::isReadable)) {
      return Optional.empty();
    }
    var network = new PartitionProxy(cluster);
    try {
      network.configure();
    } catch (IOException e) {
      network.close();
      throw new CliException(
          ExitCode.FAILED, "cannot set up the network between the nodes (" + e.getMessage() + ")");
    }
    return Optional.of(network);
  }

  private void configure() throws IOException {
    var nodes = cluster.layout().nodes();
    var addresses = new ArrayList<String>();
    for (var node : nodes) {
      var settings = new ArrayList<String>();
      for (var port : node.ports()) {
        boolean isRelayed = port.setting().equals(PEER_PORT) || port.setting().equals(CLUSTER_PORT);
        int number = isRelayed ? openRelay(node, port.number()) : port.number();
        settings.add(port.setting() + " = " + number);
      }
      addresses.add(
          "{ id = %s, host = \"%s\", %s }"
              .formatted(node.name(), node.host(), String.join(", ", settings)));
    }
    for (var node : nodes) {
      var listen =
          node.ports().stream()
              .collect(Collectors.toMap(ProcessSpec.Port::setting, ProcessSpec.Port::number));
      Files.writeString(
          node.config(),
          """
          # The nodes reach each other through the demo's process.
          usher.cluster.nodes = [
            %s
          ]
          usher.listen { peer = "%s:%d", cluster = "%s:%d" }
          """
              .formatted(
                  String.join("\n  ", addresses),
                  node.host(),
                  listen.get(PEER_PORT),
                  node.host(),
                  listen.get(CLUSTER_PORT)),
          StandardOpenOption.APPEND);
    }
  }

  private int openRelay(ProcessSpec node, int port) throws IOException {
    var relay = new ServerSocket();
    relays.add(relay);
    relay.bind(new InetSocketAddress(node.host(), 0), BACKLOG);
    threads.execute(() -> accept(relay, node, port));
    return relay.getLocalPort();
  }

  private void accept(ServerSocket relay, ProcessSpec node, int port) {
    try {
      while (true) {
        var caller = relay.accept();
        if (connections.tryAcquire()) {
          threads.execute(() -> connect(caller, node, port));
        } else {
          caller.close();
        }
      }
    } catch (IOException closed) {
      // The demo ends.
    }
  }

  private void connect(Socket caller, ProcessSpec node, int port) {
    try (caller;
        var callee = new Socket()) {
      var link = new Link(owner(caller), node.name());
      awaitPassage(link);
      callee.connect(new InetSocketAddress(node.host(), port));
      caller.setTcpNoDelay(true);
      callee.setTcpNoDelay(true);
      var back = threads.submit(() -> relay(callee, caller, link));
      relay(caller, callee, link);
      back.get();
    } catch (IOException e) {
      // The callee does not listen. The caller notices that its connection is closed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the demo ends
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      connections.release();
    }
  }

  /** Relays data until one of the nodes closes the connection. */
  private void relay(Socket from, Socket to, Link link) {
    try {
      var buffer = new byte[BUFFER_BYTES];
      var in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        awaitPassage(link);
        to.getOutputStream().write(buffer, 0, count);
      }
      awaitPassage(link);
      to.shutdownOutput();
    } catch (IOException e) {
      close(from);
      close(to);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the demo ends
    }
  }

  private static void close(Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing is left to close.
    }
  }

  private void awaitPassage(Link link) throws InterruptedException {
    lock.lock();
    try {
      while (cutOff.contains(link.callee()) || link.caller().filter(cutOff::contains).isPresent()) {
        reconnected.await();
      }
    } finally {
      lock.unlock();
    }
  }

  /** The node that has opened a connection to this process. */
  private Optional<String> owner(Socket connection) throws IOException {
    String from = ":%04X".formatted(connection.getPort());
    String to = ":%04X".formatted(connection.getLocalPort());
    for (Path table : CONNECTION_TABLES) {
      for (String line : Files.readAllLines(table)) {
        var fields = line.strip().split("\\s+", -1);
        if (fields.length > INODE
            && fields[LOCAL_ADDRESS].endsWith(from)
            && fields[REMOTE_ADDRESS].endsWith(to)) {
          return owner("socket:[" + fields[INODE] + "]");
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> owner(String socket) throws IOException {
    for (var node : cluster.layout().nodes()) {
      var process = cluster.running(node);
      if (process.isPresent() && hasOpen(process.get().pid(), socket)) {
        return Optional.of(node.name());
      }
    }
    return Optional.empty();
  }

  private static boolean hasOpen(long pid, String socket) throws IOException {
    try (var files = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "fd"))) {
      for (Path file : files) {
        try {
          if (Files.readSymbolicLink(file).toString().equals(socket)) {
            return true;
          }
        } catch (NoSuchFileException closed) {
          // Closed since the directory was read.
        }
      }
      return false;
    } catch (NoSuchFileException ended) {
      return false;
    }
  }

  void cutOff(String node) {
    lock.lock();
    try {
      cutOff.add(node);
    } finally {
      lock.unlock();
    }
  }

  /** Data sent in the meantime arrives now, as with TCP retransmission. */
  void reconnect(String node) {
    lock.lock();
    try {
      cutOff.remove(node);
      reconnected.signalAll();
    } finally {
      lock.unlock();
    }
  }

  boolean isCutOff(String node) {
    lock.lock();
    try {
      return cutOff.contains(node);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    relays.forEach(PartitionProxy::close);
    threads.shutdownNow();
  }
}
