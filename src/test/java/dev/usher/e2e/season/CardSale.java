package dev.usher.e2e.season;

import static dev.usher.e2e.season.SeasonCalls.newId;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.scenario.Buyer;
import java.util.List;

/**
 * Tickets that were bought by card.
 *
 * @param booking as it was confirmed, with the codes that the buyer has printed
 */
record CardSale(Buyer buyer, Booking booking) {
  String name() {
    return booking.getName();
  }

  Booking read() {
    return read(buyer.client(), name());
  }

  static Booking read(UsherClient client, String name) {
    var request = GetBookingRequest.newBuilder().setName(name).build();
    return client.call(BookingServiceGrpc.getGetBookingMethod(), request);
  }

  /** Returns these seats, or all, and gives the refund. */
  Money giveBack(String... seats) {
    var request =
        ReturnTicketsRequest.newBuilder()
            .setName(name())
            .addAllSeats(List.of(seats))
            .setRequestId(newId());
    var done = buyer.client().call(BookingServiceGrpc.getReturnTicketsMethod(), request.build());
    return done.getCredit().getRefund();
  }

  void transfer(String seat, String email) {
    var request =
        TransferTicketRequest.newBuilder()
            .setName(name())
            .addSeats(seat)
            .setEmail(email)
            .setRequestId(newId())
            .build();
    // The second call is a repeat, and must send no second mail.
    for (int node = 0; node < 2; node++) {
      buyer.client().startingAt(node).call(BookingServiceGrpc.getTransferTicketMethod(), request);
    }
  }
}
