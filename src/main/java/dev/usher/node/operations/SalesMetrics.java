package dev.usher.node.operations;

import dev.usher.raft.GroupId;
import dev.usher.seats.proto.SalesCount;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Shows the counts of the seat groups' states as counters. Not thread-safe. */
final class SalesMetrics {
  private final MeterRegistry registry;
  private final List<Meter> shown = new ArrayList<>();

  SalesMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Replaces all counters. A group that is left out has none. */
  void show(Map<GroupId, List<SalesCount>> groups) {
    shown.forEach(registry::remove);
    shown.clear();
    groups.forEach((group, counts) -> counts.forEach(count -> show(group, count)));
  }

  private void show(GroupId group, SalesCount count) {
    var tags = Tags.of("group", group.value(), "channel", count.getChannel());
    if (count.getReason().isEmpty()) {
      add("usher.sold.bookings", "Bookings that were sold.", tags, count.getBookings());
      add("usher.sold.tickets", "Tickets that were sold.", tags, count.getTickets());
    } else {
      add(
          "usher.refused.bookings",
          "Bookings and orders that the log has refused.",
          tags.and("reason", count.getReason()),
          count.getBookings());
    }
  }

  private void add(String name, String description, Tags tags, long value) {
    shown.add(
        FunctionCounter.builder(name, this, any -> value)
            .description(description)
            .tags(tags)
            .register(registry));
  }
}
