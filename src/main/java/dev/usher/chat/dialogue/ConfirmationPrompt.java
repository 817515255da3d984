package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueReply.SuggestedAction;
import dev.usher.chat.language.ReplyId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads back the action that a yes will confirm. Uses the {@link ConfirmationRequest} only, so its
 * token covers it.
 */
final class ConfirmationPrompt {
  private static final String CREATE_BOOKING = "usher.booking.v1.BookingService/CreateBooking";
  private static final String CANCEL_BOOKING = "usher.booking.v1.BookingService/CancelBooking";

  private final ReplyFormatter formatter;

  ConfirmationPrompt(ReplyFormatter formatter) {
    this.formatter = formatter;
  }

  DialogueReply promptFor(ConfirmationRequest confirmation) {
    return switch (confirmation) {
      case ConfirmationRequest.OfBooking booking -> promptFor(booking);
      case ConfirmationRequest.OfCancellation cancellation -> promptFor(cancellation);
    };
  }

  /** A shorter read-back, after an answer that was not a clear yes. */
  DialogueReply askAgain(ConfirmationRequest confirmation) {
    var suggestions = promptFor(confirmation).suggestions();
    return switch (confirmation) {
      case ConfirmationRequest.OfBooking booking ->
          formatter
              .reply(
                  ReplyId.CONFIRM_BOOKING_AGAIN,
                  booking.eventName(),
                  formatter.date(booking.startTimeMs(), formatter.zoneOf(booking)),
                  formatter.tickets(booking.seatIds().size()),
                  formatter.seats(booking.eventId(), booking.seatIds()),
                  formatter.total(booking.totalMinor(), booking.currency()),
                  formatter.time(booking.holdExpireTimeMs(), formatter.zoneOf(booking)))
              .withSuggestions(suggestions);
      case ConfirmationRequest.OfCancellation cancellation ->
          formatter
              .reply(
                  ReplyId.CONFIRM_CANCELLATION_AGAIN,
                  eventName(cancellation),
                  formatter.seats(cancellation.eventId(), cancellation.seatIds()),
                  cancellation.refundMinor() == 0
                      ? ""
                      : formatter.text(
                          ReplyId.REFUND_WOULD_BE,
                          formatter.money(cancellation.refundMinor(), cancellation.currency())))
              .withSuffix(keptFee(cancellation))
              .withSuggestions(suggestions);
    };
  }

  /** Asks nothing, so that the thanks for it is no yes. */
  DialogueReply noHurry(ConfirmationRequest confirmation) {
    return switch (confirmation) {
      case ConfirmationRequest.OfBooking booking ->
          formatter.reply(
              ReplyId.BOOKING_PAUSED,
              formatter.total(booking.totalMinor(), booking.currency()),
              formatter.time(booking.holdExpireTimeMs(), formatter.zoneOf(booking)));
      case ConfirmationRequest.OfCancellation cancellation ->
          formatter.reply(ReplyId.CANCELLATION_PAUSED);
    };
  }

  /** The suggestions in a page: a button with the sum takes the place of the yes. */
  List<SuggestedAction> buttons(ConfirmationRequest confirmation) {
    var buttons = new ArrayList<>(promptFor(confirmation).suggestions());
    buttons.set(0, SuggestedAction.button(buttonLabel(confirmation), buttons.getFirst().text()));
    if (confirmation instanceof ConfirmationRequest.OfBooking booking && booking.totalMinor() > 0) {
      String hold = DialogueReply.holdName(booking.eventId(), booking.holdId());
      buttons.add(SuggestedAction.link(formatter.text(ReplyId.LINK_OTHER_PAYMENT), hold));
    }
    return buttons;
  }

  private String buttonLabel(ConfirmationRequest confirmation) {
    return switch (confirmation) {
      case ConfirmationRequest.OfBooking booking ->
          formatter.text(
              booking.totalMinor() == 0 ? ReplyId.BUTTON_BOOK_FREE : ReplyId.BUTTON_PAY,
              formatter.money(booking.totalMinor(), booking.currency()));
      case ConfirmationRequest.OfCancellation cancellation ->
          formatter.text(
              cancellation.refundMinor() == 0 ? ReplyId.BUTTON_CANCEL_FREE : ReplyId.BUTTON_CANCEL,
              formatter.money(cancellation.refundMinor(), cancellation.currency()));
    };
  }

  private String eventName(ConfirmationRequest.OfCancellation confirmation) {
    return confirmation.eventName().isEmpty()
        ? formatter.text(ReplyId.UNKNOWN_EVENT)
        : confirmation.eventName();
  }

  private DialogueReply promptFor(ConfirmationRequest.OfBooking confirmation) {
    boolean free = confirmation.totalMinor() == 0;
    var reply =
        formatter.reply(
            free ? ReplyId.CONFIRM_FREE_BOOKING : ReplyId.CONFIRM_BOOKING,
            confirmation.eventName(),
            formatter.date(confirmation.startTimeMs(), formatter.zoneOf(confirmation)),
            confirmation.venueName(),
            formatter.tickets(confirmation.seatIds().size()),
            formatter.seats(confirmation.eventId(), confirmation.seatIds()),
            formatter.time(confirmation.holdExpireTimeMs(), formatter.zoneOf(confirmation)),
            prices(confirmation.pricesMinor(), confirmation.currency()),
            formatter.money(confirmation.totalMinor(), confirmation.currency()),
            formatter.card(confirmation.card()));
    var hold = DialogueReply.holdName(confirmation.eventId(), confirmation.holdId());
    var arguments = Map.of("parent", "events/" + confirmation.eventId(), "hold", hold);
    return reply.withRpc(
        CREATE_BOOKING,
        free
            ? arguments
            : with(arguments, "payment_method", confirmation.card().paymentMethodId()));
  }

  private static Map<String, String> with(Map<String, String> all, String field, String id) {
    var more = new TreeMap<>(all);
    more.put(field, "paymentMethods/" + id);
    return more;
  }

  /** The price of each ticket, or the number of tickets at each price. */
  private String prices(List<Long> pricesMinor, String currency) {
    var counts = new TreeMap<Long, Integer>();
    pricesMinor.forEach(price -> counts.merge(price, 1, Integer::sum));
    if (counts.size() == 1) {
      return formatter.priceEach(counts.firstKey(), currency);
    }
    return formatter.join(
        counts.descendingMap().entrySet().stream()
            .map(
                entry ->
                    formatter.text(
                        entry.getKey() == 0 ? ReplyId.PRICE_OF_SOME_FREE : ReplyId.PRICE_OF_SOME,
                        Integer.toString(entry.getValue()),
                        formatter.money(entry.getKey(), currency)))
            .toList());
  }

  private DialogueReply promptFor(ConfirmationRequest.OfCancellation confirmation) {
    var reply =
        formatter.reply(
            confirmation.refundMinor() == 0
                ? ReplyId.CONFIRM_FREE_CANCELLATION
                : ReplyId.CONFIRM_CANCELLATION,
            eventName(confirmation),
            confirmation.startTimeMs() == 0
                ? ""
                : formatter.date(confirmation.startTimeMs(), formatter.zoneOf(confirmation)),
            formatter.seats(confirmation.eventId(), confirmation.seatIds()),
            formatter.money(confirmation.refundMinor(), confirmation.currency()));
    String name = DialogueReply.bookingName(confirmation.eventId(), confirmation.bookingId());
    return reply.withSuffix(keptFee(confirmation)).withRpc(CANCEL_BOOKING, Map.of("name", name));
  }

  private String keptFee(ConfirmationRequest.OfCancellation confirmation) {
    return confirmation.keptFeeMinor() == 0
        ? ""
        : formatter.text(
            ReplyId.FEE_KEPT,
            formatter.money(confirmation.keptFeeMinor(), confirmation.currency()));
  }
}
