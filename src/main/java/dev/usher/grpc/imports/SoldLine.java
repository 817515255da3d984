package dev.usher.grpc.imports;

import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.directory.proto.CreateRecipient;
import dev.usher.seats.proto.OldTicket;
import java.util.List;

/**
 * A line that is understood.
 *
 * @param buyer without an id
 */
record SoldLine(SoldTicket source, OldTicket ticket, String order, CreateRecipient buyer) {
  boolean hasBuyer() {
    return !buyer.getEmail().isEmpty() || !buyer.getDisplayName().isEmpty();
  }

  /** Equal for the lines of one booking. */
  List<String> booking() {
    if (!order.isEmpty()) {
      return List.of(order, buyer.getEmail());
    }
    return hasBuyer()
        ? List.of("", buyer.getEmail(), buyer.getDisplayName())
        : List.of(ticket.getKey());
  }
}
