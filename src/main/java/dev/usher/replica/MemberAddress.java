package dev.usher.replica;

import java.util.Optional;

/**
 * The addresses of a node, as it reports them and as the groups' configurations store them.
 *
 * @param clients host:port for clients; empty when unknown
 */
public record MemberAddress(PeerAddress peers, String clients) {
  public MemberAddress {
    if (!(peers + clients).matches("[!-~]*")) {
      throw new IllegalArgumentException("invalid addresses: " + peers + ", " + clients);
    }
  }

  /** Parses the format of {@link #toString}; throws IllegalArgumentException if it is invalid. */
  public static MemberAddress parse(String text) {
    int blank = text.indexOf(' ');
    return blank < 0
        ? new MemberAddress(PeerAddress.parse(text), "")
        : new MemberAddress(PeerAddress.parse(text.substring(0, blank)), text.substring(blank + 1));
  }

  /** Parses what another node has sent or logged; empty if that is missing or invalid. */
  public static Optional<MemberAddress> tryParse(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** {@code peers} or {@code peers clients}. */
  @Override
  public String toString() {
    return clients.isEmpty() ? peers.toString() : peers + " " + clients;
  }
}
