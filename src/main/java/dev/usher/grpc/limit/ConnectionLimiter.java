package dev.usher.grpc.limit;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.pekko.io.Inet;

/**
 * Closes connections of an address that has too many or is blocked. Pekko offers no other place for
 * this on a port that serves HTTP/2: it applies socket options to each connection as soon as it is
 * accepted. Thread-safe.
 */
final class ConnectionLimiter extends Inet.AbstractSocketOptionV2 {
  /** Closed connections are forgotten when their address connects again, or above this number. */
  private static final int MAX_REMEMBERED = 10_000;

  private final TrustedNetworks trusted;
  private final int maxPerAddress;
  private final Predicate<String> mayConnect;
  private final Map<String, List<Socket>> open = new HashMap<>();
  private int remembered;

  /**
   * @param mayConnect asked with the network of each new connection
   */
  ConnectionLimiter(TrustedNetworks trusted, int maxPerAddress, Predicate<String> mayConnect) {
    this.trusted = trusted;
    this.maxPerAddress = maxPerAddress;
    this.mayConnect = mayConnect;
  }

  @Override
  public void afterConnect(Socket socket) {
    var address = socket.getInetAddress();
    if (address == null || trusted.contains(address)) {
      return;
    }
    var network = new ClientAddress(address.getHostAddress(), true).network();
    if (!mayConnect.test(network) || !admit(network, socket)) {
      close(socket);
    }
  }

  synchronized void closeAll(String network) {
    open.getOrDefault(network, List.of()).forEach(ConnectionLimiter::close);
  }

  /** Pekko reads the end of the stream, before any handshake, and closes the socket. */
  private static void close(Socket socket) {
    try {
      socket.shutdownInput();
      socket.shutdownOutput();
    } catch (IOException e) {
      // Already closed.
    }
  }

  private synchronized boolean admit(String network, Socket socket) {
    if (remembered >= MAX_REMEMBERED) {
      open.values().forEach(this::forgetClosed);
      open.values().removeIf(List::isEmpty);
    }
    var sockets = open.computeIfAbsent(network, first -> new ArrayList<>());
    forgetClosed(sockets);
    if (sockets.size() >= maxPerAddress) {
      return false;
    }
    sockets.add(socket);
    remembered++;
    return true;
  }

  private void forgetClosed(List<Socket> sockets) {
    int before = sockets.size();
    sockets.removeIf(Socket::isClosed);
    remembered -= before - sockets.size();
  }
}
