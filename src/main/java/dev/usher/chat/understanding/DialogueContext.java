package dev.usher.chat.understanding;

import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import java.util.Set;

/**
 * The assistant's act before a message.
 *
 * @param requestedSlots what it asked for; these slots win when values overlap
 */
public record DialogueContext(SystemAct lastAct, Set<SlotId> requestedSlots) {
  /** Nothing is known about the conversation. */
  public static final DialogueContext UNKNOWN = new DialogueContext(SystemAct.UNKNOWN, Set.of());

  public DialogueContext {
    requestedSlots = Set.copyOf(requestedSlots);
  }

  /** After the assistant asked for a slot. */
  public static DialogueContext requesting(SlotId slot) {
    return new DialogueContext(SystemAct.QUESTION, Set.of(slot));
  }
}
