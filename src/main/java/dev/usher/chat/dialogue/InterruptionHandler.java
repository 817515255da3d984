package dev.usher.chat.dialogue;

import static java.util.Objects.requireNonNull;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import java.util.Optional;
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
    var restored = restore(before, response);
    var expired = expired(restored, input);
    if (expired.isPresent()) {
      return new Respond(
          expired.get().conversation(), response.reply().followedBy("", expired.get().reply()));
    }
    if (before.confirmation() != null) {
      return new Respond(restored, withReadBack(response.reply(), before));
    }
    var question = question(before);
    return question == null
        ? response
        : new Respond(
            restored, response.reply().followedBy(formatter.text(ReplyId.RESUME_TASK), question));
  }

  /** Follows a reply with the read-back, or with the time left if the user has asked for time. */
  private DialogueReply withReadBack(DialogueReply reply, Conversation conversation) {
    var confirmation = requireNonNull(conversation.confirmation());
    return conversation.isPaused()
        ? reply.followedBy("", confirmationPrompt.noHurry(confirmation))
        : reply.followedBy(
            formatter.text(ReplyId.RESUME_TASK), confirmationPrompt.promptFor(confirmation));
  }

  /** Follows a reply with the read-back that waits for a yes, if there is one. */
  Respond remind(Conversation conversation, TurnInput input, DialogueReply reply) {
    if (conversation.confirmation() == null || conversation.outcomePending()) {
      return new Respond(conversation, reply);
    }
    return expired(conversation, input)
        .map(over -> new Respond(over.conversation(), reply.followedBy("", over.reply())))
        .orElseGet(() -> new Respond(conversation, withReadBack(reply, conversation)));
  }

  /** Withdraws an offer whose hold has ended, so that no reply says that the seats are held. */
  Optional<Respond> expired(Conversation conversation, TurnInput input) {
    var form = conversation.form();
    boolean offered =
        conversation.confirmation() instanceof ConfirmationRequest.OfBooking booking
            ? !booking.attempted()
            : conversation.hold() != null && form != null && form.asksForCard();
    if (!offered || !input.isHoldOver()) {
      return Optional.empty();
    }
    var notice =
        Optional.ofNullable(conversation.hold())
            .flatMap(hold -> input.catalog().event(hold.eventId()))
            .flatMap(event -> formatter.saleNotice(event, input.nowMs()));
    if (notice.isPresent()) {
      return Optional.of(
          new Respond(conversation.withoutConfirmation().withForm(null), notice.get()));
    }
    var next =
        form == null
            ? conversation.withoutConfirmation()
            : conversation.withBookingSuggested(Form.of(form.intent(), form.slots()));
    return Optional.of(new Respond(next, formatter.reply(ReplyId.HOLD_EXPIRED_MEANWHILE)));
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
    return formatter.reply(ReplyId.ASK, question).missing(event ? SlotId.EVENT : slot);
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
      default -> false;
    };
  }
}
