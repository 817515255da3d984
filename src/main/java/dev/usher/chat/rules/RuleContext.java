package dev.usher.chat.rules;

import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.EventFilter;
import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.seats.SeatGroupView.Event;
import java.util.List;
import java.util.Set;

/** What the rules of {@link MessageInterpreter} know besides the message. */
public record RuleContext(
    Language language,
    EventFilter filter,
    String shownEventId,
    boolean inPage,
    Conversation conversation,
    TurnInput input,
    PhraseMatcher wording) {
  Lexicon lexicon() {
    return language.lexicon();
  }

  Lexicon.Cues cues() {
    return lexicon().cues();
  }

  boolean says(Set<String> phrases) {
    return wording.has(phrases);
  }

  boolean isQuestion() {
    return wording.isQuestion(lexicon());
  }

  /** The events that match the conversation's slots together with those of the message. */
  List<Event> eventsAfter(NluResult message) {
    return matching(conversation.slots().merge(message));
  }

  List<Event> matching(SlotValues slots) {
    return filter.matching(slots, input.catalog());
  }
}
