package dev.usher.chat.rules;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import java.util.Optional;

/**
 * What buyers ask once they have booked. Recognized by phrases, since the model has no such
 * intents.
 */
public enum AfterSaleTopic {
  /** Has the same answer for everybody. */
  GENERAL,
  RESERVATION,
  RECEIPT,
  ADDRESS,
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
    if (wording.has(cues.reserved())
        && (message.hasValues() || wording.has(cues.paying()))
        && !message.is(IntentId.CANCEL_BOOKING, IntentId.CHANGE_BOOKING)) {
      return Optional.of(RESERVATION);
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
    if (wording.has(cues.wrongAddress())) {
      return Optional.of(ADDRESS);
    }
    if (generalAnswer(message, wording, lexicon).isPresent()) {
      return Optional.of(GENERAL);
    }
    if (wording.has(cues.receipt())
        && !(message.intent() == IntentId.PAYMENT_METHODS && wording.has(cues.paying()))) {
      return Optional.of(RECEIPT);
    }
    if (wording.has(cues.passOn())
        && wording.has(cues.recipients())
        && !(message.is(IntentId.BOOK_TICKETS) && message.has(SlotId.EVENT, SlotId.DATE))) {
      return Optional.of(PASS_ON);
    }
    if (wording.has(cues.number()) && !message.has(SlotId.CHOICE)) {
      return Optional.of(NUMBER);
    }
    return wording.has(lexicon.cues().codes()) || wording.has(cues.mail())
        ? Optional.of(TICKETS)
        : Optional.empty();
  }

  public static Optional<ReplyId> generalAnswer(
      NluResult message, PhraseMatcher wording, Lexicon lexicon) {
    boolean code = wording.has(lexicon.cues().promo()) && !message.has(SlotId.QUANTITY);
    return wording
        .answers(lexicon)
        .findFirst()
        .or(() -> Optional.of(ReplyId.CODE_HOW).filter(reply -> code));
  }

  /** The intent under which the dialogue handles it. */
  public IntentId intent() {
    return switch (this) {
      case SEATS_BESIDE -> IntentId.BOOK_TICKETS;
      case PASS_ON -> IntentId.TRANSFER_OR_SELL;
      case GENERAL, RESERVATION, RECEIPT, ADDRESS, NUMBER, TICKETS -> IntentId.DELIVERY;
    };
  }
}
