package dev.usher.chat.dialogue;

import dev.usher.booking.BookingCoordinator;
import dev.usher.chat.dialogue.DialogueAction.OwnBooking;
import dev.usher.chat.dialogue.DialogueAction.ReadBookings;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.RefusalReason;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.proto.BookingRecord;
import java.util.ArrayList;
import java.util.List;

/** Lists the user's bookings, and cancels one after a yes. */
final class MyBookingsHandler {
  private final ReplyFormatter formatter;
  private final EventResolver.EventFilter eventFilter;
  private final ConfirmationPrompt confirmationPrompt;

  MyBookingsHandler(
      ReplyFormatter formatter,
      EventResolver.EventFilter eventFilter,
      ConfirmationPrompt confirmationPrompt) {
    this.formatter = formatter;
    this.eventFilter = eventFilter;
    this.confirmationPrompt = confirmationPrompt;
  }

  DialogueAction list(Conversation conversation) {
    return new ReadBookings(bookings -> list(conversation, bookings));
  }

  private DialogueAction list(Conversation conversation, List<OwnBooking> bookings) {
    if (bookings.isEmpty()) {
      return new Respond(conversation, formatter.reply(ReplyId.NO_BOOKINGS));
    }
    var lines = new ArrayList<String>();
    bookings.stream().limit(EventResolver.MAX_LINES).map(this::line).forEach(lines::add);
    if (bookings.size() > EventResolver.MAX_LINES) {
      String count = Integer.toString(bookings.size() - EventResolver.MAX_LINES);
      lines.add(formatter.text(ReplyId.MORE_BOOKINGS, "count", count));
    }
    var reply = formatter.reply(ReplyId.BOOKINGS, "lines", String.join("\n", lines));
    return new Respond(conversation, reply);
  }

  /** Reads back the booking that matches, or asks which. */
  DialogueAction cancel(Conversation conversation, Form.SlotValues slots) {
    return new ReadBookings(bookings -> cancel(conversation, slots, bookings));
  }

  private DialogueAction cancel(
      Conversation conversation, Form.SlotValues slots, List<OwnBooking> bookings) {
    var live = bookings.stream().filter(MyBookingsHandler::isActive).toList();
    var meant = live.stream().filter(own -> matches(own, slots)).toList();
    if (live.isEmpty()) {
      var reply = formatter.reply(ReplyId.NOTHING_TO_CANCEL);
      return new Respond(conversation.withoutConfirmation().withForm(null), reply);
    }
    return meant.size() == 1
        ? requestConfirmation(conversation, meant.getFirst())
        : askWhich(conversation, meant.isEmpty() ? live : meant);
  }

  /** Reads back a booking by its place in {@link #list}: a number from 1, or {@code last}. */
  DialogueAction cancelListed(Conversation conversation, String number) {
    return new ReadBookings(
        bookings -> {
          var keys =
              bookings.stream().limit(EventResolver.MAX_LINES).map(MyBookingsHandler::key).toList();
          var listed = Form.of(IntentId.CANCEL_BOOKING, Form.SlotValues.EMPTY).withList(keys);
          return cancelChosen(conversation, listed.choice(number));
        });
  }

  /** Reads back the booking that the user chose from a list. */
  DialogueAction cancelChosen(Conversation conversation, String bookingName) {
    return new ReadBookings(
        bookings ->
            bookings.stream()
                .filter(own -> isActive(own) && key(own).equals(bookingName))
                .findFirst()
                .<DialogueAction>map(own -> requestConfirmation(conversation, own))
                .orElseGet(() -> cancel(conversation, Form.SlotValues.EMPTY, bookings)));
  }

  private DialogueAction askWhich(Conversation conversation, List<OwnBooking> live) {
    var shown = live.stream().limit(EventResolver.MAX_LINES).toList();
    var lines = shown.stream().map(this::line).toList();
    var reply =
        formatter
            .reply(ReplyId.WHICH_BOOKING, "lines", formatter.numberedList(lines))
            .missing(SlotId.CHOICE)
            .withSuggestions(formatter.choices(lines));
    var keys = shown.stream().map(MyBookingsHandler::key).toList();
    var form =
        Form.of(IntentId.CANCEL_BOOKING, Form.SlotValues.EMPTY).withChoices(keys, reply.text());
    return new Respond(conversation.withoutConfirmation().withForm(form), reply);
  }

  /** Refuses a redeemed ticket before asking. The seat state machine checks it again. */
  private Respond requestConfirmation(Conversation conversation, OwnBooking own) {
    if (own.booking().getRedemptionsCount() > 0) {
      return new Respond(
          conversation.withoutConfirmation().withForm(null),
          refused(RefusalReason.TICKET_ALREADY_REDEEMED.name()));
    }
    var form = Form.of(IntentId.CANCEL_BOOKING, Form.SlotValues.EMPTY);
    var confirmation = ConfirmationRequest.OfCancellation.of(own.booking(), own.event());
    return new Respond(
        conversation.withConfirmation(form, confirmation),
        confirmationPrompt.promptFor(confirmation));
  }

  /** Cancels if the booking has not changed since it was read back. */
  DialogueAction confirm(
      Conversation conversation, ConfirmationRequest.OfCancellation confirmation) {
    if (confirmation.attempted()) {
      return executeCancel(conversation, confirmation);
    }
    return new ReadBookings(
        bookings -> {
          boolean unchanged =
              bookings.stream()
                  .filter(MyBookingsHandler::isActive)
                  .map(own -> ConfirmationRequest.OfCancellation.of(own.booking(), own.event()))
                  .anyMatch(now -> now.token().equals(confirmation.token()));
          return unchanged
              ? executeCancel(conversation, confirmation)
              : cancel(conversation.withoutConfirmation(), Form.SlotValues.EMPTY, bookings)
                  .mapResponse(response -> respondBookingChanged(response));
        });
  }

  private Respond respondBookingChanged(Respond response) {
    var reply = response.reply().withPrefix(formatter.text(ReplyId.BOOKING_CHANGED));
    return new Respond(response.conversation(), reply);
  }

  private DialogueAction executeCancel(
      Conversation conversation, ConfirmationRequest.OfCancellation confirmation) {
    var form = Form.of(IntentId.CANCEL_BOOKING, Form.SlotValues.EMPTY);
    return new DialogueAction.Cancel(
        conversation.withConfirmation(form, confirmation.markAttempted()),
        conversation.requestId(confirmation),
        confirmation.eventId(),
        confirmation.bookingId(),
        result -> handleResult(conversation, confirmation, result));
  }

  private DialogueAction handleResult(
      Conversation conversation,
      ConfirmationRequest.OfCancellation confirmation,
      BookingCoordinator.Result result) {
    return switch (result) {
      case BookingCoordinator.Booked booked -> {
        var booking = booked.booking();
        String name = DialogueReply.bookingName(booking.getEventId(), booking.getBookingId());
        var reply =
            formatter.reply(
                confirmation.refundMinor() == 0 ? ReplyId.CANCELLED_FREE : ReplyId.CANCELLED,
                "event",
                confirmation.eventName().isEmpty()
                    ? formatter.text(ReplyId.UNKNOWN_EVENT)
                    : confirmation.eventName(),
                "seats",
                formatter.join(confirmation.seatIds()),
                "total",
                formatter.money(confirmation.refundMinor(), confirmation.currency()));
        yield new Respond(conversation.withActionCompleted(null, ""), reply.withBookingName(name));
      }
      case BookingCoordinator.Refused refused ->
          new Respond(
              conversation.withActionCompleted(null), refused(refused.refusal().getReason()));
      case BookingCoordinator.PaymentUnknown unknown ->
          respondOutcomePending(conversation, confirmation, RefusalReason.OUTCOME_UNKNOWN.name());
      case BookingCoordinator.Authorizing authorizing ->
          respondOutcomePending(conversation, confirmation, RefusalReason.OUTCOME_UNKNOWN.name());
      case BookingCoordinator.Unavailable unavailable ->
          respondOutcomePending(conversation, confirmation, unavailable.reason());
    };
  }

  private DialogueReply refused(String reason) {
    return formatter.reply(ReplyId.REFUSED, "sentence", formatter.refusal(reason, ""));
  }

  private Respond respondOutcomePending(
      Conversation conversation, ConfirmationRequest.OfCancellation confirmation, String reason) {
    var reply = formatter.reply(ReplyId.UNAVAILABLE, "sentence", formatter.refusal(reason, ""));
    var form = Form.of(IntentId.CANCEL_BOOKING, Form.SlotValues.EMPTY);
    return new Respond(conversation.withConfirmation(form, confirmation.markAttempted()), reply);
  }

  private boolean matches(OwnBooking own, Form.SlotValues slots) {
    return own.event()
        .map(event -> eventFilter.matches(event, slots))
        .orElse(slots.equals(Form.SlotValues.EMPTY));
  }

  private static boolean isActive(OwnBooking own) {
    var state = own.booking().getState();
    return state == BookingRecord.State.STATE_COMMITTED
        || state == BookingRecord.State.STATE_CONFIRMED;
  }

  private static String key(OwnBooking own) {
    return own.booking().getEventId() + "/" + own.booking().getBookingId();
  }

  private String title(OwnBooking own) {
    return own.event()
        .map(Event::displayName)
        .orElseGet(() -> formatter.text(ReplyId.UNKNOWN_EVENT));
  }

  private String line(OwnBooking own) {
    return formatter.text(ReplyId.BOOKING_LINE, describe(own.booking(), own));
  }

  private static ReplyId refund(BookingRecord booking) {
    if (booking.getRefundPending()) {
      return ReplyId.STATE_REFUND_PENDING;
    }
    return booking.getRefundedMinor() > 0 ? ReplyId.STATE_REFUNDED : ReplyId.STATE_CANCELLED;
  }

  private String[] describe(BookingRecord booking, OwnBooking own) {
    var state =
        switch (booking.getState()) {
          case STATE_COMMITTED -> ReplyId.STATE_COMMITTED;
          case STATE_CONFIRMED -> ReplyId.STATE_CONFIRMED;
          case STATE_CANCELLED -> refund(booking);
          case STATE_RELEASED -> ReplyId.STATE_PAYMENT_FAILED;
          case STATE_FENCED, STATE_REJECTED, STATE_UNSPECIFIED, UNRECOGNIZED ->
              ReplyId.STATE_CANCELLED;
        };
    return new String[] {
      "event", title(own),
      "date", own.event().map(event -> formatter.date(event.startTimeMs())).orElse(""),
      "seats", formatter.join(booking.getSeatIdsList()),
      "total", formatter.money(booking.getTotalMinor(), booking.getCurrency()),
      "state", formatter.text(state)
    };
  }
}
