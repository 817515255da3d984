package dev.usher.grpc.imports;

import dev.usher.api.imports.v1.SoldTicket;
import dev.usher.directory.proto.SaveCustomer;
import dev.usher.seats.proto.OldTicket;
import dev.usher.text.Names;
import java.util.List;

/**
 * A line that is understood.
 *
 * @param buyer without an id
 */
record SoldLine(SoldTicket source, OldTicket ticket, String order, SaveCustomer buyer) {
  boolean hasBuyer() {
    return !buyer.getEmail().isEmpty() || !buyer.getDisplayName().isEmpty();
  }

  boolean hasProfile() {
    return !(buyer.getPostalAddress() + buyer.getTelephone() + buyer.getNote()).isEmpty();
  }

  /** Equal for the lines of one booking. */
  List<String> booking() {
    if (!order.isEmpty()) {
      return List.of(order, buyer.getEmail());
    }
    // Without an email address, only the postal one tells two of one name apart.
    var home = buyer.getEmail().isEmpty() ? Names.looseKey(buyer.getPostalAddress()) : "";
    return hasBuyer()
        ? List.of("", buyer.getEmail(), buyer.getDisplayName(), home)
        : List.of(ticket.getKey());
  }
}
