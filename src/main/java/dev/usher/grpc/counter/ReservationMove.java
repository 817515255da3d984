package dev.usher.grpc.counter;

import dev.usher.booking.ResourceIds;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.booking.ReservationLinks;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ChangeReservation;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SellTickets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Moves a reservation to another event, which may be in another group: makes the new one, then ends
 * the old one. If that was paid or changed in between, the new one ends instead. A call that breaks
 * off leaves both until it is repeated.
 *
 * @param change has the seats of the new event
 */
record ReservationMove(BookingRecord old, ChangeReservation change, CallContext call) {
  CompletionStage<BookingRecord> run() {
    var eventId = change.getSeats().getEventId();
    var bookingId =
        ResourceIds.exchangeId(call.userId(), old.getBookingId(), eventId, call.requestKey());
    var sale =
        CounterSaleRpcHandler.withDigest(
                SellTickets.newBuilder()
                    .setSeats(change.getSeats())
                    .setBookingId(bookingId)
                    .setUserId(old.getUserId())
                    .setNoCustomer(old.getCounter().getNoCustomer())
                    .setPayByMillis(change.getPayByMillis()))
            .build();
    return call.readAsync(eventId, view -> view.booking(eventId, bookingId).isPresent())
        .thenCompose(
            isRepeated -> isRepeated ? CompletableFuture.completedStage(null) : prepare(sale))
        .thenCompose(
            prepared ->
                call.proposeAsync("", SeatCommand.newBuilder().setSellTickets(sale).build()))
        .thenCompose(done -> finish(done.getBooking()));
  }

  private CompletionStage<Void> prepare(SellTickets sale) {
    requireOpen(old, change.getRevision());
    return call.readDirectoryAsync(
            view -> view.reservationContact(old.getEventId(), old.getBookingId()))
        .thenCompose(contact -> ReservationFields.store(contact, sale, call))
        .thenCompose(stored -> call.readDirectoryAsync(view -> view.user(old.getUserId())))
        .thenCompose(
            customer ->
                customer.isEmpty()
                    ? CompletableFuture.completedStage(null)
                    : ReservationLinks.passAddressOn(
                        customer.get(),
                        old,
                        sale.getSeats().getEventId(),
                        sale.getBookingId(),
                        call));
  }

  private CompletionStage<BookingRecord> finish(BookingRecord next) {
    boolean isLost = !BookingStatus.hasSeats(next) && !next.getCounter().hasSuccessor();
    if (isLost && !old.getCounter().getSuccessor().equals(Exchanges.refOf(next))) {
      requireOpen(next, 0);
    }
    return replace(old, change.getRevision(), next)
        .exceptionallyCompose(
            failure ->
                ReservationUpdate.isTooLate(failure)
                    ? replace(next, 0, old)
                        .thenCompose(undone -> CompletableFuture.failedStage(failure))
                    : CompletableFuture.failedStage(failure))
        .thenApply(done -> next);
  }

  private CompletionStage<Done> replace(
      BookingRecord ending, long revision, BookingRecord successor) {
    var command = SeatCommand.newBuilder();
    command
        .getReplaceReservationBuilder()
        .setEventId(ending.getEventId())
        .setBookingId(ending.getBookingId())
        .setRevision(revision)
        .setSuccessor(Exchanges.refOf(successor));
    return call.proposeAsync("", command.build());
  }

  private static void requireOpen(BookingRecord reservation, long revision) {
    var refusal = Reservations.checkOpen(reservation, revision);
    if (refusal.isPresent()) {
      throw ApiErrors.refusal(refusal.get());
    }
  }
}
