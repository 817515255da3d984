package dev.usher.grpc.setup;

import dev.usher.api.cluster.v1.SetupFinding;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.seats.SeatGroupView.SettlementBacklog;
import dev.usher.seats.SeatGroupView.SettlementKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Judges the replicated state: settlements that are stuck, and tables that fill up. */
final class StateFindings {
  private static final Duration MAX_SETTLEMENT_AGE = Duration.ofHours(1);
  private static final int NEAR_PERCENT = 80;

  /** Those that grow over the years. The others empty themselves, and may be full in a rush. */
  static final Set<String> SEAT_TABLES =
      Set.of(
          "events venues pictures price_lists series blocks promo_codes vouchers wishes imported_tickets"
              .split(" "));

  static final Map<String, Integer> DIRECTORY_LIMITS =
      Map.of(
          "accounts", AccountDirectoryLimits.MAX_USERS,
          "guests", AccountDirectoryLimits.MAX_GUESTS,
          "customers", AccountDirectoryLimits.MAX_CUSTOMERS,
          "booking_addresses", AccountDirectoryLimits.MAX_BOOKING_ADDRESSES,
          "receipt_buyers", AccountDirectoryLimits.MAX_RECEIPT_BUYERS,
          "reservation_contacts", AccountDirectoryLimits.MAX_RESERVATION_CONTACTS,
          "consents", AccountDirectoryLimits.MAX_CONSENTS);

  private StateFindings() {}

  static SetupFinding settlements(List<Map<SettlementKind, SettlementBacklog>> groups, long nowMs) {
    var stuck = new TreeSet<String>();
    for (var group : groups) {
      group.forEach(
          (kind, backlog) -> {
            if (nowMs - backlog.oldestSinceMs() > MAX_SETTLEMENT_AGE.toMillis()) {
              stuck.add(kind.name().toLowerCase(Locale.ROOT));
            }
          });
    }
    return stuck.isEmpty()
        ? Diagnosis.SETTLEMENTS_OK.of()
        : Diagnosis.SETTLEMENTS_STUCK.of(List.copyOf(stuck));
  }

  /**
   * @param rows of the directory's tables
   * @param groups the percents of each seat group's tables
   */
  static SetupFinding limits(Map<String, Integer> rows, List<Map<String, Integer>> groups) {
    var percents = new TreeMap<String, Integer>();
    for (var group : groups) {
      SEAT_TABLES.forEach(table -> percents.merge(table, group.getOrDefault(table, 0), Math::max));
    }
    DIRECTORY_LIMITS.forEach(
        (table, limit) -> percents.put(table, (int) (100L * rows.getOrDefault(table, 0) / limit)));
    var near = new ArrayList<String>();
    percents.forEach(
        (table, percent) -> {
          if (percent >= NEAR_PERCENT) {
            near.add(table + ": " + percent + " %");
          }
        });
    return near.isEmpty() ? Diagnosis.LIMITS_OK.of() : Diagnosis.LIMITS_NEAR.of(near);
  }
}
