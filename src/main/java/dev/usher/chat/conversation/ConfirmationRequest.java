package dev.usher.chat.conversation;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.usher.chat.model.Sha256;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.TicketLine;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A booking or cancellation that was read back and waits for a yes. The read-back is built from
 * this alone, so two requests with the same token had the same text.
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

    public boolean exists() {
      return !paymentMethodId.isEmpty();
    }
  }

  String eventId();

  long startTimeMs();

  /** Of the event; null in conversations that an older node has stored. */
  @Nullable String timeZone();

  default ZoneId zone(ZoneId clusterZone) {
    var name = timeZone();
    return name == null ? clusterZone : ZoneId.of(name);
  }

  List<String> seatIds();

  /**
   * Whether the user said yes and the outcome is not known. Then only the same request may be
   * repeated.
   */
  boolean attempted();

  /** A hash of the event, seats, sums and card that were read back; the same in every release. */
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
      @Nullable String timeZone,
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

    public static OfBooking of(
        SeatGroupView.Event event,
        ZoneId zone,
        List<SeatGroupView.Seat> seats,
        SavedCard card,
        HoldRecord hold) {
      return new OfBooking(
          event.eventId(),
          event.displayName(),
          event.venueDisplayName(),
          event.startTimeMs(),
          zone.getId(),
          hold.getSeatIdsList(),
          // A hold has no lines before cluster version 5, when prices cannot change.
          hold.getLinesCount() == 0
              ? seats.stream().map(SeatGroupView.Seat::priceMinor).toList()
              : hold.getLinesList().stream().map(TicketLine::getPriceMinor).toList(),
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

    public OfBooking withCard(SavedCard other) {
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
          timeZone,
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
   * @param unpaidMinor what comes off an invoice elsewhere in the purchase, besides the refund
   */
  record OfCancellation(
      String eventId,
      String bookingId,
      String eventName,
      long startTimeMs,
      @Nullable String timeZone,
      List<String> seatIds,
      long refundMinor,
      long keptFeeMinor,
      long unpaidMinor,
      String currency,
      boolean attempted)
      implements ConfirmationRequest {
    public OfCancellation {
      seatIds = List.copyOf(seatIds);
    }

    /** Returns all that the booking hands back, whether it is refunded or lowers an invoice. */
    public long handedBackMinor() {
      return refundMinor + unpaidMinor;
    }

    public static OfCancellation of(DialogueAction.OwnBooking own, ZoneId zone) {
      var booking = own.booking();
      var event = own.event();
      return new OfCancellation(
          booking.getEventId(),
          booking.getBookingId(),
          event.map(SeatGroupView.Event::displayName).orElse(""),
          event.map(SeatGroupView.Event::startTimeMs).orElse(0L),
          zone.getId(),
          booking.getSeatIdsList(),
          own.terms().refundMinor(),
          own.terms().keptFeeMinor(),
          own.terms().unpaidMinor(),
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
          eventId,
          bookingId,
          eventName,
          startTimeMs,
          timeZone,
          seatIds,
          refundMinor,
          keptFeeMinor,
          unpaidMinor,
          currency,
          true);
    }
  }
}
