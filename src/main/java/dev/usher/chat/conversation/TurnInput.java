package dev.usher.chat.conversation;

import dev.usher.chat.conversation.ConfirmationRequest.SavedCard;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.chat.understanding.RequestSplitter;
import dev.usher.chat.understanding.UnknownNames;
import dev.usher.seats.proto.HoldRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message and the context of its turn.
 *
 * @param text of the message
 * @param paymentMethodIds to pay with, in order of preference; those that are not the user's are
 *     ignored
 * @param confirmationToken identifies the action that a yes confirms; empty for the last read-back
 * @param lastReplyText the last reply, or empty
 * @param holdId the id of any hold that this message makes, the same when the message is repeated
 */
public record TurnInput(
    String text,
    NluResult nluResult,
    UnknownNames names,
    EventCatalog catalog,
    Purchases purchases,
    List<String> paymentMethodIds,
    String confirmationToken,
    String lastReplyText,
    String holdId,
    long nowMs) {
  public TurnInput {
    paymentMethodIds = paymentMethodIds.stream().filter(id -> !id.isEmpty()).toList();
  }

  /** The first card named in the request, else the only one, else the one chosen before. */
  public SavedCard chooseCard(Form.SlotValues slots, List<SavedCard> cards) {
    return Stream.concat(paymentMethodIds.stream(), Stream.of(slots.paymentMethodId()))
        .flatMap(id -> cards.stream().filter(card -> card.paymentMethodId().equals(id)))
        .findFirst()
        .orElse(cards.size() == 1 ? cards.getFirst() : SavedCard.NONE);
  }

  /** Pays with this card only. */
  public TurnInput withCard(SavedCard card) {
    return with(text, nluResult, purchases, List.of(card.paymentMethodId()));
  }

  /** Pays with this card, unless the request names another one of the user's. */
  public TurnInput withDefaultCard(SavedCard card) {
    var ids = Stream.concat(paymentMethodIds.stream(), Stream.of(card.paymentMethodId()));
    return with(text, nluResult, purchases, ids.toList());
  }

  private TurnInput with(String part, NluResult message, Purchases now, List<String> cardIds) {
    return new TurnInput(
        part,
        message,
        part.equals(text) ? names : UnknownNames.NONE,
        catalog,
        now,
        cardIds,
        confirmationToken,
        lastReplyText,
        holdId,
        nowMs);
  }

  public TurnInput withNluResult(NluResult other) {
    return with(text, other, purchases, paymentMethodIds);
  }

  public TurnInput withPurchases(Purchases newer) {
    return with(text, nluResult, newer, paymentMethodIds);
  }

  /** Whether the hold with which the conversation began this turn has ended. */
  public boolean isHoldOver() {
    return liveHold().isEmpty();
  }

  public Optional<HoldRecord> liveHold() {
    return purchases.liveHold(nowMs);
  }

  public TurnInput withPart(RequestSplitter.Part part) {
    return with(part.text(), part.message(), purchases, paymentMethodIds);
  }

  /** Whether a number stands beside no word for tickets or people, as in "he has just turned 4". */
  public boolean hasBareNumber(Lexicon lexicon) {
    var party = new HashSet<>(lexicon.quantities().ticketWords());
    party.addAll(lexicon.people().counts().keySet());
    party.addAll(lexicon.people().leads());
    for (var number : nluResult.entitiesOf(SlotId.QUANTITY)) {
      if (number.wordsIn(text).size() == 1) {
        var before = Tokenizer.words(text.substring(0, number.begin())).reversed();
        var after = Tokenizer.words(text.substring(number.begin()).split("[,.;!?]", 2)[0]);
        if (Stream.concat(before.stream().limit(1), after.stream().limit(2))
            .noneMatch(party::contains)) {
          return true;
        }
      }
    }
    return false;
  }

  public PhraseMatcher wording() {
    return new PhraseMatcher(text, nluResult.entities());
  }
}
