package dev.usher.chat.understanding;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import java.util.List;
import java.util.Set;

/**
 * Corrects the intent of complaints and of questions about the visit by their words. Their subjects
 * are too many for the templates, and the nearest intent would answer something that was not asked.
 */
public final class IntentOverrideRules {
  private static final double SURE = 0.9;
  private static final Set<IntentId> VAGUE =
      Set.of(
          IntentId.OUT_OF_SCOPE,
          IntentId.FIND_EVENTS,
          IntentId.EVENT_INFO,
          IntentId.INFORM,
          IntentId.AFFIRM,
          IntentId.SMALLTALK);

  private static final Set<IntentId> SALES =
      Set.of(
          IntentId.BOOK_TICKETS,
          IntentId.ASK_PRICE,
          IntentId.CHECK_AVAILABILITY,
          IntentId.DELIVERY,
          IntentId.TRANSFER_OR_SELL);
  private static final Set<IntentId> SERVICE =
      Set.of(
          IntentId.PAY,
          IntentId.PAYMENT_METHODS,
          IntentId.DELIVERY,
          IntentId.REFUND_POLICY,
          IntentId.CANCELLATION_POLICY,
          IntentId.TRANSFER_OR_SELL);

  private final Lexicon lexicon;

  public IntentOverrideRules(Lexicon lexicon) {
    this.lexicon = lexicon;
  }

  public NluResult apply(NluResult message, PhraseMatcher wording) {
    var intent = message.intent();
    boolean sure = message.confidence() >= SURE;
    boolean order =
        message.has(SlotId.QUANTITY)
            && (intent == IntentId.BOOK_TICKETS || message.has(SlotId.EVENT));
    if (order || (sure && intent == IntentId.CANCEL_BOOKING)) {
      return intent == IntentId.OUT_OF_SCOPE ? message.withIntent(IntentId.BOOK_TICKETS) : message;
    }
    boolean question = wording.isQuestion(lexicon);
    boolean trade = wording.has(lexicon.cues().trade());
    if (wording.has(lexicon.cues().staff())
        || (!question && !trade && wording.has(lexicon.cues().past()))) {
      return message.withIntent(IntentId.HUMAN_AGENT);
    }
    if (sure && trade && SERVICE.contains(intent)) {
      return message;
    }
    if (VAGUE.contains(intent)
        && !trade
        && !message.has(SlotId.EVENT)
        && wording.has(lexicon.cues().elsewhere())
        && !wording.asksAboutVisit(lexicon)) {
      return message.asRequest(IntentId.OUT_OF_SCOPE, List.of(), SeatPreferences.NONE);
    }
    var visitors = lexicon.visitors();
    boolean vague = VAGUE.contains(intent) || !sure;
    boolean aboutEvent =
        message.has(SlotId.EVENT) || message.has(SlotId.VENUE) || wording.has(visitors.subjects());
    boolean lengthOrPlace =
        vague
            && aboutEvent
            && question
            && !message.has(SlotId.DATE)
            && (wording.has(visitors.length()) || wording.has(visitors.address()));
    boolean search =
        sure && intent == IntentId.FIND_EVENTS && wording.has(lexicon.cues().programme());
    boolean guessed =
        question
            && !sure
            && !trade
            && SALES.contains(intent)
            && !message.without(SlotId.EVENT).hasValues();
    if (!message.wishes().exist()
        && !search
        && (guessed || lengthOrPlace || wording.asksAboutVisit(lexicon))) {
      return message.withIntent(IntentId.EVENT_INFO);
    }
    if (intent == IntentId.FIND_EVENTS
        && !sure
        && !message.hasValues()
        && !wording.has(lexicon.cues().programme())) {
      return message.withIntent(IntentId.OUT_OF_SCOPE);
    }
    return message;
  }
}
