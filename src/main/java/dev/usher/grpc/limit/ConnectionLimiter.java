package dev.usher.grpc.limit;

import dev.usher.grpc.port.ClientPort;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Refuses connections of an address that has too many or is blocked. Thread-safe. */
final class ConnectionLimiter {

  private final TrustedNetworks trusted;
  private final int maxPerAddress;
  private final Predicate<String> mayConnect;
  private final Map<String, Set<Channel>> open = new HashMap<>();

  /**
   * @param mayConnect asked with the network of each new connection
   */
  ConnectionLimiter(TrustedNetworks trusted, int maxPerAddress, Predicate<String> mayConnect) {
    this.trusted = trusted;
    this.maxPerAddress = maxPerAddress;
    this.mayConnect = mayConnect;
  }

  boolean admits(Channel connection) {
    if (!(connection.remoteAddress() instanceof InetSocketAddress caller)) {
      return false;
    }
    if (trusted.contains(caller.getAddress())) {
      return true;
    }
    var network = new ClientAddress(caller.getAddress().getHostAddress(), true).network();
    if (!mayConnect.test(network) || !add(network, connection)) {
      return false;
    }
    var unused = connection.closeFuture().addListener(closed -> remove(network, connection));
    return true;
  }

  boolean isTrusted(Channel connection) {
    return connection.remoteAddress() instanceof InetSocketAddress caller
        && trusted.contains(caller.getAddress());
  }

  void closeAll(String network) {
    connectionsOf(network)
        .forEach(connection -> connection.eventLoop().execute(() -> ClientPort.abort(connection)));
  }

  private synchronized List<Channel> connectionsOf(String network) {
    return List.copyOf(open.getOrDefault(network, Set.of()));
  }

  private synchronized boolean add(String network, Channel connection) {
    return open.getOrDefault(network, Set.of()).size() < maxPerAddress
        && open.computeIfAbsent(network, first -> new HashSet<>()).add(connection);
  }

  private synchronized void remove(String network, Channel connection) {
    open.computeIfPresent(
        network, (same, all) -> all.remove(connection) && all.isEmpty() ? null : all);
  }
}
