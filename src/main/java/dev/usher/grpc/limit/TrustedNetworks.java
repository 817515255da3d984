package dev.usher.grpc.limit;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.XForwardedFor;

/**
 * Networks of proxies. Only they may name the original client, in the header {@code
 * X-Forwarded-For}; their own requests are not limited.
 */
final class TrustedNetworks {
  private record Network(InetAddress address, int prefixBits) {
    boolean contains(InetAddress other) {
      byte[] bytes = other.getAddress();
      byte[] own = address.getAddress();
      if (bytes.length != own.length) {
        return false;
      }
      for (int bit = 0; bit < prefixBits; bit++) {
        int mask = 0x80 >> (bit % 8);
        if ((bytes[bit / 8] & mask) != (own[bit / 8] & mask)) {
          return false;
        }
      }
      return true;
    }
  }

  private static final Pattern FORMAT = Pattern.compile("([0-9a-fA-F:.]+)(?:/([0-9]{1,3}))?");

  private final List<Network> networks;

  private TrustedNetworks(List<Network> networks) {
    this.networks = networks;
  }

  /**
   * Parses addresses and networks, such as {@code 10.0.0.0/8}.
   *
   * @throws IllegalArgumentException naming the invalid entry
   */
  static TrustedNetworks parse(List<String> networks) {
    return new TrustedNetworks(networks.stream().map(TrustedNetworks::parse).toList());
  }

  private static Network parse(String text) {
    var matcher = FORMAT.matcher(text);
    if (matcher.matches()) {
      try {
        var address = InetAddress.getByName(matcher.group(1));
        int maxBits = 8 * address.getAddress().length;
        int prefixBits = matcher.group(2) == null ? maxBits : Integer.parseInt(matcher.group(2));
        if (prefixBits <= maxBits) {
          return new Network(address, prefixBits);
        }
      } catch (UnknownHostException e) {
        // Reported below.
      }
    }
    throw new IllegalArgumentException(
        text + " is not an IP address or network, such as 10.0.0.0/8");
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
