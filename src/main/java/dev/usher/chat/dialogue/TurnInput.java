package dev.usher.chat.dialogue;

import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.chat.understanding.RequestSplitter;
import java.util.List;
import java.util.stream.Stream;

/**
 * A message and the context of its turn.
 *
 * @param text of the message
 * @param paymentMethodIds to pay with, in order of preference; those that are not the user's are
 *     ignored
 * @param confirmationToken identifies the action that a yes confirms; empty for the last read-back
 * @param lastReplyText the last reply, or empty
 */
public record TurnInput(
    String text,
    NluResult nluResult,
    EventCatalog catalog,
    Purchases purchases,
    List<String> paymentMethodIds,
    String confirmationToken,
    String lastReplyText,
    long nowMs) {
  public TurnInput {
    paymentMethodIds = paymentMethodIds.stream().filter(id -> !id.isEmpty()).toList();
  }

  /** The first card named in the request, else the only one, else the one chosen before. */
  ConfirmationRequest.SavedCard chooseCard(
      Form.SlotValues slots, List<ConfirmationRequest.SavedCard> cards) {
    var named = paymentMethodIds.stream().flatMap(id -> findCard(id, cards)).findFirst();
    return named.orElseGet(
        () ->
            cards.size() == 1
                ? cards.getFirst()
                : findCard(slots.paymentMethodId(), cards)
                    .findFirst()
                    .orElse(ConfirmationRequest.SavedCard.NONE));
  }

  private static Stream<ConfirmationRequest.SavedCard> findCard(
      String id, List<ConfirmationRequest.SavedCard> cards) {
    return cards.stream().filter(card -> card.paymentMethodId().equals(id));
  }

  /** Pays with this card only. */
  TurnInput withCard(ConfirmationRequest.SavedCard card) {
    return withCard(List.of(card.paymentMethodId()));
  }

  /** Pays with this card, unless the request names another one of the user's. */
  TurnInput withDefaultCard(ConfirmationRequest.SavedCard card) {
    return withCard(
        Stream.concat(paymentMethodIds.stream(), Stream.of(card.paymentMethodId())).toList());
  }

  private TurnInput withCard(List<String> ids) {
    return new TurnInput(
        text, nluResult, catalog, purchases, ids, confirmationToken, lastReplyText, nowMs);
  }

  public TurnInput withNluResult(NluResult other) {
    return new TurnInput(
        text, other, catalog, purchases, paymentMethodIds, confirmationToken, lastReplyText, nowMs);
  }

  TurnInput withPurchases(Purchases newer) {
    return new TurnInput(
        text, nluResult, catalog, newer, paymentMethodIds, confirmationToken, lastReplyText, nowMs);
  }

  /** Whether the hold with which the conversation began this turn has ended. */
  boolean isHoldOver() {
    return purchases.liveHold(nowMs).isEmpty();
  }

  TurnInput withPart(RequestSplitter.Part part) {
    return new TurnInput(
        part.text(),
        part.message(),
        catalog,
        purchases,
        paymentMethodIds,
        confirmationToken,
        lastReplyText,
        nowMs);
  }

  PhraseMatcher wording() {
    return new PhraseMatcher(text, nluResult.entities());
  }
}
