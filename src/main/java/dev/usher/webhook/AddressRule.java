package dev.usher.webhook;

import com.google.common.net.InetAddresses;
import dev.usher.text.IpNetwork;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where webhooks may go: by HTTPS to public addresses and listed networks, and by plain HTTP to a
 * listed loopback address. Pure: it looks no name up.
 *
 * @param listed {@code usher.webhooks.private-networks}
 */
public record AddressRule(List<IpNetwork> listed) {
  private static final String SETTING = "usher.webhooks.private-networks";
  private static final int MAX_PORT = 65_535;

  /** Outside it, IPv6 has only local and multicast addresses, and those that wrap IPv4. */
  private static final IpNetwork GLOBAL_IPV6 = IpNetwork.parse("2000::/3");

  /** From IANA's registries of special-purpose addresses (RFC 6890), with multicast and 6to4. */
  private static final List<IpNetwork> NOT_PUBLIC =
      Stream.of(
              "0.0.0.0/8",
              "10.0.0.0/8",
              "100.64.0.0/10",
              "127.0.0.0/8",
              "169.254.0.0/16",
              "172.16.0.0/12",
              "192.0.0.0/24",
              "192.0.2.0/24",
              "192.88.99.0/24",
              "192.168.0.0/16",
              "198.18.0.0/15",
              "198.51.100.0/24",
              "203.0.113.0/24",
              "224.0.0.0/3",
              "2001::/23",
              "2001:db8::/32",
              "2002::/16",
              "3fff::/20")
          .map(IpNetwork::parse)
          .toList();

  /**
   * @throws IllegalArgumentException naming the entry that is no network
   */
  public static AddressRule listing(List<String> networks) {
    return new AddressRule(networks.stream().map(IpNetwork::parse).toList());
  }

  /** Why no connection to this address may be made; empty if it may. */
  Optional<String> refusal(InetAddress address, boolean isHttps) {
    if (!isHttps && !address.isLoopbackAddress()) {
      return Optional.of("plain HTTP goes only to this machine; use https://");
    }
    return isPublic(address) || listed.stream().anyMatch(network -> network.contains(address))
        ? Optional.empty()
        : Optional.of(InetAddresses.toAddrString(address) + " is neither public nor in " + SETTING);
  }

  private static boolean isPublic(InetAddress address) {
    return (address instanceof Inet4Address || GLOBAL_IPV6.contains(address))
        && NOT_PUBLIC.stream().noneMatch(network -> network.contains(address));
  }

  /**
   * What is wrong with an endpoint's URI, as far as its text tells. The addresses of a name are
   * checked at each connection.
   */
  public Optional<String> problemOf(String text) {
    URI uri;
    try {
      uri = new URI(text);
    } catch (URISyntaxException e) {
      return Optional.of("is no URL; write spaces and other special characters as %20 and so on");
    }
    if (!isHttps(uri) && !"http".equalsIgnoreCase(uri.getScheme())) {
      return Optional.of("must begin with https://");
    }
    if (uri.getHost() == null || uri.getPort() == 0 || uri.getPort() > MAX_PORT) {
      return Optional.of("has no valid host and port; write an international name as xn--…");
    }
    if (uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
      return Optional.of("must have neither a login nor a #; the signature proves the sender");
    }
    var host = uri.getHost().equalsIgnoreCase("localhost") ? "127.0.0.1" : uri.getHost();
    if (InetAddresses.isUriInetAddress(host)) {
      return refusal(InetAddresses.forUriString(host), isHttps(uri))
          .map(why -> "is not allowed: " + why);
    }
    return isHttps(uri) ? Optional.empty() : Optional.of("must begin with https://");
  }

  static boolean isHttps(URI uri) {
    return "https".equalsIgnoreCase(uri.getScheme());
  }
}
