package dev.usher.upgrade;

import dev.usher.seats.proto.SeatCommand;
import java.util.regex.Pattern;

/**
 * Recognizes the seat logs of the first release. They have the format and the cluster version of
 * later logs, but their entries were decided by other rules, and must be decided by those again:
 *
 * <ul>
 *   <li>Sales and cancellations did not end when an event started.
 *   <li>A repeated request got its first result even if that was a refusal.
 *   <li>The results kept for repeated requests had no limit.
 * </ul>
 *
 * A group follows these rules from its first such booking until its cluster version is raised.
 */
public final class FirstReleaseLog {
  private static final Pattern BOOKING_ID = Pattern.compile("b[0-9a-f]{32}");

  private FirstReleaseLog() {}

  /** Whether this is a booking of the first release: later ones add a digest of the order. */
  public static boolean wrote(SeatCommand command) {
    var commit = command.getCommitBooking();
    return commit.getOrderDigest().isEmpty() && BOOKING_ID.matcher(commit.getBookingId()).matches();
  }
}
