package dev.usher.node.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.GroupId;
import dev.usher.seats.proto.SalesCount;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SalesMetricsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SalesMetrics metrics = new SalesMetrics(registry);

  private List<String> show(SalesCount.Builder count) {
    metrics.show(Map.of(new GroupId("seats-0"), List.of(count.setChannel("online").build())));
    return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
  }

  @Test
  void eachScrapeHasOnlyTheCountsThatItWasGiven() {
    show(SalesCount.newBuilder().setBookings(1).setTickets(2));

    assertThat(show(SalesCount.newBuilder().setBookings(2).setTickets(5)))
        .containsExactly(
            "usher_sold_bookings_total{channel=\"online\",group=\"seats-0\"} 2.0",
            "usher_sold_tickets_total{channel=\"online\",group=\"seats-0\"} 5.0");
    assertThat(show(SalesCount.newBuilder().setReason("HOLD_EXPIRED").setBookings(1)))
        .containsExactly(
            "usher_refused_bookings_total{channel=\"online\",group=\"seats-0\","
                + "reason=\"HOLD_EXPIRED\"} 1.0");
  }
}
