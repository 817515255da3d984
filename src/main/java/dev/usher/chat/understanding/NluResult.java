package dev.usher.chat.understanding;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import java.util.ArrayList;
import java.util.List;

/**
 * The intent and the slot values of a message.
 *
 * @param intent to act on; OUT_OF_SCOPE when the message is rejected
 * @param topIntent the most likely in-scope intent, even if the message is rejected
 * @param secondIntent the second most likely in-scope intent
 * @param templateId the template that matches exactly, or empty
 * @param confidence 0 to 1, calibrated: the share of such results that are right
 * @param outOfScopeProbability 0 to 1
 * @param entities in the order of the message
 * @param reasons the template, or the words with the most weight
 * @param model hash of the model
 * @param wishes about the seats
 * @param unreadFigures the tokens with a digit that nothing has read, as they were typed
 */
public record NluResult(
    IntentId intent,
    IntentId topIntent,
    IntentId secondIntent,
    Decision decision,
    String templateId,
    double confidence,
    double outOfScopeProbability,
    List<Entity> entities,
    List<String> reasons,
    String model,
    SeatPreferences wishes,
    List<String> unreadFigures) {

  /** Below this, rules may prefer what the conversation suggests. */
  static final double MIN_CLEAR = 0.7;

  /** How to act on a message. */
  public enum Decision {
    ACCEPT,
    /** The top two intents are about equally likely. */
    UNCLEAR,
    FALL_BACK
  }

  public NluResult {
    entities = List.copyOf(entities);
    reasons = List.copyOf(reasons);
    unreadFigures = List.copyOf(unreadFigures);
  }

  /** The result for a message that is known word for word, whatever the model's result. */
  public NluResult asExactMatch(IntentId known, String id, String reason) {
    return new NluResult(
        known,
        known,
        known,
        Decision.ACCEPT,
        id,
        1,
        0,
        List.of(),
        List.of(reason),
        model,
        SeatPreferences.NONE,
        List.of());
  }

  /** The same message, interpreted as this intent. */
  public NluResult withIntent(IntentId other) {
    return new NluResult(
        other,
        other,
        topIntent,
        Decision.ACCEPT,
        templateId,
        1,
        outOfScopeProbability,
        entities,
        reasons,
        model,
        wishes,
        unreadFigures);
  }

  /** A request of an earlier message, which is done now. */
  public NluResult asRequest(IntentId earlier, List<Entity> values, SeatPreferences earlierWishes) {
    return withIntent(earlier).withValues(values, earlierWishes, List.of());
  }

  public NluResult withEntities(List<Entity> others) {
    return withValues(others, wishes, unreadFigures);
  }

  public NluResult withWishes(SeatPreferences found) {
    return withValues(entities, found, unreadFigures);
  }

  public NluResult withUnreadFigures(List<String> figures) {
    return withValues(entities, wishes, figures);
  }

  private NluResult withValues(List<Entity> others, SeatPreferences found, List<String> unread) {
    return new NluResult(
        intent,
        topIntent,
        secondIntent,
        decision,
        templateId,
        confidence,
        outOfScopeProbability,
        others,
        reasons,
        model,
        found,
        unread);
  }

  /** Whether the message has values or wishes that can change a booking. */
  public boolean hasValues() {
    return !entities.isEmpty() || wishes.exist();
  }

  public List<Entity> entitiesOf(SlotId slot) {
    return entities.stream().filter(entity -> entity.slot() == slot).toList();
  }

  /** Whether it has a value of one of these slots. */
  public boolean has(SlotId... slots) {
    return entities.stream().map(Entity::slot).anyMatch(List.of(slots)::contains);
  }

  public boolean is(IntentId... intents) {
    return List.of(intents).contains(intent);
  }

  public boolean isClear() {
    return decision == Decision.ACCEPT
        && confidence >= MIN_CLEAR
        && intent != IntentId.OUT_OF_SCOPE;
  }

  /** This intent, without the message's values. */
  public NluResult asOnly(IntentId other) {
    return asRequest(other, List.of(), SeatPreferences.NONE);
  }

  public NluResult withQuantity(int number) {
    return with(SlotId.QUANTITY, List.of(Integer.toString(number)));
  }

  public NluResult without(SlotId slot) {
    return withEntities(entities.stream().filter(entity -> entity.slot() != slot).toList());
  }

  /**
   * Replaces all values of the slot with one that follows from the conversation. The new value
   * keeps the place in the text of the one that it narrows, or else of the last one, since phrases
   * such as "what is Hamlet about" are matched by that place.
   */
  public NluResult with(SlotId slot, List<String> values) {
    var replaced = entitiesOf(slot);
    var all = new ArrayList<>(without(slot).entities);
    all.add(
        replaced.stream()
            .filter(old -> old.values().containsAll(values))
            .findFirst()
            .orElse(replaced.isEmpty() ? Entity.implied(slot, values) : replaced.getLast())
            .withValues(values));
    return withEntities(all);
  }
}
