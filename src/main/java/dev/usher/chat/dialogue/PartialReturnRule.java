package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import java.util.List;

/**
 * Keeps a request to return some tickets from becoming the cancellation of the whole booking, and
 * says where single tickets are returned.
 */
final class PartialReturnRule {
  private final ReplyFormatter formatter;
  private final Lexicon.Cues cues;

  PartialReturnRule(ReplyFormatter formatter, Lexicon.Cues cues) {
    this.formatter = formatter;
    this.cues = cues;
  }

  /**
   * @param before the conversation before the message
   * @param question whether the message only asks, so that its answer and the read-back stay
   */
  Respond apply(Conversation before, TurnInput input, boolean question, Respond response) {
    var conversation = response.conversation();
    int wanted = ticketsMeant(before, input);
    if (wanted == 0 || conversation.outcomePending()) {
      return response;
    }
    if (conversation.confirmation() instanceof ConfirmationRequest.OfCancellation whole) {
      if (wanted >= whole.seatIds().size()) {
        return response;
      }
      var pointer = pointTo(whole);
      return question
          ? new Respond(conversation, response.reply().withPrefix(pointer.text()))
          : new Respond(conversation.withoutConfirmation().withForm(null), pointer);
    }
    var form = conversation.form();
    if (form == null || question || !asksWhichBooking(conversation)) {
      return response;
    }
    var counted = Form.of(form.intent(), form.slots().withQuantity(wanted));
    return new Respond(
        conversation.withForm(counted.withChoices(form.choices(), form.question())),
        response.reply());
  }

  /** The number in the message, or in the one before "which booking?"; 0 for all tickets. */
  private int ticketsMeant(Conversation before, TurnInput input) {
    var wording = input.wording();
    if (wording.has(cues.bookings())) {
      return 0;
    }
    int quantity = Form.SlotValues.EMPTY.merge(input.nluResult()).quantity();
    if (quantity > 0) {
      return quantity;
    }
    if (wording.has(cues.part()) || wording.has(cues.some())) {
      return 1;
    }
    var form = before.form();
    return form != null && asksWhichBooking(before) ? form.slots().quantity() : 0;
  }

  private static boolean asksWhichBooking(Conversation conversation) {
    var form = conversation.form();
    return form != null && form.intent() == IntentId.CANCEL_BOOKING && !form.choices().isEmpty();
  }

  private DialogueReply pointTo(ConfirmationRequest.OfCancellation booking) {
    String name = DialogueReply.bookingName(booking.eventId(), booking.bookingId());
    var reply =
        formatter.reply(
            ReplyId.WHOLE_BOOKING_ONLY,
            name,
            formatter.seats(booking.eventId(), booking.seatIds()),
            String.join(" ", booking.seatIds()));
    return formatter.inPage()
        ? reply.withSuggestions(
            List.of(DialogueReply.SuggestedAction.link(formatter.text(ReplyId.LINK_BOOKING), name)))
        : reply;
  }
}
