package dev.usher.chat.aftersale;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import java.util.Optional;

/**
 * What buyers ask once they have booked. Recognized by phrases, since the model has no such
 * intents.
 */
public enum AfterSaleTopic {
  PASSWORD,
  RECEIPT,
  PASS_ON,
  NUMBER,
  TICKETS,
  SEATS_BESIDE;

  public static Optional<AfterSaleTopic> of(
      NluResult message, PhraseMatcher wording, Lexicon lexicon) {
    var cues = lexicon.cues().afterSale();
    if (wording.has(cues.beside())) {
      return Optional.of(SEATS_BESIDE);
    }
    // "Cancel booking number 2", "two for Hamlet, with a receipt"
    boolean acts =
        message.decision() == NluResult.Decision.ACCEPT
            && !wording.isQuestion(lexicon)
            && (message.intent() == IntentId.CANCEL_BOOKING
                || (message.intent() == IntentId.BOOK_TICKETS
                    && message.has(SlotId.EVENT)
                    && message.has(SlotId.QUANTITY)));
    if (acts || wording.has(lexicon.cues().elsewhere())) {
      return Optional.empty();
    }
    if (wording.has(cues.password())) {
      return Optional.of(PASSWORD);
    }
    if (wording.has(cues.receipt())
        && !(message.intent() == IntentId.PAYMENT_METHODS && wording.has(cues.paying()))) {
      return Optional.of(RECEIPT);
    }
    if (wording.has(cues.passOn())
        && wording.has(cues.recipients())
        && message.intent() != IntentId.BOOK_TICKETS) {
      return Optional.of(PASS_ON);
    }
    if (wording.has(cues.number()) && !message.has(SlotId.CHOICE)) {
      return Optional.of(NUMBER);
    }
    return wording.has(lexicon.cues().codes()) ? Optional.of(TICKETS) : Optional.empty();
  }

  /** The intent under which the dialogue handles it. */
  public IntentId intent() {
    return switch (this) {
      case SEATS_BESIDE -> IntentId.BOOK_TICKETS;
      case PASS_ON -> IntentId.TRANSFER_OR_SELL;
      case PASSWORD, RECEIPT, NUMBER, TICKETS -> IntentId.DELIVERY;
    };
  }
}
