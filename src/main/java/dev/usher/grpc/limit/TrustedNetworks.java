package dev.usher.grpc.limit;

import dev.usher.text.IpNetwork;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.XForwardedFor;

/**
 * Networks of proxies. Only they may name the original client, in the header {@code
 * X-Forwarded-For}; their own requests are not limited.
 */
final class TrustedNetworks {
  private final List<IpNetwork> networks;

  private TrustedNetworks(List<IpNetwork> networks) {
    this.networks = networks;
  }

  /**
   * Parses addresses and networks, such as {@code 10.0.0.0/8}.
   *
   * @throws IllegalArgumentException naming the invalid entry
   */
  static TrustedNetworks parse(List<String> networks) {
    return new TrustedNetworks(networks.stream().map(IpNetwork::parse).toList());
  }

  /** Where a request comes from: the last address on its way that is not a proxy's. */
  ClientAddress clientOf(HttpRequest request) {
    var peer = request.getAttribute(AttributeKeys.remoteAddress).flatMap(RemoteAddress::getAddress);
    if (peer.isEmpty()) {
      return ClientAddress.UNKNOWN;
    }
    var way = new ArrayList<Optional<InetAddress>>();
    for (var header : request.getHeaders(XForwardedFor.class)) {
      header.getAddresses().forEach(address -> way.add(address.getAddress()));
    }
    way.add(peer);
    var first = peer.get();
    for (var hop : way.reversed()) {
      if (hop.isEmpty()) {
        // "unknown": attribute the request to the proxy that reported it.
        return new ClientAddress(first.getHostAddress(), true);
      }
      first = hop.get();
      if (!contains(first)) {
        return new ClientAddress(first.getHostAddress(), true);
      }
    }
    return new ClientAddress(first.getHostAddress(), false);
  }

  boolean contains(InetAddress address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }
}
