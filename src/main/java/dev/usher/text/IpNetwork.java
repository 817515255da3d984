package dev.usher.text;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.regex.Pattern;

/** A network of IP addresses, such as {@code 10.0.0.0/8}. Looks no name up. */
public record IpNetwork(InetAddress address, int prefixBits) {
  private static final Pattern FORMAT = Pattern.compile("([0-9a-fA-F:.]+)(?:/([0-9]{1,3}))?");

  /**
   * Reads a network or a single address.
   *
   * @throws IllegalArgumentException naming the text
   */
  public static IpNetwork parse(String text) {
    var matcher = FORMAT.matcher(text);
    if (matcher.matches() && InetAddresses.isInetAddress(matcher.group(1))) {
      var address = InetAddresses.forString(matcher.group(1));
      int maxBits = 8 * address.getAddress().length;
      int prefixBits = matcher.group(2) == null ? maxBits : Integer.parseInt(matcher.group(2));
      if (prefixBits <= maxBits) {
        return new IpNetwork(address, prefixBits);
      }
    }
    throw new IllegalArgumentException(
        text + " is not an IP address or network, such as 10.0.0.0/8");
  }

  public boolean contains(InetAddress other) {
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
