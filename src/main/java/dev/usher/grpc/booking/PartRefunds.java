package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.grpc.CallContext;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adds to the part of an order what has become of its refunds. */
public final class PartRefunds {
  private PartRefunds() {}

  /** Never fails: if the order cannot be read in time, they stay pending. */
  public static CompletionStage<Booking> add(Booking booking, CallContext call) {
    if (booking.getOrderRefundsCount() == 0) {
      return CompletableFuture.completedStage(booking);
    }
    var log = new SeatSteps(call.seats(), call.timeout().dividedBy(4));
    var name = BookingName.parse(booking.getName()).orElseThrow();
    return log.read(name.eventId(), name.bookingId())
        .thenApply(found -> asShown(found.orElseThrow(), booking))
        .thenCompose(part -> call.seats().refundsOf(part, log.timeout()))
        .thenApply(trail -> BookingProtoMapper.withOrderRefunds(booking.toBuilder(), trail).build())
        .exceptionally(failure -> booking);
  }

  static CompletionStage<ListBookingsResponse> add(ListBookingsResponse page, CallContext call) {
    var all = CompletableFuture.completedStage(page.toBuilder().clearBookings());
    for (var booking : page.getBookingsList()) {
      all = all.thenCombine(add(booking, call), ListBookingsResponse.Builder::addBookings);
    }
    return all.thenApply(ListBookingsResponse.Builder::build);
  }

  /** Without the refunds that are newer than the answer. */
  private static BookingRecord asShown(BookingRecord current, Booking shown) {
    return current.toBuilder()
        .clearRefunds()
        .addAllRefunds(current.getRefundsList().subList(0, shown.getRefundsCount()))
        .build();
  }
}
