package dev.usher.chat.conversation;

import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.seats.SeatGroupView.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/** Matches events with slot values. Days and times are those of each event's own zone. */
public record EventFilter(ZoneId zone) {
  private static final int MAX_NEAREST = 3;

  /** In catalog order. A cancelled one matches only by its name, and if no other does. */
  public List<Event> matching(SlotValues slots, EventCatalog catalog) {
    var all = catalog.events().stream().filter(event -> matches(event, slots)).toList();
    var played = all.stream().filter(event -> !event.row().hasCancellation()).toList();
    return played.isEmpty() && !slots.eventIds().isEmpty()
        ? all.stream().limit(1).toList()
        : played;
  }

  /** The events that are closest to the first day of the slots' date, and match the rest. */
  public List<Event> nearest(SlotValues slots, EventCatalog catalog) {
    if (!slots.date().matches("[0-9/-]+")) {
      return List.of();
    }
    var day = LocalDate.parse(slots.date().split("/", -1)[0]).atTime(LocalTime.NOON);
    return matching(slots.withDate(""), catalog).stream()
        .sorted(Comparator.comparing(event -> Duration.between(day, start(event)).abs()))
        .limit(MAX_NEAREST)
        .sorted(Comparator.comparingLong(Event::startTimeMs))
        .toList();
  }

  public boolean matches(Event event, SlotValues slots) {
    return (slots.eventIds().isEmpty() || slots.eventIds().contains(event.eventId()))
        && (slots.city().isEmpty() || slots.city().equals(event.city()))
        && (slots.venue().isEmpty() || slots.venue().equals(event.venueDisplayName()))
        && isOnDay(start(event).toLocalDate(), slots.date());
  }

  /** The date at these events; that of the cluster if they do not agree. */
  public LocalDate today(List<Event> events, Instant now) {
    var days =
        events.stream()
            .map(event -> LocalDate.ofInstant(now, event.zone(zone)))
            .distinct()
            .toList();
    return days.size() == 1 ? days.getFirst() : LocalDate.ofInstant(now, zone);
  }

  public LocalTime startTime(Event event) {
    return start(event).toLocalTime();
  }

  public LocalDateTime start(Event event) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(event.startTimeMs()), event.zone(zone));
  }

  public boolean isOnDay(ConfirmationRequest confirmation, String date) {
    var start = Instant.ofEpochMilli(confirmation.startTimeMs());
    return isOnDay(LocalDate.ofInstant(start, confirmation.zone(zone)), date);
  }

  /**
   * @param date a day or {@code first/last}, and after {@code !} the days that are left out, as
   *     dates or weekdays; empty for any day
   */
  private static boolean isOnDay(LocalDate day, String date) {
    var parts = List.of(date.split("[!,]", -1));
    return (parts.getFirst().isEmpty() || isWithin(day, parts.getFirst()))
        && parts.stream().skip(1).noneMatch(left -> isWithin(day, left));
  }

  private static boolean isWithin(LocalDate day, String period) {
    if (period.length() == 1) {
      return day.getDayOfWeek().getValue() == Integer.parseInt(period);
    }
    int slash = period.indexOf('/');
    var first = LocalDate.parse(slash < 0 ? period : period.substring(0, slash));
    var last = LocalDate.parse(period.substring(slash + 1));
    return !day.isBefore(first) && !day.isAfter(last);
  }
}
