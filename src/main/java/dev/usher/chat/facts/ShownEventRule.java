package dev.usher.chat.facts;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** On the page of an event, a request that names no other is about that event. */
public final class ShownEventRule {
  private static final Set<IntentId> ABOUT_AN_EVENT =
      Set.of(
          IntentId.BOOK_TICKETS,
          IntentId.ASK_PRICE,
          IntentId.CHECK_AVAILABILITY,
          IntentId.EVENT_INFO,
          IntentId.REFUND_POLICY,
          IntentId.CANCELLATION_POLICY);

  private final Lexicon lexicon;
  private final String eventId;

  public ShownEventRule(Lexicon lexicon, TurnFacts.ShownPage page) {
    this.lexicon = lexicon;
    this.eventId = page.eventId();
  }

  /** "This show" counts as the event's name, whatever the conversation was about. */
  public NluResult withThisEvent(NluResult message, PhraseMatcher wording, EventCatalog catalog) {
    return catalog.event(eventId).isPresent()
            && !message.has(SlotId.EVENT)
            && wording.has(lexicon.cues().thisEvent())
        ? message.with(SlotId.EVENT, List.of(eventId))
        : message;
  }

  /** For a conversation that is about no event yet. A date may mean another performance. */
  public NluResult withImpliedEvent(NluResult message, EventCatalog catalog) {
    boolean seats =
        message.intent() == IntentId.INFORM
            && Stream.of(SlotId.QUANTITY, SlotId.SEAT, SlotId.SECTION).anyMatch(message::has);
    boolean order = seats || message.intent() == IntentId.BOOK_TICKETS;
    return catalog.event(eventId).isPresent()
            && (seats || ABOUT_AN_EVENT.contains(message.intent()))
            && (order || !message.has(SlotId.DATE))
            && Stream.of(SlotId.EVENT, SlotId.CITY, SlotId.VENUE, SlotId.CHOICE)
                .noneMatch(message::has)
        ? message.with(SlotId.EVENT, List.of(eventId))
        : message;
  }
}
