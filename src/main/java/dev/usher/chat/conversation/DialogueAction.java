package dev.usher.chat.conversation;

import dev.usher.booking.BookingCoordinator;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The next action of a turn. {@code then} computes the following action from its result. */
public sealed interface DialogueAction {
  /** Ends the turn with a reply and the new state of the conversation. */
  record Respond(Conversation conversation, DialogueReply reply) implements DialogueAction {
    public Respond withPrefix(String sentence) {
      return new Respond(conversation, reply.withPrefix(sentence));
    }
  }

  /** Reads an event and all its seats, at one revision. */
  record ReadSeats(String eventId, Function<EventSeats, DialogueAction> then)
      implements DialogueAction {}

  /** Reads the user's bookings again, newest first. */
  record ReadBookings(Function<List<OwnBooking>, DialogueAction> then) implements DialogueAction {}

  /** Reads again what has become of the purchase of a conversation. */
  record ReadPurchases(Conversation conversation, Function<Purchases, DialogueAction> then)
      implements DialogueAction {}

  /** Reads the user's cards. */
  record ReadCards(Function<List<ConfirmationRequest.SavedCard>, DialogueAction> then)
      implements DialogueAction {}

  /** Holds seats for the user. */
  record Hold(
      String holdId,
      String eventId,
      SeatRequest seats,
      List<String> kindIds,
      String promoCode,
      Function<HoldResult, DialogueAction> then)
      implements DialogueAction {
    public Hold withThen(Function<HoldResult, DialogueAction> next) {
      return new Hold(holdId, eventId, seats, kindIds, promoCode, next);
    }
  }

  /** Releases a hold. Errors are ignored: the hold expires by itself. */
  record Release(Conversation.HeldSeats held, Supplier<DialogueAction> then)
      implements DialogueAction {}

  /**
   * Books held seats.
   *
   * @param conversation to be persisted before the booking starts
   */
  record Book(
      Conversation conversation,
      String requestId,
      String eventId,
      long startTimeMs,
      String holdId,
      long totalMinor,
      String currency,
      String paymentMethodId,
      Function<BookingCoordinator.Result, DialogueAction> then)
      implements DialogueAction {
    public Book withThen(Function<BookingCoordinator.Result, DialogueAction> next) {
      return new Book(
          conversation,
          requestId,
          eventId,
          startTimeMs,
          holdId,
          totalMinor,
          currency,
          paymentMethodId,
          next);
    }
  }

  /**
   * Cancels a booking.
   *
   * @param conversation to be persisted before the cancellation starts
   */
  record Cancel(
      Conversation conversation,
      String requestId,
      String eventId,
      String bookingId,
      Function<BookingCoordinator.Result, DialogueAction> then)
      implements DialogueAction {}

  /** The same action, but the response that ends the turn is replaced. */
  default DialogueAction mapResponse(Function<Respond, DialogueAction> last) {
    return switch (this) {
      case Respond response -> last.apply(response);
      case ReadSeats read ->
          new ReadSeats(read.eventId, seats -> read.then.apply(seats).mapResponse(last));
      case ReadBookings read -> new ReadBookings(own -> read.then.apply(own).mapResponse(last));
      case ReadPurchases read ->
          new ReadPurchases(read.conversation, now -> read.then.apply(now).mapResponse(last));

      case BestEffort effort ->
          new BestEffort(effort.attempt.mapResponse(last), effort.otherwise.mapResponse(last));
      case ReadCards read -> new ReadCards(cards -> read.then.apply(cards).mapResponse(last));
      case Hold hold -> hold.withThen(held -> hold.then.apply(held).mapResponse(last));
      case Release release -> new Release(release.held, () -> release.then.get().mapResponse(last));
      case Book book -> book.withThen(result -> book.then.apply(result).mapResponse(last));
      case Cancel cancel ->
          new Cancel(
              cancel.conversation,
              cancel.requestId,
              cancel.eventId,
              cancel.bookingId,
              result -> cancel.then.apply(result).mapResponse(last));
    };
  }

  /** The same action, whose reply follows another. */
  default DialogueAction after(DialogueReply first) {
    return after(first, "");
  }

  default DialogueAction after(DialogueReply first, String link) {
    return mapResponse(
        last -> new Respond(last.conversation(), first.followedBy(link, last.reply())));
  }

  /** Reads for a better reply. If a read fails, the turn goes on with {@code otherwise}. */
  record BestEffort(DialogueAction attempt, DialogueAction otherwise) implements DialogueAction {}

  sealed interface HoldResult {}

  record HoldCreated(HoldRecord hold) implements HoldResult {}

  /**
   * No hold.
   *
   * @param reason an {@code ErrorInfo.reason}
   * @param details of a refusal; see {@link dev.usher.error.ErrorReason}
   * @param outcomeUnknown whether the seats may be held after all
   */
  record HoldFailed(String reason, Map<String, String> details, boolean outcomeUnknown)
      implements HoldResult {
    public HoldFailed {
      details = Map.copyOf(details);
    }
  }

  /**
   * An event with its seats.
   *
   * @param event empty when it is not on sale
   * @param ownHolds the user's live holds for this event
   */
  record EventSeats(Optional<Event> event, EventSeatList seats, List<HoldRecord> ownHolds) {}

  /** A booking that "My tickets" lists for the user. */
  record OwnBooking(
      BookingStatus status, Purchase purchase, Optional<Event> event, CancellationTerms terms) {
    public BookingRecord booking() {
      return status.booking();
    }

    /** Returns {@code eventId/bookingId}, by which a conversation remembers the booking. */
    public String key() {
      return booking().getEventId() + "/" + booking().getBookingId();
    }

    public String name() {
      return BookingName.of(booking().getEventId(), booking().getBookingId());
    }

    public boolean isAhead(long nowMs) {
      return event.filter(found -> found.startTimeMs() > nowMs).isPresent();
    }
  }

  /**
   * What a cancellation by the buyer would do now.
   *
   * @param refusal an {@code ErrorInfo.reason}; empty if the booking can be cancelled
   */
  record CancellationTerms(String refusal, long refundMinor, long keptFeeMinor, long unpaidMinor) {
    /** Returns the terms with a part of the refund that only lowers an open invoice. */
    public CancellationTerms less(long minor) {
      return new CancellationTerms(refusal, refundMinor - minor, keptFeeMinor, minor);
    }
  }

  /** The seats to hold. */
  sealed interface SeatRequest {
    int count();

    /** Seats by name. */
    record Named(List<String> seatIds) implements SeatRequest {
      public Named {
        seatIds = List.copyOf(seatIds);
      }

      @Override
      public int count() {
        return seatIds.size();
      }
    }

    /**
     * The best free seats, adjacent if possible. The seat state machine chooses them.
     *
     * @param section empty for any, like row and category
     */
    record Best(int count, String section, String row, String category) implements SeatRequest {}

    /** The best seats of the event. */
    static Best best(int count) {
      return new Best(count, "", "", "");
    }

    /**
     * The best seats of a section, a price category or a row ("Row F").
     *
     * @param place empty for any
     * @return empty when the seating plan has no such place
     */
    static Optional<Best> best(int count, String place, List<Seat> plan) {
      if (place.isEmpty()) {
        return Optional.of(best(count));
      }
      String row = place.substring(place.indexOf(' ') + 1);
      return first(plan, Seat::section, place)
          .map(name -> new Best(count, name, "", ""))
          .or(() -> first(plan, Seat::category, place).map(name -> new Best(count, "", "", name)))
          .or(() -> first(plan, Seat::row, row).map(name -> new Best(count, "", name, "")));
    }

    private static Optional<String> first(
        List<Seat> plan, Function<Seat, String> part, String name) {
      return plan.stream().map(part).filter(name::equalsIgnoreCase).findFirst();
    }
  }
}
