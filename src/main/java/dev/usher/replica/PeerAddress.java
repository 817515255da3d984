package dev.usher.replica;

import java.net.URI;
import java.net.URISyntaxException;

/** The address at which a node listens for its peers. */
public record PeerAddress(String host, int port) {
  private static final int MAX_HOST_LENGTH = 255;

  public PeerAddress {
    if (host.isBlank() || port < 1 || port > 65535) {
      throw new IllegalArgumentException(
          "invalid address " + host + ":" + port + ": needs host:port with a port from 1 to 65535");
    }
  }

  /** Parses {@code host:port}; throws IllegalArgumentException if it is invalid. */
  public static PeerAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 1) {
      throw new IllegalArgumentException("invalid address " + text + ": needs host:port");
    }
    return new PeerAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  /**
   * False for a host that cannot be part of a URI, such as a name with an underscore. Such a name
   * may resolve, but neither gRPC nor Pekko connects to it.
   */
  public boolean hasValidHost() {
    try {
      return host.length() <= MAX_HOST_LENGTH
          && host.equals(withoutBrackets(new URI(null, null, host, port, null, null, null)));
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** A URI puts an IPv6 address in brackets, unless it has them. */
  private String withoutBrackets(URI uri) {
    String parsed = String.valueOf(uri.getHost());
    return parsed.equals("[" + host + "]") ? host : parsed;
  }

  /** Says why this address fails {@link #hasValidHost}, and what to use instead. */
  public String invalidHostReason() {
    return "'%s' is not a valid host name; use an IP address, or a name of letters, digits, hyphens and dots"
        .formatted(host);
  }

  @Override
  public String toString() {
    return host + ":" + port;
  }
}
