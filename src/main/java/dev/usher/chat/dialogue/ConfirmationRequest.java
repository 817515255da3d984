package dev.usher.chat.dialogue;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.usher.chat.model.Sha256;
import dev.usher.seats.BookingMoney;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A booking or cancellation that was read back and waits for a yes. The {@link ConfirmationPrompt}
 * is built from this alone, so two requests with the same token had the same text.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ConfirmationRequest.OfBooking.class, name = "booking"),
  @JsonSubTypes.Type(value = ConfirmationRequest.OfCancellation.class, name = "cancellation")
})
public sealed interface ConfirmationRequest {
  /**
   * A card of the user.
   *
   * @param paymentMethodId empty for {@link #NONE}
   * @param brand the provider's name for it, for example {@code visa}
   */
  record SavedCard(String paymentMethodId, String brand, String last4) {
    public static final SavedCard NONE = new SavedCard("", "", "");

    boolean exists() {
      return !paymentMethodId.isEmpty();
    }
  }

  String eventId();

  long startTimeMs();

  List<String> seatIds();

  /**
   * Whether the user said yes and the outcome is not known. Then only the same request may be
   * repeated.
   */
  boolean attempted();

  /** A hash of everything that was read back. */
  String token();

  ConfirmationRequest markAttempted();

  /**
   * Held seats to book.
   *
   * @param pricesMinor of each seat
   */
  record OfBooking(
      String eventId,
      String eventName,
      String venueName,
      long startTimeMs,
      List<String> seatIds,
      List<Long> pricesMinor,
      long totalMinor,
      String currency,
      SavedCard card,
      String holdId,
      long holdExpireTimeMs,
      boolean attempted)
      implements ConfirmationRequest {
    public OfBooking {
      seatIds = List.copyOf(seatIds);
      pricesMinor = List.copyOf(pricesMinor);
    }

    static OfBooking of(
        SeatGroupView.Event event,
        List<SeatGroupView.Seat> seats,
        SavedCard card,
        HoldRecord hold) {
      return new OfBooking(
          event.eventId(),
          event.displayName(),
          event.venueDisplayName(),
          event.startTimeMs(),
          hold.getSeatIdsList(),
          seats.stream().map(SeatGroupView.Seat::priceMinor).toList(),
          hold.getTotalMinor(),
          hold.getCurrency(),
          hold.getTotalMinor() == 0 ? SavedCard.NONE : card,
          hold.getHoldId(),
          hold.getExpireTimeMillis(),
          false);
    }

    @Override
    public String token() {
      return Sha256.ofTexts(
          "booking",
          eventId,
          eventName,
          venueName,
          Long.toString(startTimeMs),
          String.join("\n", seatIds),
          pricesMinor.stream().map(String::valueOf).collect(Collectors.joining("\n")),
          Long.toString(totalMinor),
          currency,
          card.paymentMethodId(),
          card.brand(),
          card.last4(),
          holdId,
          Long.toString(holdExpireTimeMs));
    }

    OfBooking withCard(SavedCard other) {
      return with(other, attempted);
    }

    @Override
    public OfBooking markAttempted() {
      return with(card, true);
    }

    private OfBooking with(SavedCard newCard, boolean newAttempted) {
      return new OfBooking(
          eventId,
          eventName,
          venueName,
          startTimeMs,
          seatIds,
          pricesMinor,
          totalMinor,
          currency,
          newCard,
          holdId,
          holdExpireTimeMs,
          newAttempted);
    }
  }

  /**
   * A booking to cancel.
   *
   * @param eventName empty when the event no longer exists
   */
  record OfCancellation(
      String eventId,
      String bookingId,
      String eventName,
      long startTimeMs,
      List<String> seatIds,
      long refundMinor,
      String currency,
      boolean attempted)
      implements ConfirmationRequest {
    public OfCancellation {
      seatIds = List.copyOf(seatIds);
    }

    static OfCancellation of(BookingRecord booking, Optional<SeatGroupView.Event> event) {
      return new OfCancellation(
          booking.getEventId(),
          booking.getBookingId(),
          event.map(SeatGroupView.Event::displayName).orElse(""),
          event.map(SeatGroupView.Event::startTimeMs).orElse(0L),
          booking.getSeatIdsList(),
          booking.getState() == BookingRecord.State.STATE_COMMITTED
              ? booking.getTotalMinor()
              : BookingMoney.refundable(booking),
          booking.getCurrency(),
          false);
    }

    @Override
    public String token() {
      return Sha256.ofTexts(
          "cancellation",
          eventId,
          bookingId,
          eventName,
          Long.toString(startTimeMs),
          String.join("\n", seatIds),
          Long.toString(refundMinor),
          currency);
    }

    @Override
    public OfCancellation markAttempted() {
      return new OfCancellation(
          eventId, bookingId, eventName, startTimeMs, seatIds, refundMinor, currency, true);
    }
  }
}
