package dev.usher.chat.understanding;

import dev.usher.seats.SeatGroupView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The events on sale, as read for one turn.
 *
 * @param events published, and not yet started or still sold, by start time and id. Also those that
 *     are cancelled or whose sale is not open, so that a reply can say so
 * @param sections of each event's seating plan, by event id
 */
public record EventCatalog(List<SeatGroupView.Event> events, Map<String, List<String>> sections) {
  public EventCatalog {
    events = List.copyOf(events);
    sections = Map.copyOf(sections);
  }

  /** All performances with the title of one of these events. */
  public List<SeatGroupView.Event> performances(List<String> eventIds) {
    var titles =
        eventIds.stream()
            .flatMap(id -> event(id).stream())
            .map(SeatGroupView.Event::displayName)
            .collect(Collectors.toSet());
    return events.stream().filter(event -> titles.contains(event.displayName())).toList();
  }

  public Optional<SeatGroupView.Event> event(String eventId) {
    return events.stream().filter(event -> event.eventId().equals(eventId)).findFirst();
  }
}
