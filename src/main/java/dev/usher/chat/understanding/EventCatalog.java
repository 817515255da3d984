package dev.usher.chat.understanding;

import com.google.common.collect.ImmutableListMultimap;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.proto.SeriesRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events on sale, as read for one turn.
 *
 * @param events published, and not yet started or still sold, by start time and id. Also those that
 *     are cancelled or whose sale is not open, so that a reply can say so
 * @param sections of each event's seating plan, by event id
 * @param translations of the house's texts, by original; buyers may use them as names
 * @param series those that the shop lists
 */
public record EventCatalog(
    List<Event> events,
    Map<String, List<String>> sections,
    ImmutableListMultimap<String, String> translations,
    List<SeriesRecord> series) {
  /** The candidates are stored with the conversation. */
  private static final int MAX_IDS = 200;

  public EventCatalog(List<Event> events, Map<String, List<String>> sections) {
    this(events, sections, ImmutableListMultimap.of(), List.of());
  }

  public EventCatalog {
    events = List.copyOf(events);
    sections = Map.copyOf(sections);
  }

  public Stream<String> names(String original) {
    return Stream.concat(Stream.of(original), translations.get(original).stream());
  }

  /** All performances with the title of one of these events. */
  public List<Event> performances(List<String> eventIds) {
    var titles =
        eventIds.stream()
            .flatMap(id -> event(id).stream())
            .map(Event::displayName)
            .collect(Collectors.toSet());
    return events.stream().filter(event -> titles.contains(event.displayName())).toList();
  }

  public Optional<Event> event(String eventId) {
    return events.stream().filter(event -> event.eventId().equals(eventId)).findFirst();
  }

  /** The value of a slot for these events. That for none matches no event. */
  public static List<String> ids(List<Event> events) {
    return events.isEmpty()
        ? List.of("-")
        : events.stream().map(Event::eventId).limit(MAX_IDS).toList();
  }

  public static boolean isOneProduction(List<Event> events) {
    return events.stream().map(Event::displayName).distinct().count() == 1;
  }
}
