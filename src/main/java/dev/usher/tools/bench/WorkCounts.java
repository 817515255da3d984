package dev.usher.tools.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.term.Table;
import java.util.Optional;

/**
 * Counts of the work that all nodes do. They vary less between runs than CPU time does.
 *
 * @param bytes allocated on the heap
 * @param switches context switches; 0 except on Linux
 * @param messages sent by the Raft groups to other nodes
 */
record WorkCounts(double bytes, double switches, double messages) {
  /** Returns the counts since the nodes' start; empty if a node does not answer in time. */
  static Optional<WorkCounts> of(LocalCluster cluster) {
    long switches = cluster.nodesContextSwitches();
    var bytes = cluster.nodesMetric("usher_heap_allocated_bytes_total");
    var messages = cluster.nodesMetric("usher_peer_messages_total");
    return bytes.isPresent() && messages.isPresent()
        ? Optional.of(
            new WorkCounts(
                (double) bytes.getAsLong(), (double) switches, (double) messages.getAsLong()))
        : Optional.empty();
  }

  WorkCounts perBooking(WorkCounts earlier, long bookings) {
    return new WorkCounts(
        (bytes - earlier.bytes) / bookings,
        (switches - earlier.switches) / bookings,
        (messages - earlier.messages) / bookings);
  }

  String text() {
    return Table.of("ALLOCATED KIB/BOOKING", "CONTEXT SWITCHES", "MESSAGES BETWEEN NODES")
        .row(
            BenchReport.number(bytes / 1024, 0),
            BenchReport.number(switches, 1),
            BenchReport.number(messages, 2))
        .render();
  }

  void json(ObjectNode node) {
    node.put("allocatedBytes", bytes)
        .put("contextSwitches", switches)
        .put("peerMessages", messages);
  }
}
