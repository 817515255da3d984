package dev.usher.upgrade;

import java.util.List;

/** Repeats metrics under the names of the first release, so that its alerts keep firing. */
public final class OldMetrics {
  private record Renamed(String name, String oldName, String type) {}

  private static final List<Renamed> RENAMED =
      List.of(
          new Renamed("usher_pending_settlements", "usher_booking_debts", "gauge"),
          new Renamed(
              "usher_pending_settlement_age_seconds", "usher_booking_debt_age_seconds", "gauge"),
          new Renamed("usher_disk_force_seconds_count", "usher_disk_forces_total", "counter"));

  private OldMetrics() {}

  /**
   * @param metrics in the Prometheus text format
   */
  public static String addTo(String metrics) {
    var all = new StringBuilder(metrics);
    for (Renamed metric : RENAMED) {
      List<String> samples =
          metrics
              .lines()
              .filter(
                  line ->
                      line.startsWith(metric.name() + " ") || line.startsWith(metric.name() + "{"))
              .map(line -> metric.oldName() + line.substring(metric.name().length()) + "\n")
              .toList();
      if (!samples.isEmpty()) {
        all.append("# HELP " + metric.oldName() + " Old name of " + metric.name() + ".\n");
        all.append("# TYPE " + metric.oldName() + " " + metric.type() + "\n");
        samples.forEach(all::append);
      }
    }
    return all.toString();
  }
}
