package dev.usher.chat.dialogue;

import dev.usher.api.booking.v1.PurchaseBalance.Standing;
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
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.dialogue.reply.ConfirmationPrompt;
import dev.usher.chat.dialogue.reply.RefundSentences;
import dev.usher.chat.dialogue.reply.ReplyFormatter;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.PaymentStandings;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Balance.Line;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lists the user's bookings, and cancels one after a yes. */
record MyBookingsHandler(
    ReplyFormatter formatter,
    EventFilter eventFilter,
    ConfirmationPrompt confirmationPrompt,
    BookingActions actions) {

  DialogueAction list(Conversation conversation, TurnInput input) {
    return withBookings(conversation, bookings -> list(conversation, bookings, input));
  }

  /** Goes on with the bookings as the turn has found them. A visitor is asked to log in. */
  DialogueAction withBookings(
      Conversation conversation, Function<List<OwnBooking>, DialogueAction> then) {
    return formatter.facts().caller() == TurnFacts.Caller.VISITOR
        ? new Respond(conversation, formatter.reply(ReplyId.BOOKINGS_NEED_SESSION))
        : then.apply(formatter.facts().bookings());
  }

  /** Answers a question about a payment when none is unfinished, and says what a failure means. */
  Respond describeNewest(Conversation conversation, TurnInput input) {
    var bookings = formatter.facts().bookings();
    String ifFailed = formatter.text(ReplyId.IF_PAYMENT_FAILS);
    if (!bookings.isEmpty()) {
      var newest = withLink(describeNewest(bookings), bookings.getFirst());
      boolean asksForOutcome = input.wording().has(formatter.language().lexicon().cues().outcome());
      return new Respond(conversation, newest.withSuffix(asksForOutcome ? "" : ifFailed));
    }
    var none =
        formatter.facts().caller() == TurnFacts.Caller.VISITOR
            ? ReplyId.BOOKINGS_NEED_SESSION
            : ReplyId.PAYMENT_STATUS_NONE;
    return new Respond(conversation, formatter.reply(none).withPrefix(ifFailed));
  }

  private DialogueReply describeNewest(List<OwnBooking> all) {
    var own = all.getFirst();
    var earlier = atEventOf(own, all).stream().filter(other -> !other.equals(own)).toList();
    var booking = own.booking();
    long charged = BookingPayments.takenAtProvider(booking);
    String captured = formatter.money(charged, booking.getCurrency());
    var reply =
        formatter.reply(
            ReplyId.PAYMENT_STATUS,
            formatter.date(booking.getCreateTimeMillis(), formatter.zoneOf(own.event())),
            line(own),
            charged == 0 ? "" : formatter.text(ReplyId.CHARGED, captured) + " ");
    return earlier.isEmpty() ? reply : reply.withText(describe(earlier) + "\n" + reply.text());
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
    balance(bookings).filter(said -> unfinished.isEmpty()).ifPresent(lines::add);
    var reply = formatter.reply(ReplyId.BOOKINGS, String.join("\n", lines));
    var active = candidates(conversation.afterShowing(""), bookings, input);
    if (active.isEmpty() || !conversation.isIdle()) {
      return new Respond(
          conversation, active.isEmpty() ? reply : withLink(reply, active.getFirst()));
    }
    return offer(conversation, reply, active, input);
  }

  /** The card of some bookings: begins a reply with them and their balance, and adds buttons. */
  DialogueAction show(
      Conversation conversation, DialogueReply reply, List<OwnBooking> bookings, TurnInput input) {
    String text = describeWithBalance(bookings) + "\n" + reply.text();
    return offer(conversation, reply.withText(text), bookings, input);
  }

  String describeWithBalance(List<OwnBooking> bookings) {
    return describe(bookings) + balance(bookings).map("\n"::concat).orElse("");
  }

  /**
   * Says how to pay what the bookings' purchases leave open, or that nothing is open. The lines of
   * the bookings have the sums. Empty while a payment is under way, and if nothing was to pay.
   */
  private Optional<String> balance(List<OwnBooking> bookings) {
    var ways =
        bookings.stream()
            .filter(MyBookingsHandler::isUnpaid)
            .map(this::howToPay)
            .distinct()
            .limit(EventResolver.MAX_LINES)
            .toList();
    if (!ways.isEmpty()) {
      return Optional.of(String.join("\n", ways));
    }
    boolean isPaid =
        bookings.stream().allMatch(own -> own.purchase().balance().toPay() == 0)
            && bookings.stream()
                .anyMatch(own -> own.purchase().balance().standing() == Standing.STANDING_PAID);
    return isPaid ? Optional.of(formatter.text(ReplyId.NOTHING_TO_PAY)) : Optional.empty();
  }

  static boolean isUnpaid(OwnBooking own) {
    return own.purchase().balance().unpaid() > 0;
  }

  private String howToPay(OwnBooking own) {
    var balance = own.purchase().balance();
    return formatter.text(
        balance.get(Line.RESERVED) > 0 ? ReplyId.PAY_RESERVATION : ReplyId.PAY_INVOICE,
        formatter.eventName(own.event()));
  }

  /** A line for each booking. Several for one event also say whether all their seats adjoin. */
  String describe(List<OwnBooking> bookings) {
    if (bookings.size() == 1) {
      return numberedLine(bookings.getFirst());
    }
    var lines = new StringJoiner("\n");
    bookings.stream().limit(EventResolver.MAX_LINES).map(this::line).forEach(lines::add);
    String eventId = bookings.getFirst().booking().getEventId();
    var seats = seatsOf(bookings);
    if (atEventOf(bookings.getFirst(), bookings).equals(bookings)
        && formatter.areTogether(eventId, seats).isPresent()) {
      lines.add(formatter.text(ReplyId.ALL_SEATS, formatter.bookedSeats(eventId, seats)));
    }
    return formatter.text(ReplyId.BOOKINGS, lines.toString());
  }

  /** The buyer's valid bookings for the same event as this one. */
  static List<OwnBooking> atEventOf(OwnBooking own, List<OwnBooking> all) {
    String eventId = own.booking().getEventId();
    return all.stream()
        .filter(other -> isActive(other) && other.booking().getEventId().equals(eventId))
        .toList();
  }

  static List<String> seatsOf(List<OwnBooking> bookings) {
    return bookings.stream().flatMap(own -> own.booking().getSeatIdsList().stream()).toList();
  }

  private DialogueAction offer(
      Conversation conversation, DialogueReply reply, List<OwnBooking> bookings, TurnInput input) {
    return bookings.size() == 1
        ? actions.offer(conversation, reply, bookings.getFirst(), input)
        : actions.offerChoice(conversation, reply, bookings, input);
  }

  /** Reads back the booking that matches, or asks which. */
  DialogueAction cancel(Conversation conversation, SlotValues slots) {
    return formatter.facts().caller() == TurnFacts.Caller.VISITOR
        ? new Respond(conversation, withReturnRule(ReplyId.BOOKINGS_NEED_SESSION))
        : cancel(conversation, slots, formatter.facts().bookings());
  }

  /** Where there is no booking to cancel, the buyer may only be asking how that works. */
  private DialogueReply withReturnRule(ReplyId noBooking) {
    return formatter.reply(noBooking).withPrefix(formatter.text(ReplyId.CANCELLATION_POLICY));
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
      var reply = withReturnRule(ReplyId.NOTHING_TO_CANCEL);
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
    return withBookings(
        conversation,
        bookings -> {
          var keys = bookings.stream().limit(EventResolver.MAX_LINES).map(OwnBooking::key).toList();
          var listed = Form.CANCELLATION.withList(keys);
          return cancelChosen(conversation, listed.choice(number));
        });
  }

  /** Reads back the booking that the user chose from a list. */
  DialogueAction cancelChosen(Conversation conversation, String bookingName) {
    return withBookings(
        conversation,
        bookings ->
            bookings.stream()
                .filter(own -> isActive(own) && own.key().equals(bookingName))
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
    var keys = shown.stream().map(OwnBooking::key).toList();
    var form = Form.CANCELLATION.withChoices(keys, reply.text());
    return new Respond(conversation.withoutConfirmation().withForm(form), reply);
  }

  private Optional<DialogueReply> eventCancelled(OwnBooking own) {
    return own.event()
        .filter(event -> event.row().hasCancellation())
        .flatMap(event -> formatter.saleNotice(event, event.startTimeMs()));
  }

  /** Says before asking what the log would refuse. The log checks it again. */
  private Respond requestConfirmation(Conversation before, OwnBooking own) {
    var conversation = before.afterShowing(own.key());
    String refusal = own.terms().refusal();
    var obstacle =
        eventCancelled(own)
            .or(() -> refusal.isEmpty() ? Optional.empty() : Optional.of(refused(refusal)));
    if (obstacle.isPresent()) {
      return new Respond(
          conversation.withoutConfirmation().withForm(null), withLink(obstacle.get(), own));
    }
    if (isDisputed(own)) {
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
    return withBookings(
        conversation,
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
      case BookingCoordinator.Booked(var booking) when Purchase.isLinked(booking) ->
          new ReadBookings(all ->
              cancelled(
                  conversation,
                  confirmation,
                  all.stream()
                      .filter(own -> BookingRefs.of(own.booking()).equals(BookingRefs.of(booking)))
                      .map(own ->
                          refund(own.booking(), own.purchase(), confirmation.handedBackMinor()))
                      .findAny()
                      .orElse(formatter.text(ReplyId.REFUND_UNKNOWN))));
      case BookingCoordinator.Booked(var booking) ->
          cancelled(
              conversation,
              confirmation,
              refund(
                  booking, Purchase.alone(booking).orElseThrow(), confirmation.handedBackMinor()));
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

  private Respond cancelled(Conversation conversation, OfCancellation confirmation, String refund) {
    var reply =
        formatter.reply(
            ReplyId.CANCELLED,
            confirmationPrompt.eventName(confirmation),
            formatter.seats(confirmation.eventId(), confirmation.seatIds()),
            refund);
    return new Respond(
        conversation.withActionCompleted(null, ""),
        reply.withBookingName(BookingName.of(confirmation.eventId(), confirmation.bookingId())));
  }

  /** What has become of the money of a booking that was just cancelled. */
  private String refund(BookingRecord booking, Purchase purchase, long quotedMinor) {
    var refunds = purchase.expectedRefundsOf(booking);
    if (RefundSentences.areNeeded(refunds)) {
      return new RefundSentences(formatter, purchase).of(refunds.last(quotedMinor));
    }
    var balance = purchase.balance();
    if (BookingPayments.taken(booking) == 0) {
      // Its capture may be under way.
      return BookingPayments.shareOfProvider(booking) == 0
          ? ""
          : formatter.text(ReplyId.REFUND_UNKNOWN);
    }
    if (balance.get(Line.OWED_AT_COUNTER) > 0) {
      return new RefundSentences(formatter, purchase).payout();
    }
    String due = formatter.money(balance.owed(), booking.getCurrency());
    // Refunds for tickets that were returned earlier are not this cancellation's.
    String refunded =
        formatter.money(Math.min(quotedMinor, balance.get(Line.PAID_BACK)), booking.getCurrency());
    var state = cancelledState(booking, balance);
    if (isGoingBack(state) && RefundSentences.areKnown(refunds) && quotedMinor > 0) {
      return new RefundSentences(formatter, purchase).of(refunds.last(quotedMinor));
    }
    return switch (state) {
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

  static boolean isActive(OwnBooking own) {
    return BookingStatus.hasSeats(own.booking());
  }

  /** Whether a wish to cancel the booking is read back, and not refused. */
  static boolean canCancel(OwnBooking own) {
    return isActive(own)
        && own.terms().refusal().isEmpty()
        && !own.status().event().hasCancellation()
        && !isDisputed(own);
  }

  /** No refund can be promised while a dispute is open. */
  private static boolean isDisputed(OwnBooking own) {
    return PaymentStandings.dispute(own.booking()) == ReversalRecord.State.STATE_DISPUTE_OPEN;
  }

  /** The valid bookings for any date of these events' productions. */
  static List<OwnBooking> ofProductions(
      List<OwnBooking> bookings, List<String> eventIds, TurnInput input) {
    var dates = EventCatalog.ids(input.catalog().performances(eventIds));
    return bookings.stream()
        .filter(own -> isActive(own) && own.event().isPresent())
        .filter(own -> dates.contains(own.booking().getEventId()))
        .toList();
  }

  /**
   * The valid bookings that a message may be about, newest first. Each of these narrows them down,
   * unless it leaves none: the titles in the message, the page, the conversation's booking, and
   * being still to come.
   */
  List<OwnBooking> candidates(
      Conversation conversation, List<OwnBooking> bookings, TurnInput input) {
    var titles = titles(input);
    var ofTitles = named(bookings, input);
    var left =
        ofTitles.isEmpty()
            ? bookings.stream().filter(MyBookingsHandler::isActive).toList()
            : ofTitles;
    if (titles.size() < 2) {
      left = narrowed(left, this::isShown);
      left = narrowed(left, own -> own.key().equals(conversation.task().recentBooking()));
    }
    return narrowed(left, own -> own.isAhead(input.nowMs()));
  }

  /** The valid bookings for the productions that a message names, or else describes. */
  static List<OwnBooking> named(List<OwnBooking> bookings, TurnInput input) {
    var titled = titles(input).stream().flatMap(List::stream).toList();
    return ofProductions(bookings, titled.isEmpty() ? input.names().described() : titled, input);
  }

  private static List<OwnBooking> narrowed(List<OwnBooking> all, Predicate<OwnBooking> test) {
    return all.stream().anyMatch(test) ? all.stream().filter(test).toList() : all;
  }

  /** The event ids of each title that the message itself has. */
  static List<List<String>> titles(TurnInput input) {
    return input.nluResult().entitiesOf(SlotId.EVENT).stream()
        .filter(event -> event.end() > 0)
        .map(Entity::values)
        .distinct()
        .toList();
  }

  /**
   * The valid booking for the event that a message names; of several, the one in the page, the
   * conversation's, or the newest.
   */
  Optional<OwnBooking> meant(
      Conversation conversation, List<OwnBooking> bookings, TurnInput input) {
    var named = titles(input).stream().flatMap(List::stream).toList();
    String shownEvent = formatter.facts().page().eventId();
    return bookings.stream()
        .filter(
            own -> isActive(own) && (named.isEmpty() || named.contains(own.booking().getEventId())))
        .min(
            Comparator.<OwnBooking, Boolean>comparing(own -> !isShown(own))
                .thenComparing(own -> !own.key().equals(conversation.task().recentBooking()))
                .thenComparing(own -> !own.booking().getEventId().equals(shownEvent)));
  }

  boolean isShown(OwnBooking own) {
    return formatter.facts().page().shows(own.booking().getEventId(), own.booking().getBookingId());
  }

  /** In a page, leads to the booking. */
  DialogueReply withLink(DialogueReply reply, OwnBooking own) {
    return formatter.withLink(reply, ReplyId.LINK_BOOKING, own.name());
  }

  String numberedLine(OwnBooking own) {
    String number = BookingNumber.of(own.booking().getEventId(), own.booking().getBookingId());
    return formatter.text(ReplyId.NUMBERED_BOOKING, number, line(own).replaceFirst("\\.$", ""));
  }

  private String line(OwnBooking own) {
    var booking = own.booking();
    return line(
        own.event(),
        isActive(own)
            ? formatter.bookedSeats(booking.getEventId(), booking.getSeatIdsList())
            : formatter.seats(booking.getEventId(), booking.getSeatIdsList()),
        value(own),
        withChangeOfEvent(own, state(own)));
  }

  /** The value of the booking's purchase, as its page shows it; empty if the booking is over. */
  private String value(OwnBooking own) {
    var balance = own.purchase().balance();
    if (!isActive(own) || (balance.get(Line.VALUE) == 0 && own.booking().getTotalMinor() > 0)) {
      return "";
    }
    String value = formatter.price(balance.get(Line.VALUE), balance.currency());
    return own.purchase().members().size() > 1 && balance.get(Line.VALUE) > 0
        ? formatter.text(ReplyId.VALUE_OF_PURCHASE, value)
        : value;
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
        formatter.seats(order.getEventId(), attempt.getSeatIdsList()),
        formatter.price(order.getTotalMinor(), order.getCurrency()),
        formatter.text(
            attempt.getNextActionUri().isEmpty()
                ? ReplyId.STATE_PAYMENT_UNKNOWN
                : ReplyId.STATE_AUTHORIZING));
  }

  private String line(Optional<Event> event, String seats, String total, String state) {
    return formatter.text(
        ReplyId.BOOKING_LINE,
        formatter.eventName(event),
        event.map(formatter::start).orElse(""),
        seats,
        total.isEmpty() ? state : total + ", " + state);
  }

  private String state(OwnBooking own) {
    var booking = own.booking();
    return switch (BookingStatus.withoutEvent(booking).status()) {
      case STATUS_EXCHANGED -> {
        var numbers = Exchanges.newNumbers(booking.getExchangesList());
        boolean isOnline =
            Orders.isOrder(booking.getExchangesList().getLast().getNewBooking().getEventId());
        yield withRefunds(
            formatter.text(
                isOnline ? ReplyId.STATE_EXCHANGED_ONLINE : ReplyId.STATE_EXCHANGED, numbers),
            own);
      }
      case STATUS_REPLACED -> {
        var next = booking.getCounter().getSuccessor();
        yield formatter.text(
            ReplyId.STATE_REPLACED, BookingNumber.of(next.getEventId(), next.getBookingId()));
      }
      case STATUS_CHARGING -> formatter.text(ReplyId.STATE_COMMITTED);
      case STATUS_RESERVED ->
          formatter.text(
              ReplyId.STATE_RESERVED,
              formatter.date(booking.getCounter().getPayByMillis(), formatter.zoneOf(own.event())));
      case STATUS_CONFIRMED, STATUS_PARTLY_RETURNED, STATUS_SENT_ON ->
          withRefunds(formatter.text(ReplyId.STATE_CONFIRMED), own);
      case STATUS_DISPUTED -> formatter.text(ReplyId.STATE_DISPUTED);
      case STATUS_REFUNDED -> withRefunds(formatter.text(ReplyId.STATE_VOID), own);
      case STATUS_CANCELLED, STATUS_LAPSED, STATUS_EVENT_CANCELLED -> stateOfCancelled(own);
      case STATUS_NOT_PAID -> formatter.text(ReplyId.STATE_PAYMENT_FAILED);
      case STATUS_PAYING, STATUS_UNSPECIFIED, UNRECOGNIZED ->
          formatter.text(ReplyId.STATE_PAYMENT_UNKNOWN);
    };
  }

  private String stateOfCancelled(OwnBooking own) {
    var balance = own.purchase().balance();
    boolean needsSums =
        Purchase.isLinked(own.booking())
            || balance.unpaid() > 0
            || balance.get(Line.OWED_AT_COUNTER) > 0
            || RefundSentences.areNeeded(own.purchase().expectedRefundsOf(own.booking()));
    String cancelled = formatter.text(ReplyId.STATE_CANCELLED);
    if (needsSums) {
      return withRefunds(cancelled, own);
    }
    var state = cancelledState(own.booking(), balance);
    var refunds = own.purchase().expectedRefundsOf(own.booking());
    return isGoingBack(state) && RefundSentences.areKnown(refunds)
        ? cancelled + ". " + new RefundSentences(formatter, own.purchase()).of(refunds.all())
        : formatter.text(state);
  }

  private static boolean isGoingBack(ReplyId state) {
    return state == ReplyId.STATE_REFUND_PENDING || state == ReplyId.STATE_REFUNDED;
  }

  /** Adds the booking's own refunds where they are known, and the balance of its purchase. */
  private String withRefunds(String plainState, OwnBooking own) {
    var balance = own.purchase().balance();
    var refunds = own.purchase().expectedRefundsOf(own.booking());
    var sentences = new ArrayList<String>();
    String state = plainState;
    boolean namesShares = RefundSentences.areNeeded(refunds);
    if (namesShares) {
      sentences.add(new RefundSentences(formatter, own.purchase()).of(refunds.all()));
    } else {
      if (balance.get(Line.PAID_BACK) > 0) {
        state =
            formatter.text(ReplyId.STATE_PARTLY_REFUNDED, state, money(balance, Line.PAID_BACK));
      }
      if (balance.refunding() > 0) {
        state = formatter.text(ReplyId.STATE_REFUND_UNDER_WAY, state);
      }
      if (balance.get(Line.OWED_AFTER_FAILURE) > 0) {
        sentences.add(formatter.text(ReplyId.REFUND_FAILED));
      }
      if (balance.get(Line.OWED_AT_COUNTER) > 0) {
        sentences.add(new RefundSentences(formatter, own.purchase()).payout());
      }
    }
    if (balance.get(Line.INVOICED) > 0) {
      sentences.add(formatter.text(ReplyId.INVOICE_OPEN, money(balance, Line.INVOICED)));
    }
    boolean namesBalance = !state.equals(plainState) || sentences.size() > (namesShares ? 1 : 0);
    if (namesBalance && Purchase.isLinked(own.booking())) {
      sentences.add(formatter.text(ReplyId.WHOLE_PURCHASE));
    }
    return sentences.isEmpty() ? state : state + ". " + String.join(" ", sentences);
  }

  private String money(Balance balance, Line line) {
    return formatter.money(balance.get(line), balance.currency());
  }

  private static ReplyId cancelledState(BookingRecord booking, Balance balance) {
    if (BookingMoney.ticketBlock(booking).equals(Optional.of(ErrorReason.TICKET_DISPUTED))) {
      return ReplyId.STATE_DISPUTED;
    }
    if (balance.get(Line.OWED_AFTER_FAILURE) > 0 || balance.get(Line.WRITTEN_OFF) > 0) {
      return ReplyId.STATE_REFUND_FAILED;
    }
    if (balance.owed() > 0) {
      return ReplyId.STATE_REFUND_PENDING;
    }
    return balance.get(Line.PAID_BACK) > 0 ? ReplyId.STATE_REFUNDED : ReplyId.STATE_CANCELLED;
  }
}
