package dev.usher.grpc.counter;

import dev.usher.api.booking.v1.Booking;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.booking.HolderViews;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.SeatCommand;
import java.util.concurrent.CompletionStage;

/** Proposes the commands of the counter. A refusal fails the result with its error. */
record CounterLog(SeatGroups seats, TicketCodeService ticketCodes) {
  /**
   * @param key empty for an idempotent command
   */
  CompletionStage<Done> propose(
      String key, String eventId, SeatCommand.Builder command, CallContext call) {
    return seats
        .propose(key, command.build(), call.timeout())
        .thenApply(
            outcome -> ApiErrors.requireApplied(outcome, seats.groupOf(eventId).leader()).done());
  }

  /** Returns the booking that an idempotent command has made or changed, with its codes. */
  CompletionStage<Booking> change(String eventId, SeatCommand.Builder command, CallContext call) {
    return propose("", eventId, command, call)
        .thenApply(done -> HolderViews.of(done.getBooking(), call.userId(), true).orElseThrow())
        .thenCompose(booking -> ticketCodes.sign(booking, call.timeout()));
  }
}
