package dev.usher.booking.tender;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.Fence;
import dev.usher.seats.proto.SeatCommand;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Ends a claim of any {@link Tender} whose sale may or may not have been made (G6, G16). Whichever
 * of sale and fence comes first in the booking's log wins.
 */
public record ClaimRecovery(Tender<?, ?> tender, SeatSteps log) {
  public enum End {
    TAKEN,
    RELEASED,
    /** The booking has a pending capture or void, which comes first. */
    UNDECIDED,
    FAILED;

    public boolean isFinal() {
      return this == TAKEN || this == RELEASED;
    }
  }

  public CompletionStage<End> fenceAndEnd(BookingRef booking, String claim) {
    var fence =
        Fence.newBuilder().setEventId(booking.getEventId()).setBookingId(booking.getBookingId());
    return log.apply(SeatCommand.newBuilder().setFence(fence), booking.getEventId())
        .thenCompose(decided -> end(decided, claim));
  }

  /** Takes or releases the claim, as a booking that is in the log has decided. */
  public CompletionStage<End> end(BookingRecord booking, String claim) {
    return switch (tender.stateOf(booking, claim)) {
      case STATE_TAKEN ->
          tender.take(booking).thenApply(done -> done.isPresent() ? End.TAKEN : End.FAILED);
      case STATE_RELEASED ->
          tender
              .release(booking, claim)
              .thenApply(done -> done.isPresent() ? End.RELEASED : End.FAILED);
      case STATE_RESERVED, STATE_RELEASING, STATE_UNSPECIFIED, UNRECOGNIZED ->
          CompletableFuture.completedStage(End.UNDECIDED);
    };
  }
}
