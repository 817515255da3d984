package dev.usher.node.cluster;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Addresses in the Pekko Cluster. They are URIs, so Pekko throws on hosts that the rest of a node
 * accepts, such as a name with an underscore or an IPv6 address without brackets.
 */
final class PekkoAddresses {
  static final String SYSTEM_NAME = "usher-cluster";

  private PekkoAddresses() {}

  static String of(String host, int port) {
    return "pekko://" + SYSTEM_NAME + '@' + host + ':' + port;
  }

  /** Whether Pekko can join the address that a peer reports. */
  static boolean isUsable(String address) {
    try {
      var uri = new URI(address);
      return uri.getHost() != null
          && uri.getPort() >= 1
          && uri.getPort() <= 65_535
          && address.equals(of(uri.getHost(), uri.getPort()));
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /**
   * Returns the host for this node's own address: {@code host} if Pekko can use it, and otherwise
   * its IP address. If the name does not resolve, that of {@code bindHost} stands in.
   */
  static String usableHost(String host, String bindHost) {
    if (isUsable(of(host, 1))) {
      return host;
    }
    return InetAddresses.toUriString(
        resolve(host).or(() -> resolve(bindHost)).orElseGet(InetAddress::getLoopbackAddress));
  }

  private static Optional<InetAddress> resolve(String host) {
    try {
      return Optional.of(InetAddress.getByName(host)).filter(ip -> !ip.isAnyLocalAddress());
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }
}
