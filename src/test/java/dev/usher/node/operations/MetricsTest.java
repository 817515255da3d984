package dev.usher.node.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.GroupId;
import dev.usher.seats.SeatGroupView.SettlementBacklog;
import dev.usher.seats.SeatGroupView.SettlementKind;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MetricsTest {
  private static final long NOW_MS = 1_767_225_600_000L;

  private final Metrics metrics = new Metrics();

  @AfterEach
  void close() {
    metrics.close();
  }

  @Test
  void pendingSettlementsHaveCountAndAgeByGroupAndKind() {
    var text = scrape(Map.of(SettlementKind.REFUND, new SettlementBacklog(3, NOW_MS - 90_500)));

    assertThat(text)
        .contains("# TYPE usher_pending_settlements gauge")
        .contains("# TYPE usher_pending_settlement_age_seconds gauge")
        .contains("usher_pending_settlements{group=\"seats-0\",kind=\"refund\"} 3.0\n")
        .contains("usher_pending_settlement_age_seconds{group=\"seats-0\",kind=\"refund\"} 90.0\n");
  }

  @Test
  void withoutPendingSettlementsTheValuesAreZeroAndNotMissing() {
    assertThat(scrape(Map.of()))
        .contains("usher_pending_settlements{group=\"seats-0\",kind=\"capture\"} 0.0\n")
        .contains("usher_pending_settlements{group=\"seats-0\",kind=\"void\"} 0.0\n")
        .contains("usher_pending_settlement_age_seconds{group=\"seats-0\",kind=\"void\"} 0.0\n");
  }

  @Test
  void anAgeIsNeverNegativeWhenTheLeadersClockIsAhead() {
    assertThat(scrape(Map.of(SettlementKind.CAPTURE, new SettlementBacklog(1, NOW_MS + 5_000))))
        .contains("usher_pending_settlement_age_seconds{group=\"seats-0\",kind=\"capture\"} 0.0\n");
  }

  @Test
  void theJvmIsObserved() {
    assertThat(metrics.scrape())
        .contains("jvm_memory_used_bytes{", "jvm_threads_live_threads ", "process_cpu_usage ")
        .containsPattern("\nusher_heap_allocated_bytes_total [1-9]");
  }

  private String scrape(Map<SettlementKind, SettlementBacklog> backlog) {
    metrics.setPendingSettlements(Map.of(new GroupId("seats-0"), backlog), NOW_MS);
    return metrics.scrape();
  }
}
