package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import org.jspecify.annotations.Nullable;

/**
 * Resumes a booking or cancellation after an interrupting question. Repeats the pending prompt, so
 * that a yes always refers to the last reply.
 */
final class InterruptionHandler {
  private final ReplyFormatter formatter;
  private final ConfirmationPrompt confirmationPrompt;

  InterruptionHandler(ReplyFormatter formatter, ConfirmationPrompt confirmationPrompt) {
    this.formatter = formatter;
    this.confirmationPrompt = confirmationPrompt;
  }

  /**
   * Appends the interrupted task's pending prompt to the reply.
   *
   * @param before the conversation before the message
   */
  Respond resume(Conversation before, TurnInput input, Respond response) {
    boolean asksWhichIntent = response.conversation().disambiguation() != null;
    if (asksWhichIntent || !interrupts(input.nluResult())) {
      return response;
    }
    if (before.outcomePending()) {
      return new Respond(restore(before, response), response.reply());
    }
    var confirmation = before.confirmation();
    if (confirmation instanceof ConfirmationRequest.OfBooking booking
        && input.nowMs() >= booking.holdExpireTimeMs()) {
      var form = before.form();
      var reply = formatter.reply(ReplyId.HOLD_EXPIRED_MEANWHILE);
      var next = restore(before, response);
      return new Respond(
          form == null ? next.withoutConfirmation() : next.withBookingSuggested(form),
          response.reply().followedBy("", reply));
    }
    var question =
        confirmation == null ? question(before) : confirmationPrompt.promptFor(confirmation);
    return question == null
        ? response
        : new Respond(
            restore(before, response),
            response.reply().followedBy(formatter.text(ReplyId.RESUME_TASK), question));
  }

  private static Conversation restore(Conversation before, Respond response) {
    return before.withFallbackCount(response.conversation().fallbackCount());
  }

  private @Nullable DialogueReply question(Conversation before) {
    var form = before.form();
    var slot = before.requestedSlot();
    if (form == null || slot == null || !isTask(form.intent())) {
      return null;
    }
    boolean event = slot == SlotId.CHOICE && before.concernsBooking() && !form.asksForCard();
    String question = form.question().isEmpty() ? formatter.question(slot) : form.question();
    return formatter.reply(ReplyId.ASK, "question", question).missing(event ? SlotId.EVENT : slot);
  }

  private static boolean isTask(IntentId intent) {
    return intent == IntentId.BOOK_TICKETS || intent == IntentId.CANCEL_BOOKING;
  }

  private static boolean interrupts(NluResult nluResult) {
    return isQuestion(nluResult.intent())
        || nluResult.intent() == IntentId.UNSURE
        || nluResult.intent() == IntentId.OUT_OF_SCOPE
        || (nluResult.intent() == IntentId.INFORM && !nluResult.hasValues());
  }

  /** Whether the assistant only answers, and changes nothing. */
  static boolean isQuestion(IntentId intent) {
    return switch (intent) {
      case FIND_EVENTS,
          EVENT_INFO,
          CHECK_AVAILABILITY,
          ASK_PRICE,
          MY_BOOKINGS,
          CANCELLATION_POLICY,
          CHANGE_BOOKING,
          TRANSFER_OR_SELL,
          PAY,
          PAYMENT_METHODS,
          PAYMENT_ISSUE,
          REFUND_POLICY,
          REFUND_STATUS,
          DELIVERY,
          PRIVACY_POLICY,
          HUMAN_AGENT,
          HELP,
          SMALLTALK ->
          true;
      case REQUEST_ALTERNATIVES,
          BOOK_TICKETS,
          CANCEL_BOOKING,
          REFUND_REQUEST,
          GREET,
          THANK,
          GOODBYE,
          AFFIRM,
          DENY,
          UNSURE,
          REPEAT,
          ABORT,
          INFORM,
          OUT_OF_SCOPE ->
          false;
    };
  }
}
