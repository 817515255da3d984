package dev.usher.grpc.counter;

import dev.usher.api.booking.v1.Booking;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.booking.HolderViews;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.seats.proto.SeatCommand;
import java.util.concurrent.CompletionStage;

/** Proposes the commands of the counter. A refusal fails the result with its error. */
record CounterLog(TicketCodeService ticketCodes) {

  /** Returns the booking that an idempotent command has made or changed, with its codes. */
  CompletionStage<Booking> change(SeatCommand.Builder command, CallContext call) {
    return call.proposeAsync("", command.build())
        .thenApply(done -> HolderViews.of(done.getBooking(), call.userId(), true).orElseThrow())
        .thenCompose(booking -> ticketCodes.sign(booking, call.timeout()));
  }
}
