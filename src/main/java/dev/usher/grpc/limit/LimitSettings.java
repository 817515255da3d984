package dev.usher.grpc.limit;

import com.typesafe.config.Config;
import java.util.List;

/**
 * Per-caller limits of a node; conf/usher.conf describes each setting.
 *
 * @param trustedNetworks see {@link TrustedNetworks}
 * @param loginsPerAddress logins and new accounts
 * @param paymentsPerAccount calls that need the payment provider
 * @param messagesPerAccount to the assistant
 * @param wrongCodesPerAddress promo codes that do not exist
 * @param pointsPerAddress see {@link FloodGuard}
 * @param callsPerAddress concurrent calls
 * @param requestBytes of all callers together, in open requests
 */
public record LimitSettings(
    List<String> trustedNetworks,
    Rate requestsPerAddress,
    Rate requestsPerAccount,
    Rate loginsPerAddress,
    Rate paymentsPerAccount,
    Rate messagesPerAccount,
    Rate conversationsPerAccount,
    Rate wrongCodesPerAddress,
    Rate wrongCodesPerAccount,
    Rate pointsPerAddress,
    int callsPerAddress,
    int streamsPerAddress,
    int streamsPerAccount,
    int connectionsPerAddress,
    long requestBytes,
    Guests guests) {
  /**
   * The limits for guests and for mail that anybody can ask for.
   *
   * @param sharePercent of an event's unsold seats that guests may hold without paying
   */
  public record Guests(
      Rate sessionsPerAddress,
      Rate seatsPerAddress,
      Rate declinesPerAddress,
      int sharePercent,
      Rate mailsPerAddress,
      int mailsPerRecipientAndHour) {}

  /**
   * @param perMinute sustained rate
   * @param burst calls allowed in a burst after a pause
   */
  public record Rate(int perMinute, int burst) {}

  /**
   * Reads the section {@code usher.limits}.
   *
   * @throws IllegalArgumentException with the name of an invalid setting
   */
  public static LimitSettings from(Config limits) {
    var trustedNetworks = limits.getStringList("trusted-networks");
    TrustedNetworks.parse(trustedNetworks);
    return new LimitSettings(
        trustedNetworks,
        rate(limits, "requests-per-address"),
        rate(limits, "requests-per-account"),
        rate(limits, "logins-per-address"),
        rate(limits, "payments-per-account"),
        rate(limits, "messages-per-account"),
        rate(limits, "conversations-per-account"),
        rate(limits, "wrong-codes-per-address"),
        rate(limits, "wrong-codes-per-account"),
        rate(limits, "points-per-address"),
        positive(limits, "calls-per-address"),
        positive(limits, "streams-per-address"),
        positive(limits, "streams-per-account"),
        positive(limits, "connections-per-address"),
        limits.getBytes("request-bytes"),
        guests(limits));
  }

  private static Guests guests(Config limits) {
    int share = positive(limits, "guest-share-percent");
    if (share > 100) {
      throw new IllegalArgumentException(
          "usher.limits.guest-share-percent is " + share + "; it must be at most 100");
    }
    return new Guests(
        rate(limits, "guests-per-address"),
        rate(limits, "guest-seats-per-address"),
        rate(limits, "guest-declines-per-address"),
        share,
        rate(limits, "mails-per-address"),
        positive(limits, "mails-per-recipient-and-hour"));
  }

  private static Rate rate(Config limits, String name) {
    return new Rate(positive(limits, name + ".per-minute"), positive(limits, name + ".burst"));
  }

  private static int positive(Config limits, String name) {
    int value = limits.getInt(name);
    if (value < 1) {
      throw new IllegalArgumentException(
          "usher.limits." + name + " is " + value + "; it must be at least 1");
    }
    return value;
  }
}
