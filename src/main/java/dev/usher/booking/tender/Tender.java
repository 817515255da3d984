package dev.usher.booking.tender;

import dev.usher.api.booking.v1.BookingPayment;
import dev.usher.seats.proto.BookingRecord;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A way to pay. Value is reserved first, which makes a <em>claim</em>. Then the booking's log
 * decides, and only after that is the claim taken or released. Any node can repeat any step, from
 * any thread. Cash and terminal need no tender: the entry of their sale does all.
 *
 * <p>The steps after the first complete with the booking in which they are recorded. A step that
 * has to be tried again completes with an empty result, or fails.
 *
 * @param <R> the request that says what to reserve
 * @param <O> the outcome of that request
 */
public interface Tender<R, O> {
  CompletionStage<O> reserve(R request);

  /** Takes the claim with which the booking was sold. */
  CompletionStage<Optional<BookingRecord>> take(BookingRecord booking);

  /** Gives up a claim that the booking will never use. */
  CompletionStage<Optional<BookingRecord>> release(BookingRecord booking, String claim);

  /** Makes the booking's refunds that are due by this way. */
  CompletionStage<Optional<BookingRecord>> refund(BookingRecord booking);

  /** What the booking's log has decided about a claim: RELEASED for one that it does not name. */
  BookingPayment.State stateOf(BookingRecord booking, String claim);
}
