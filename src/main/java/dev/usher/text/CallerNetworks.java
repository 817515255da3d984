package dev.usher.text;

/** Says which network addresses count as one caller, for the limits of calls and of logins. */
public final class CallerNetworks {
  private static final int IPV6_GROUPS = 8;

  private CallerNetworks() {}

  /**
   * An IPv4 address stands for itself. An IPv6 address stands for its /56 network, which providers
   * give to one home: three groups, and the first byte of the fourth.
   *
   * @param ip an IPv6 address has all its groups, without leading zeros
   */
  public static String of(String ip) {
    var groups = ip.split(":", -1);
    if (groups.length != IPV6_GROUPS) {
      return ip;
    }
    var firstByte = groups[3].substring(0, Math.max(0, groups[3].length() - 2));
    return String.join(":", groups[0], groups[1], groups[2], firstByte);
  }
}
