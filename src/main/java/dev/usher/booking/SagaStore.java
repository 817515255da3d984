package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingTerms.BookingIntent;
import dev.usher.sharding.CborSerializable;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Journal storage for sagas that could not finish immediately. A stage fails when the journal does
 * not answer in time. Safe for any thread.
 */
public interface SagaStore {
  /**
   * Saves a saga, unless it {@linkplain SavedSaga#addsTo adds} nothing to the journal.
   *
   * @return the journal's resulting state, which may be the saga of another order, or a decline
   */
  CompletionStage<SavedSaga> save(SavedSaga saga);

  CompletionStage<Optional<SavedSaga>> load(String bookingId);

  /** Forgets a saga. May get lost; then recovery resumes the saga, and it ends again. */
  void delete(String bookingId);

  /**
   * A saga as stored in the journal.
   *
   * @param declineCode empty while the saga is pending. Only earlier releases save declines; this
   *     one reads them, and records its own in the seat log
   * @param message for the buyer, if the payment was declined
   */
  record SavedSaga(BookingIntent intent, String declineCode, String message)
      implements CborSerializable {
    static SavedSaga pending(BookingIntent intent) {
      return new SavedSaga(intent, "", "");
    }

    public boolean declined() {
      return !declineCode.isEmpty();
    }

    Refused refusal() {
      return new Refused(BookingRefusals.declined(declineCode, message));
    }

    /** Whether this is a later state of the saved saga: declined, or with a payment. */
    boolean addsTo(SavedSaga saved) {
      return !saved.declined()
          && saved.intent().order().equals(intent.order())
          && (declined()
              || (saved.intent().paymentId().isEmpty() && !intent.paymentId().isEmpty()));
    }
  }
}
