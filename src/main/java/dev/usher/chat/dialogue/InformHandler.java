package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import java.util.List;

/** Handles messages with slot values only, and those that were not understood. */
final class InformHandler {
  private final ReplyFormatter formatter;
  private final CatalogHandler catalogHandler;
  private final BookingFormHandler bookingHandler;
  private final MyBookingsHandler myBookingsHandler;
  private final int outOfScopeThousandths;

  InformHandler(
      ReplyFormatter formatter,
      CatalogHandler catalogHandler,
      BookingFormHandler bookingHandler,
      MyBookingsHandler myBookingsHandler,
      int outOfScopeThousandths) {
    this.formatter = formatter;
    this.catalogHandler = catalogHandler;
    this.bookingHandler = bookingHandler;
    this.myBookingsHandler = myBookingsHandler;
    this.outOfScopeThousandths = outOfScopeThousandths;
  }

  /** Merges the slot values into the current form and continues its task. */
  DialogueAction handle(Conversation conversation, TurnInput input) {
    if (conversation.outcomePending()) {
      return new Respond(conversation, formatter.reply(ReplyId.OUTCOME_PENDING));
    }
    var form = conversation.form();
    if (form == null) {
      return startTask(conversation, input);
    }
    var chosen = chosenOption(form, input.nluResult());
    if (form.intent() == IntentId.CANCEL_BOOKING) {
      return chosen.isEmpty()
          ? myBookingsHandler.cancel(
              conversation.changeSubject(), Form.SlotValues.EMPTY.merge(input.nluResult()))
          : myBookingsHandler.cancelChosen(conversation.changeSubject(), chosen);
    }
    var merged = conversation.merge(form.slots(), input.nluResult());
    var slots = chosen.isEmpty() ? merged : applyChoice(form, merged, chosen);
    var next = conversation.changeSubject();
    return switch (form.intent()) {
      case FIND_EVENTS ->
          input.nluResult().has(SlotId.QUANTITY)
              ? bookingHandler.continueForm(next, slots, input)
              : catalogHandler.listEvents(next, slots, input);
      case ASK_PRICE -> catalogHandler.showPrices(next, slots, input);
      case CHECK_AVAILABILITY -> catalogHandler.showAvailability(next, slots, input);
      case BOOK_TICKETS -> bookingHandler.continueForm(next, slots, input);
      default -> throw new IllegalStateException("no form has the intent " + form.intent());
    };
  }

  private static Form.SlotValues applyChoice(Form form, Form.SlotValues slots, String chosen) {
    return form.asksForCard()
        ? Form.withChosenCard(slots, chosen)
        : slots.withEvents(List.of(chosen));
  }

  private DialogueAction startTask(Conversation conversation, TurnInput input) {
    var nluResult = input.nluResult();
    var slots = Form.SlotValues.EMPTY.merge(input.nluResult());
    if (!nluResult.entitiesOf(SlotId.QUANTITY).isEmpty()
        || !nluResult.entitiesOf(SlotId.SEAT).isEmpty()) {
      return bookingHandler.continueForm(conversation, slots, input);
    }
    if (!slots.eventIds().isEmpty() || !slots.section().isEmpty()) {
      return catalogHandler.showAvailability(conversation, slots, input);
    }
    return slots.equals(Form.SlotValues.EMPTY)
        ? fallBack(conversation, nluResult)
        : catalogHandler.listEvents(conversation, slots, input);
  }

  /** The option of the last list that the message chooses by its number, or empty. */
  private static String chosenOption(Form form, NluResult nluResult) {
    var choices = form.choices();
    var choice = nluResult.entitiesOf(SlotId.CHOICE);
    boolean named = !nluResult.entitiesOf(SlotId.EVENT).isEmpty(); // "the jazz one" is not a number
    if (choices.isEmpty() || choice.isEmpty() || named) {
      return "";
    }
    return form.choice(choice.getFirst().value());
  }

  /** Asks to rephrase the message; after the second failure in a row, refers to the box office. */
  DialogueAction fallBack(Conversation conversation, NluResult nluResult) {
    int count = conversation.fallbackCount() + 1;
    // Unknown words after a question are more likely an answer that was not understood.
    boolean outOfScope =
        nluResult.outOfScopeProbability() * 1000 > outOfScopeThousandths
            && (nluResult.confidence() > 0 || conversation.requestedSlot() == null);
    var reply =
        count > 1
            ? ReplyId.FALLBACK_BOX_OFFICE
            : outOfScope ? ReplyId.OUT_OF_SCOPE : ReplyId.FALLBACK_AGAIN;
    return new Respond(conversation.withFallbackCount(count), formatter.reply(reply));
  }
}
