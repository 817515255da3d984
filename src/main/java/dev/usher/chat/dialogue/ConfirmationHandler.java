package dev.usher.chat.dialogue;

import dev.usher.booking.BookingCoordinator;
import dev.usher.chat.dialogue.ConfirmationRequest.OfBooking;
import dev.usher.chat.dialogue.ConfirmationRequest.SavedCard;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.RefusalReason;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import java.util.List;

/**
 * Handles a yes to a booking that was read back, its outcome, and a change of the card before it.
 */
final class ConfirmationHandler {
  private final ReplyFormatter formatter;
  private final BookingFormHandler bookingHandler;
  private final ConfirmationPrompt confirmationPrompt;

  ConfirmationHandler(
      ReplyFormatter formatter,
      BookingFormHandler bookingHandler,
      ConfirmationPrompt confirmationPrompt) {
    this.formatter = formatter;
    this.bookingHandler = bookingHandler;
    this.confirmationPrompt = confirmationPrompt;
  }

  /** Answers a yes whose token is for an action that no longer awaits confirmation. */
  Respond rejectOutdated(Conversation conversation) {
    var current = conversation.confirmation();
    var reply = formatter.reply(ReplyId.CONFIRMATION_OUTDATED);
    return new Respond(
        conversation,
        current == null || current.attempted()
            ? reply
            : reply.followedBy(
                formatter.text(ReplyId.RESUME_TASK), confirmationPrompt.promptFor(current)));
  }

  /** Books, unless the hold has expired or the user now pays with another card. */
  DialogueAction confirm(Conversation conversation, OfBooking confirmation, TurnInput input) {
    if (confirmation.attempted()) {
      return book(conversation, confirmation, input);
    }
    if (input.nowMs() >= confirmation.holdExpireTimeMs()) {
      return bookingHandler.proposeSeats(
          conversation.withoutConfirmation(),
          formOf(conversation, confirmation),
          confirmation.eventId(),
          input.withDefaultCard(confirmation.card()),
          formatter.text(ReplyId.HOLD_EXPIRED));
    }
    boolean sameCard =
        input.paymentMethodIds().isEmpty()
            || input.paymentMethodIds().getFirst().equals(confirmation.card().paymentMethodId());
    return sameCard || confirmation.totalMinor() == 0
        ? book(conversation, confirmation, input)
        : new DialogueAction.ReadCards(cards -> confirm(conversation, confirmation, input, cards));
  }

  private DialogueAction confirm(
      Conversation conversation, OfBooking confirmation, TurnInput input, List<SavedCard> cards) {
    var card = input.withDefaultCard(confirmation.card()).chooseCard(Form.SlotValues.EMPTY, cards);
    if (!card.exists() || card.equals(confirmation.card())) {
      return book(conversation, confirmation, input);
    }
    var changed = confirmation.withCard(card);
    return new Respond(
        conversation.withConfirmation(formOf(conversation, confirmation), changed),
        confirmationPrompt.promptFor(changed).withPrefix(formatter.text(ReplyId.CARD_CHANGED)));
  }

  /**
   * The form of the booking. While an outcome is pending, the conversation may have moved on to
   * another form; then the form is rebuilt from the confirmation.
   */
  private static Form formOf(Conversation conversation, OfBooking confirmation) {
    var form = conversation.form();
    return form != null && form.intent() == IntentId.BOOK_TICKETS
        ? form
        : Form.of(
            IntentId.BOOK_TICKETS,
            Form.SlotValues.EMPTY
                .withEvents(List.of(confirmation.eventId()))
                .withSeats(confirmation.seatIds()));
  }

  private DialogueAction book(Conversation conversation, OfBooking confirmation, TurnInput input) {
    var form = formOf(conversation, confirmation);
    return new DialogueAction.Book(
        conversation.withConfirmation(form, confirmation.markAttempted()),
        conversation.requestId(confirmation),
        confirmation.eventId(),
        confirmation.holdId(),
        confirmation.totalMinor(),
        confirmation.currency(),
        confirmation.card().paymentMethodId(),
        (BookingCoordinator.Result result) ->
            handleResult(conversation, confirmation, input, result));
  }

  private DialogueAction handleResult(
      Conversation conversation,
      OfBooking confirmation,
      TurnInput input,
      BookingCoordinator.Result result) {
    return switch (result) {
      case BookingCoordinator.Booked booked -> booked(conversation, confirmation, booked.booking());
      case BookingCoordinator.Refused refused ->
          refused(conversation, confirmation, input, refused.refusal());
      case BookingCoordinator.PaymentUnknown unknown ->
          paymentUnknown(conversation, confirmation, unknown.eventId(), unknown.bookingId());
      // Only when another client began it with the same request id: the chat can't open a web page.
      case BookingCoordinator.Authorizing begun ->
          paymentUnknown(conversation, confirmation, begun.eventId(), begun.bookingId());
      case BookingCoordinator.Unavailable unavailable ->
          new Respond(
              outcomePending(conversation, confirmation),
              formatter.reply(
                  ReplyId.UNAVAILABLE, "sentence", formatter.refusal(unavailable.reason(), "")));
    };
  }

  private static Conversation outcomePending(Conversation conversation, OfBooking confirmation) {
    return conversation.withConfirmation(
        formOf(conversation, confirmation), confirmation.markAttempted());
  }

  private Respond paymentUnknown(
      Conversation conversation, OfBooking confirmation, String eventId, String bookingId) {
    String name = DialogueReply.bookingName(eventId, bookingId);
    return new Respond(
        outcomePending(conversation, confirmation),
        formatter.reply(ReplyId.PAYMENT_UNKNOWN, "booking", name).withBookingName(name));
  }

  private Respond booked(Conversation conversation, OfBooking confirmation, BookingRecord booking) {
    String name = DialogueReply.bookingName(booking.getEventId(), booking.getBookingId());
    var replyId =
        switch (booking.getState()) {
          case STATE_CONFIRMED -> ReplyId.BOOKED;
          case STATE_COMMITTED -> ReplyId.BOOKED_COMMITTED;
          // the result of an earlier request with the same id; the booking has ended since
          case STATE_CANCELLED,
              STATE_FENCED,
              STATE_REJECTED,
              STATE_RELEASED,
              STATE_UNSPECIFIED,
              UNRECOGNIZED ->
              ReplyId.BOOKING_ENDED;
        };
    var reply =
        formatter.reply(
            replyId,
            "event",
            confirmation.eventName(),
            "date",
            formatter.date(confirmation.startTimeMs()),
            "seats",
            formatter.join(booking.getSeatIdsList()),
            "total",
            formatter.money(booking.getTotalMinor(), booking.getCurrency()),
            "booking",
            name);
    return new Respond(
        conversation
            .withHold(null)
            .withActionCompleted(null, booking.getEventId() + "/" + booking.getBookingId()),
        reply.withBookingName(name));
  }

  private DialogueAction refused(
      Conversation conversation, OfBooking confirmation, TurnInput input, Refusal refusal) {
    var form = formOf(conversation, confirmation);
    String sentence = formatter.refusal(refusal.getReason(), declineCode(refusal));
    var reply = formatter.reply(ReplyId.REFUSED, "sentence", sentence);
    return switch (RefusalReason.of(refusal.getReason())) {
      case SEAT_UNAVAILABLE, HOLD_EXPIRED ->
          bookingHandler.proposeSeats(
              conversation.withActionCompleted(form),
              Form.of(IntentId.BOOK_TICKETS, form.slots().withAnySeats()),
              confirmation.eventId(),
              input.withCard(confirmation.card()),
              sentence + " " + formatter.text(ReplyId.BEST_ALTERNATIVE));
      case PRICE_CHANGED ->
          bookingHandler.proposeSeats(
              conversation.withActionCompleted(form),
              form,
              confirmation.eventId(),
              input.withCard(confirmation.card()),
              sentence);
      case PAYMENT_DECLINED -> {
        var withoutCard = Form.of(IntentId.BOOK_TICKETS, form.slots().withCard(""));
        yield new Respond(
            conversation.withActionCompleted(withoutCard).withBookingSuggested(withoutCard), reply);
      }
      case SESSION_REQUIRED, SESSION_EXPIRED ->
          new Respond(conversation.withActionCompleted(form).withBookingSuggested(form), reply);
      case SEAT_LIMIT_PER_BOOKING, SEAT_LIMIT_PER_USER -> {
        var withoutQuantity = Form.of(IntentId.BOOK_TICKETS, form.slots().withQuantity(0));
        yield new Respond(
            conversation.withActionCompleted(
                withoutQuantity.withRequestedSlot(SlotId.QUANTITY, sentence)),
            reply.missing(SlotId.QUANTITY));
      }
      default -> new Respond(conversation.withActionCompleted(null), reply);
    };
  }

  private static String declineCode(Refusal refusal) {
    return refusal.getDetailsList().stream()
        .filter(detail -> detail.getKey().equals("declineCode"))
        .map(RefusalDetail::getValue)
        .findFirst()
        .orElse("");
  }

  /** Pays with another card. Only while the conversation {@link Conversation#acceptsCard}. */
  DialogueAction changeCard(
      Conversation conversation, TurnInput input, NluPipeline.CardMention mention) {
    return new DialogueAction.ReadCards(
        cards -> {
          var matching =
              cards.stream().filter(card -> mention.matches(card.brand(), card.last4())).toList();
          var card = matching.size() == 1 ? matching.getFirst() : SavedCard.NONE;
          String remark = matching.isEmpty() ? formatter.text(ReplyId.NO_SUCH_CARD) : "";
          return conversation.confirmation() instanceof OfBooking confirmation
              ? changeCard(conversation, confirmation, input, card, remark)
              : proposeAgain(conversation, currentForm(conversation), input, card, remark);
        });
  }

  private DialogueAction changeCard(
      Conversation conversation,
      OfBooking confirmation,
      TurnInput input,
      SavedCard card,
      String remark) {
    var form = formOf(conversation, confirmation);
    boolean expired = input.nowMs() >= confirmation.holdExpireTimeMs();
    if (expired || !card.exists()) {
      return proposeAgain(
          conversation.withoutConfirmation(),
          form,
          input,
          card,
          expired ? formatter.text(ReplyId.HOLD_EXPIRED) : remark);
    }
    var changed = confirmation.withCard(card);
    return new Respond(
        conversation.withConfirmation(withCard(form, card), changed),
        confirmationPrompt.promptFor(changed));
  }

  /** Asks for the card when {@code card} is missing. */
  private DialogueAction proposeAgain(
      Conversation conversation, Form form, TurnInput input, SavedCard card, String prefix) {
    return bookingHandler.proposeSeats(
        conversation,
        withCard(form, card),
        form.slots().eventIds().getFirst(),
        input.withCard(card),
        prefix);
  }

  private static Form currentForm(Conversation conversation) {
    var form = conversation.form();
    if (form == null) {
      throw new IllegalStateException("a card was named, but there is nothing to pay");
    }
    return form;
  }

  private static Form withCard(Form form, SavedCard card) {
    return Form.of(IntentId.BOOK_TICKETS, form.slots().withCard(card.paymentMethodId()));
  }
}
