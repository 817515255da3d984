package dev.usher.chat.programme;

import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.seats.SeatGroupView.Event;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Reads a time of day, or "the cheapest show", as a choice among the events. */
public final class ProgrammeRules {
  /** The candidates are stored with the conversation. */
  private static final int MAX_EVENTS = 200;

  /** Matches no event. */
  private static final List<String> NO_EVENT = List.of("-");

  private static final Set<IntentId> MAY_BE_SEARCH =
      Set.of(
          IntentId.OUT_OF_SCOPE,
          IntentId.INFORM,
          IntentId.EVENT_INFO,
          IntentId.CHECK_AVAILABILITY,
          IntentId.ASK_PRICE,
          IntentId.REQUEST_ALTERNATIVES);
  private static final Set<IntentId> ABOUT_SEATS =
      Set.of(
          IntentId.BOOK_TICKETS, IntentId.INFORM, IntentId.CHECK_AVAILABILITY, IntentId.ASK_PRICE);

  private final Lexicon lexicon;
  private final ZoneId zone;

  /**
   * @param zone for events that have no time zone of their own
   */
  public ProgrammeRules(Lexicon lexicon, ZoneId zone) {
    this.lexicon = lexicon;
    this.zone = zone;
  }

  public static Comparator<Event> cheapestFirst(TurnFacts facts) {
    return Comparator.comparing(Event::currency)
        .thenComparingLong(
            event -> facts.openPricesMinor(event).stream().min(Long::compare).orElse(0L));
  }

  /** Makes a search of a message that asks for performances by time or price, and for no seats. */
  public NluResult asSearch(String text, NluResult message) {
    var wording = new PhraseMatcher(text, message.entities());
    boolean byTime =
        TimeWindow.of(text, message, lexicon).isPresent() && message.intent() != IntentId.ASK_PRICE;
    boolean byPrice =
        message.wishes().has(SeatPreferences.Wish.CHEAPEST) && !message.has(SlotId.EVENT);
    boolean open =
        MAY_BE_SEARCH.contains(message.intent())
            || message.decision() == NluResult.Decision.DISAMBIGUATE;
    boolean counted = message.has(SlotId.QUANTITY) && !wording.isQuestion(lexicon);
    boolean narrowed =
        open && (byTime || byPrice) && wording.has(lexicon.cues().schedule().performances());
    boolean unclear =
        message.decision() != NluResult.Decision.ACCEPT
            && wording.has(lexicon.cues().schedule().searches());
    return (narrowed || unclear)
            && !counted
            && !wording.has(lexicon.cues().elsewhere())
            && !wording.asksAboutVisit(lexicon)
        ? message.withIntent(IntentId.FIND_EVENTS).without(SlotId.QUANTITY)
        : message;
  }

  /**
   * Names the events that start at the message's time of day. An order for which there is none
   * keeps its events; see {@link #misses}.
   *
   * @param candidates the events that the message may be about
   */
  public NluResult withTimeOfDay(String text, NluResult message, List<Event> candidates) {
    var window = TimeWindow.of(text, message, lexicon);
    boolean search = message.intent() == IntentId.FIND_EVENTS;
    if (window.isEmpty() || !(search || isAboutSeats(text, message))) {
      return message;
    }
    var starting =
        candidates.stream()
            .filter(event -> window.get().contains(start(event)))
            .map(Event::eventId)
            .limit(MAX_EVENTS)
            .toList();
    if (starting.isEmpty()) {
      return search ? message.with(SlotId.EVENT, NO_EVENT) : message;
    }
    return starting.size() == candidates.size() ? message : message.with(SlotId.EVENT, starting);
  }

  /** Whether the message wants seats at a time of day at which none of these events starts. */
  public boolean misses(String text, NluResult message, List<Event> events) {
    return !events.isEmpty()
        && isAboutSeats(text, message)
        && TimeWindow.of(text, message, lexicon)
            .filter(window -> events.stream().map(this::start).noneMatch(window::contains))
            .isPresent();
  }

  private boolean isAboutSeats(String text, NluResult message) {
    return ABOUT_SEATS.contains(message.intent())
        && !new PhraseMatcher(text, message.entities()).has(lexicon.cues().hold());
  }

  private LocalTime start(Event event) {
    return LocalTime.ofInstant(Instant.ofEpochMilli(event.startTimeMs()), event.zone(zone));
  }
}
