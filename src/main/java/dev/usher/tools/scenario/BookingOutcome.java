package dev.usher.tools.scenario;

import dev.usher.cli.client.CallFailedException;
import dev.usher.error.ErrorReason;
import io.grpc.Status;

/** The final result of a buyer's attempt to book a seat. */
public sealed interface BookingOutcome {
  /** A key to count outcomes by. */
  String text();

  record Booked(String booking) implements BookingOutcome {
    @Override
    public String text() {
      return "booked";
    }
  }

  /**
   * Rejected by the cluster.
   *
   * @param reason for example {@code SEAT_UNAVAILABLE}
   */
  record Refused(String reason) implements BookingOutcome {
    @Override
    public String text() {
      return "refused: " + reason;
    }
  }

  /** An error; the outcome may be unknown. */
  record Failed(String cause) implements BookingOutcome {
    @Override
    public String text() {
      return "failed: " + cause;
    }
  }

  static BookingOutcome of(CallFailedException e) {
    if ((e.code() == Status.Code.FAILED_PRECONDITION && !e.reason().isEmpty())
        || e.reason().equals(ErrorReason.SEAT_LIMIT_PER_USER.name())) {
      return new Refused(e.reason());
    }
    return new Failed(e.reason().isEmpty() ? e.code() + ": " + e.getMessage() : e.reason());
  }
}
