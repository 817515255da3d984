package dev.usher.chat.dialogue;

import dev.usher.booking.BookingCoordinator;
import dev.usher.chat.conversation.ConfirmationRequest.OfCancellation;
import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.DialogueAction;
import dev.usher.chat.conversation.DialogueAction.OwnBooking;
import dev.usher.chat.conversation.DialogueAction.ReadBookings;
import dev.usher.chat.conversation.DialogueAction.Respond;
import dev.usher.chat.conversation.DialogueReply;
import dev.usher.chat.conversation.EventFilter;
import dev.usher.chat.conversation.Form;
import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.PaymentStandings;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.TicketLine;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists the user's bookings, and cancels one after a yes. */
record MyBookingsHandler(
    ReplyFormatter formatter, EventFilter eventFilter, ConfirmationPrompt confirmationPrompt) {

  DialogueAction list(Conversation conversation, TurnInput input) {
    return new ReadBookings(bookings -> list(conversation, bookings, input));
  }

  /** Answers "has the payment worked?" when no payment is unfinished. */
  DialogueAction describeNewest(Conversation conversation) {
    return new ReadBookings(
        bookings ->
            new Respond(
                conversation,
                bookings.isEmpty()
                    ? formatter.reply(ReplyId.PAYMENT_STATUS_NONE)
                    : withLink(describeNewest(bookings.getFirst()), bookings.getFirst())));
  }

  private DialogueReply describeNewest(OwnBooking own) {
    var booking = own.booking();
    long charged = BookingPayments.takenAtProvider(booking);
    String captured = formatter.money(charged, booking.getCurrency());
    return formatter.reply(
        ReplyId.PAYMENT_STATUS,
        formatter.date(booking.getCreateTimeMillis(), formatter.zoneOf(own.event())),
        line(own),
        charged == 0 ? "" : formatter.text(ReplyId.CHARGED, captured) + " ");
  }

  /** Unfinished payments come last: "cancel the first" counts bookings. */
  private DialogueAction list(
      Conversation conversation, List<OwnBooking> bookings, TurnInput input) {
    var ids = bookings.stream().map(own -> own.booking().getBookingId()).toList();
    var unfinished =
        input.purchases().unfinished().reversed().stream()
            .filter(attempt -> !ids.contains(attempt.getOrder().getBookingId()))
            .limit(EventResolver.MAX_LINES)
            .toList();
    if (bookings.isEmpty() && unfinished.isEmpty()) {
      return new Respond(conversation, formatter.reply(ReplyId.NO_BOOKINGS));
    }
    var lines = new ArrayList<String>();
    bookings.stream().limit(EventResolver.MAX_LINES).map(this::line).forEach(lines::add);
    if (bookings.size() > EventResolver.MAX_LINES) {
      String count = Integer.toString(bookings.size() - EventResolver.MAX_LINES);
      lines.add(formatter.text(ReplyId.MORE_BOOKINGS, count));
    }
    unfinished.forEach(attempt -> lines.add(line(attempt, input)));
    var reply = formatter.reply(ReplyId.BOOKINGS, String.join("\n", lines));
    return new Respond(
        conversation, meant(bookings, input).map(own -> withLink(reply, own)).orElse(reply));
  }

  /** Reads back the booking that matches, or asks which. */
  DialogueAction cancel(Conversation conversation, SlotValues slots) {
    return new ReadBookings(bookings -> cancel(conversation, slots, bookings));
  }

  private DialogueAction cancel(
      Conversation conversation, SlotValues slots, List<OwnBooking> bookings) {
    var live = bookings.stream().filter(MyBookingsHandler::isActive).toList();
    var meant = live.stream().filter(own -> matches(own, slots)).toList();
    var calledOff =
        bookings.stream()
            .filter(own -> matches(own, slots))
            .flatMap(own -> eventCancelled(own).stream())
            .findFirst();
    if (calledOff.isPresent() && meant.isEmpty()) {
      return new Respond(conversation.withoutConfirmation().withForm(null), calledOff.get());
    }
    if (live.isEmpty()) {
      var reply = formatter.reply(ReplyId.NOTHING_TO_CANCEL);
      return new Respond(conversation.withoutConfirmation().withForm(null), reply);
    }
    var shown = meant.stream().filter(this::isShown).findFirst();
    if (shown.isPresent()) {
      return requestConfirmation(conversation, shown.get());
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
          var listed = Form.CANCELLATION.withList(keys);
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
                .orElseGet(() -> cancel(conversation, SlotValues.EMPTY, bookings)));
  }

  private DialogueAction askWhich(Conversation conversation, List<OwnBooking> live) {
    var shown = live.stream().limit(EventResolver.MAX_LINES).toList();
    var lines = shown.stream().map(this::line).toList();
    var reply =
        formatter
            .reply(ReplyId.WHICH_BOOKING, formatter.numberedList(lines))
            .missing(SlotId.CHOICE)
            .withSuggestions(formatter.choices(lines));
    var keys = shown.stream().map(MyBookingsHandler::key).toList();
    var form = Form.CANCELLATION.withChoices(keys, reply.text());
    return new Respond(conversation.withoutConfirmation().withForm(form), reply);
  }

  private Optional<DialogueReply> eventCancelled(OwnBooking own) {
    return own.event()
        .filter(event -> event.row().hasCancellation())
        .flatMap(event -> formatter.saleNotice(event, event.startTimeMs()));
  }

  /** Says before asking what the log would refuse. The log checks it again. */
  private Respond requestConfirmation(Conversation conversation, OwnBooking own) {
    String refusal = own.terms().refusal();
    var obstacle =
        eventCancelled(own)
            .or(() -> refusal.isEmpty() ? Optional.empty() : Optional.of(refused(refusal)));
    if (obstacle.isPresent()) {
      return new Respond(
          conversation.withoutConfirmation().withForm(null), withLink(obstacle.get(), own));
    }
    // No refund can be promised while a dispute is open.
    if (PaymentStandings.dispute(own.booking()) == ReversalRecord.State.STATE_DISPUTE_OPEN) {
      return new Respond(
          conversation.withoutConfirmation().withForm(null),
          formatter.reply(ReplyId.REFUND_DISPUTED));
    }

    var confirmation = OfCancellation.of(own, formatter.zoneOf(own.event()));
    return new Respond(
        conversation.withConfirmation(Form.CANCELLATION, confirmation),
        confirmationPrompt.promptFor(confirmation));
  }

  /** Cancels if the booking has not changed since it was read back. */
  DialogueAction confirm(Conversation conversation, OfCancellation confirmation) {
    if (confirmation.attempted()) {
      return executeCancel(conversation, confirmation);
    }
    return new ReadBookings(
        bookings -> {
          boolean unchanged =
              bookings.stream()
                  .filter(MyBookingsHandler::isActive)
                  .map(own -> OfCancellation.of(own, formatter.zoneOf(own.event())))
                  .anyMatch(now -> now.token().equals(confirmation.token()));
          return unchanged
              ? executeCancel(conversation, confirmation)
              : cancel(conversation.withoutConfirmation(), SlotValues.EMPTY, bookings)
                  .mapResponse(
                      response -> response.withPrefix(formatter.text(ReplyId.BOOKING_CHANGED)));
        });
  }

  private DialogueAction executeCancel(Conversation conversation, OfCancellation confirmation) {

    return new DialogueAction.Cancel(
        conversation.withConfirmation(Form.CANCELLATION, confirmation.markAttempted()),
        conversation.requestId(confirmation),
        confirmation.eventId(),
        confirmation.bookingId(),
        result -> handleResult(conversation, confirmation, result));
  }

  private DialogueAction handleResult(
      Conversation conversation, OfCancellation confirmation, BookingCoordinator.Result result) {
    return switch (result) {
      case BookingCoordinator.Booked(var booking) when Orders.isPart(booking) ->
          new ReadBookings(
              all ->
                  cancelled(
                      conversation,
                      confirmation,
                      all.stream()
                          .filter(
                              own ->
                                  Exchanges.refOf(own.booking()).equals(Exchanges.refOf(booking)))
                          .map(OwnBooking::refunds)
                          .findAny()
                          .orElse(RefundTrail.alone(booking))));
      case BookingCoordinator.Booked(var booking) ->
          cancelled(conversation, confirmation, RefundTrail.alone(booking));
      case BookingCoordinator.Refused refused ->
          new Respond(
              conversation.withActionCompleted(null), refused(refused.refusal().getReason()));
      case BookingCoordinator.PaymentUnknown unknown ->
          respondOutcomePending(conversation, confirmation, ErrorReason.OUTCOME_UNKNOWN.name());
      case BookingCoordinator.Authorizing authorizing ->
          respondOutcomePending(conversation, confirmation, ErrorReason.OUTCOME_UNKNOWN.name());
      case BookingCoordinator.Unavailable unavailable ->
          respondOutcomePending(conversation, confirmation, unavailable.reason());
    };
  }

  private Respond cancelled(
      Conversation conversation, OfCancellation confirmation, RefundTrail refunds) {
    var booking = refunds.booking();
    var reply =
        formatter.reply(
            ReplyId.CANCELLED,
            confirmationPrompt.eventName(confirmation),
            formatter.seats(confirmation.eventId(), confirmation.seatIds()),
            RefundSentences.areNeeded(booking)
                ? new RefundSentences(formatter).of(refunds.last(confirmation.refundMinor()))
                : refund(booking, confirmation.refundMinor()));
    return new Respond(
        conversation.withActionCompleted(null, ""),
        reply.withBookingName(BookingName.of(booking.getEventId(), booking.getBookingId())));
  }

  /** What has become of the money of a booking that was just cancelled. */
  private String refund(BookingRecord booking, long quotedMinor) {
    if (BookingPayments.taken(booking) == 0) {
      // Its capture may be under way.
      return BookingPayments.shareOfProvider(booking) == 0
          ? ""
          : formatter.text(ReplyId.REFUND_UNKNOWN);
    }
    if (CounterMoney.payoutDue(booking) > 0) {
      return payout(booking);
    }
    String due = formatter.money(BookingMoney.due(booking), booking.getCurrency());
    // Refunds for tickets that were returned earlier are not this cancellation's.
    String refunded =
        formatter.money(
            Math.min(quotedMinor, BookingMoney.refunded(booking)), booking.getCurrency());
    return switch (cancelledState(booking)) {
      case STATE_REFUND_FAILED -> formatter.text(ReplyId.REFUND_FAILED);
      case STATE_REFUND_PENDING -> formatter.text(ReplyId.REFUND_UNDER_WAY, due);
      case STATE_REFUNDED -> quotedMinor == 0 ? "" : formatter.text(ReplyId.REFUND_MADE, refunded);
      case STATE_DISPUTED -> formatter.text(ReplyId.REFUND_DISPUTED);
      default -> "";
    };
  }

  /** The sentences of the other reasons are about a purchase. */
  private DialogueReply refused(String reason) {
    return switch (ErrorReason.of(reason).orElse(ErrorReason.INTERNAL)) {
      case REFUND_WINDOW_CLOSED,
          REFUND_LIMIT,
          EXCHANGE_ONLY,
          TICKET_LOCKED,
          TICKET_ALREADY_REDEEMED,
          TICKET_TRANSFERRED,
          RESOURCE_NOT_FOUND,
          SESSION_REQUIRED,
          SESSION_REVOKED ->
          formatter.reply(ReplyId.REFUSED, formatter.refusal(reason, ""));
      default -> formatter.reply(ReplyId.CANCELLATION_REFUSED, reason);
    };
  }

  private Respond respondOutcomePending(
      Conversation conversation, OfCancellation confirmation, String reason) {
    var reply = formatter.unavailable(reason);

    return new Respond(
        conversation.withConfirmation(Form.CANCELLATION, confirmation.markAttempted()), reply);
  }

  private boolean matches(OwnBooking own, SlotValues slots) {
    return own.event()
        .map(event -> eventFilter.matches(event, slots))
        .orElse(slots.equals(SlotValues.EMPTY));
  }

  private static boolean isActive(OwnBooking own) {
    return BookingStatus.hasSeats(own.booking());
  }

  private static String key(OwnBooking own) {
    return own.booking().getEventId() + "/" + own.booking().getBookingId();
  }

  /**
   * The valid booking for the event that a message names; of several, the one in the page or the
   * newest.
   */
  Optional<OwnBooking> meant(List<OwnBooking> bookings, TurnInput input) {
    var named =
        input.nluResult().entitiesOf(SlotId.EVENT).stream()
            .filter(event -> event.end() > 0)
            .flatMap(event -> event.values().stream())
            .toList();
    String shownEvent = formatter.facts().page().eventId();
    return bookings.stream()
        .filter(
            own -> isActive(own) && (named.isEmpty() || named.contains(own.booking().getEventId())))
        .min(
            Comparator.<OwnBooking, Boolean>comparing(own -> !isShown(own))
                .thenComparing(own -> !own.booking().getEventId().equals(shownEvent)));
  }

  private boolean isShown(OwnBooking own) {
    return formatter.facts().page().shows(own.booking().getEventId(), own.booking().getBookingId());
  }

  /** In a page, leads to the booking. */
  DialogueReply withLink(DialogueReply reply, OwnBooking own) {
    String name = BookingName.of(own.booking().getEventId(), own.booking().getBookingId());
    return formatter.withLink(reply, ReplyId.LINK_BOOKING, name);
  }

  String line(OwnBooking own) {
    var booking = own.booking();
    return line(
        own.event(),
        booking.getSeatIdsList(),
        formatter.price(priceOfSeats(booking), booking.getCurrency()),
        withChangeOfEvent(own, state(own.refunds())));
  }

  /** The total, less the tickets that a booking no longer lists because they were returned. */
  private static long priceOfSeats(BookingRecord booking) {
    return booking.getTotalMinor()
        - booking.getLinesList().stream()
            .filter(line -> !booking.getSeatIdsList().contains(line.getSeatId()))
            .mapToLong(TicketLine::getPriceMinor)
            .sum();
  }

  private String withChangeOfEvent(OwnBooking own, String state) {
    if (own.event().isEmpty()) {
      return state;
    }
    var row = own.event().get().row();
    if (row.hasCancellation()) {
      // The log cancels its bookings one after the other.
      return formatter.text(
          ReplyId.STATE_EVENT_CANCELLED,
          isActive(own) ? formatter.text(ReplyId.STATE_VOID) : state);
    }
    long fromMs = row.getMovedFromTimeMillis();
    boolean moved =
        fromMs != 0
            && fromMs != row.getStartTimeMillis()
            && own.booking().getCreateTimeMillis() <= row.getMoveTimeMillis();
    return moved && isActive(own)
        ? formatter.text(
            ReplyId.STATE_EVENT_MOVED, state, formatter.date(fromMs, formatter.zoneOf(own.event())))
        : state;
  }

  private String line(PaymentAttempt attempt, TurnInput input) {
    var order = attempt.getOrder();
    return line(
        input.catalog().event(order.getEventId()),
        attempt.getSeatIdsList(),
        formatter.price(order.getTotalMinor(), order.getCurrency()),
        formatter.text(
            attempt.getNextActionUri().isEmpty()
                ? ReplyId.STATE_PAYMENT_UNKNOWN
                : ReplyId.STATE_AUTHORIZING));
  }

  private String line(Optional<Event> event, List<String> seatIds, String total, String state) {
    return formatter.text(
        ReplyId.BOOKING_LINE,
        formatter.eventName(event),
        event.map(formatter::start).orElse(""),
        formatter.seats(event.map(Event::eventId).orElse(""), seatIds),
        total,
        state);
  }

  private String state(RefundTrail refunds) {
    var booking = refunds.booking();
    return switch (BookingStatus.withoutEvent(booking).status()) {
      case STATUS_EXCHANGED -> {
        var numbers = Exchanges.newNumbers(booking.getExchangesList());
        boolean isOnline =
            Orders.isOrder(booking.getExchangesList().getLast().getNewBooking().getEventId());
        yield withRefunds(
            formatter.text(
                isOnline ? ReplyId.STATE_EXCHANGED_ONLINE : ReplyId.STATE_EXCHANGED, numbers),
            refunds);
      }
      case STATUS_REPLACED -> {
        var next = booking.getCounter().getSuccessor();
        yield formatter.text(
            ReplyId.STATE_REPLACED, BookingNumber.of(next.getEventId(), next.getBookingId()));
      }
      case STATUS_CHARGING -> formatter.text(ReplyId.STATE_COMMITTED);
      case STATUS_RESERVED -> formatter.text(ReplyId.STATE_RESERVED);
      case STATUS_CONFIRMED, STATUS_PARTLY_RETURNED, STATUS_SENT_ON ->
          withRefunds(formatter.text(ReplyId.STATE_CONFIRMED), refunds);
      case STATUS_DISPUTED -> formatter.text(ReplyId.STATE_DISPUTED);
      case STATUS_REFUNDED -> withRefunds(formatter.text(ReplyId.STATE_VOID), refunds);
      case STATUS_CANCELLED, STATUS_LAPSED, STATUS_EVENT_CANCELLED ->
          RefundSentences.areNeeded(booking)
              ? withRefunds(formatter.text(ReplyId.STATE_CANCELLED), refunds)
              : CounterMoney.payoutDue(booking) > 0
                  ? formatter.text(ReplyId.STATE_CANCELLED) + ". " + payout(booking)
                  : formatter.text(cancelledState(booking));
      case STATUS_NOT_PAID -> formatter.text(ReplyId.STATE_PAYMENT_FAILED);
      case STATUS_PAYING, STATUS_UNSPECIFIED, UNRECOGNIZED ->
          formatter.text(ReplyId.STATE_PAYMENT_UNKNOWN);
    };
  }

  private String withRefunds(String plainState, RefundTrail refunds) {
    var booking = refunds.booking();
    if (Invoices.open(booking) > 0) {
      String open = formatter.money(Invoices.open(booking), booking.getCurrency());
      return plainState + ". " + formatter.text(ReplyId.INVOICE_OPEN, open);
    }
    if (RefundSentences.areNeeded(booking)) {
      return plainState + ". " + new RefundSentences(formatter).of(refunds.all());
    }
    String state = plainState;
    if (BookingMoney.refunded(booking) > 0) {
      String refunded = formatter.money(BookingMoney.refunded(booking), booking.getCurrency());
      state = formatter.text(ReplyId.STATE_PARTLY_REFUNDED, state, refunded);
    }
    if (BookingMoney.hasFailedRefund(booking)) {
      return state + ". " + formatter.text(ReplyId.REFUND_FAILED);
    }
    if (CounterMoney.payoutDue(booking) > 0) {
      return state + ". " + payout(booking);
    }
    return BookingMoney.due(booking) > 0
        ? formatter.text(ReplyId.STATE_REFUND_UNDER_WAY, state)
        : state;
  }

  private String payout(BookingRecord booking) {
    String due = formatter.money(CounterMoney.payoutDue(booking), booking.getCurrency());
    return formatter.text(ReplyId.REFUND_AT_COUNTER, due);
  }

  private static ReplyId cancelledState(BookingRecord booking) {
    if (BookingMoney.ticketBlock(booking).equals(Optional.of(ErrorReason.TICKET_DISPUTED))) {
      return ReplyId.STATE_DISPUTED;
    }
    if (BookingMoney.hasFailedRefund(booking) || BookingMoney.writtenOff(booking) > 0) {
      return ReplyId.STATE_REFUND_FAILED;
    }
    if (BookingMoney.due(booking) > 0) {
      return ReplyId.STATE_REFUND_PENDING;
    }
    return BookingMoney.refunded(booking) > 0 ? ReplyId.STATE_REFUNDED : ReplyId.STATE_CANCELLED;
  }
}
