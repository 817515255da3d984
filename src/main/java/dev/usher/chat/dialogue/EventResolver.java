package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Event;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the one event that a form is about, or asks which. */
final class EventResolver {
  /** Maximum number of events or bookings in one reply. */
  static final int MAX_LINES = 8;

  private final ReplyFormatter formatter;
  private final EventFilter eventFilter;

  EventResolver(ReplyFormatter formatter, EventFilter eventFilter) {
    this.formatter = formatter;
    this.eventFilter = eventFilter;
  }

  /** Continues with the event when exactly one matches the form. */
  DialogueAction resolve(
      Conversation conversation, Form form, TurnInput input, Function<Event, DialogueAction> then) {
    var catalog = input.catalog();
    var events = eventFilter.matching(form.slots(), catalog);
    if (events.isEmpty()) {
      events = eventFilter.matching(withOtherDates(form.slots(), catalog), catalog);
    }
    if (events.size() == 1) {
      return then.apply(events.getFirst());
    }
    if (!events.isEmpty()) {
      return askWhich(conversation, form, events, ReplyId.WHICH_EVENT, input.nowMs());
    }
    var otherDays = catalog.performances(form.slots().eventIds());
    return otherDays.isEmpty()
        ? respondNoMatch(conversation, form, catalog)
        : askWhich(
            conversation,
            Form.of(form.intent(), form.slots().withoutPlaceAndDate()),
            otherDays,
            ReplyId.OTHER_DAYS,
            input.nowMs());
  }

  /** Lets the user choose, even if only one event matches the form. */
  DialogueAction offerAll(Conversation conversation, Form form, TurnInput input) {
    var catalog = input.catalog();
    var events = eventFilter.matching(form.slots(), catalog);
    return events.isEmpty()
        ? respondNoMatch(conversation, form, catalog)
        : askWhich(conversation, form, events, ReplyId.WHICH_EVENT, input.nowMs());
  }

  /** After an event was chosen, "on Saturday" may mean another date of the same show. */
  private static Form.SlotValues withOtherDates(Form.SlotValues slots, EventCatalog catalog) {
    var eventIds = catalog.performances(slots.eventIds()).stream().map(Event::eventId).toList();
    return eventIds.isEmpty() ? slots : slots.withAnyOf(eventIds);
  }

  private DialogueAction respondNoMatch(
      Conversation conversation, Form form, EventCatalog catalog) {
    var slots = form.slots();
    boolean gone =
        !slots.eventIds().isEmpty()
            && slots.eventIds().stream().allMatch(id -> catalog.event(id).isEmpty());
    var replyId =
        catalog.events().isEmpty()
            ? ReplyId.NO_EVENTS
            : gone ? ReplyId.EVENT_GONE : ReplyId.NO_EVENTS_MATCH;
    var reply = formatter.reply(replyId).missing(SlotId.EVENT);
    var next =
        Form.of(form.intent(), slots.withoutEvent()).withRequestedSlot(SlotId.EVENT, reply.text());
    return new Respond(conversation.withForm(next), reply);
  }

  private DialogueAction askWhich(
      Conversation conversation, Form form, List<Event> events, ReplyId question, long nowMs) {
    var shown = events.stream().limit(MAX_LINES).toList();
    var options = shown.stream().map(event -> formatter.eventLine(event, nowMs)).toList();
    String lines = formatter.numberedList(options);
    if (events.size() > MAX_LINES) {
      String count = Integer.toString(events.size() - MAX_LINES);
      lines += "\n" + formatter.text(ReplyId.MORE_EVENTS, count);
    }
    var reply =
        formatter
            .reply(question, lines, events.getFirst().displayName())
            .missing(SlotId.EVENT)
            .withSuggestions(formatter.choices(options));
    var ids = shown.stream().map(Event::eventId).toList();
    return new Respond(conversation.withForm(form.withChoices(ids, reply.text())), reply);
  }

  /** Matches events with slot values. Days and times are those of each event's own zone. */
  static final class EventFilter {
    private final ZoneId zone;

    EventFilter(ZoneId zone) {
      this.zone = zone;
    }

    /** In catalog order. */
    List<SeatGroupView.Event> matching(Form.SlotValues slots, EventCatalog catalog) {
      return catalog.events().stream().filter(event -> matches(event, slots)).toList();
    }

    boolean matches(SeatGroupView.Event event, Form.SlotValues slots) {
      return (slots.eventIds().isEmpty() || slots.eventIds().contains(event.eventId()))
          && (slots.city().isEmpty() || slots.city().equals(event.city()))
          && (slots.venue().isEmpty() || slots.venue().equals(event.venueDisplayName()))
          && isOnDay(event, slots.date());
    }

    /** The date at these events; that of the cluster if they do not agree. */
    LocalDate today(List<Event> events, Instant now) {
      var days =
          events.stream()
              .map(event -> LocalDate.ofInstant(now, event.zone(zone)))
              .distinct()
              .toList();
      return days.size() == 1 ? days.getFirst() : LocalDate.ofInstant(now, zone);
    }

    /** The events that start at this time of day, or else twelve hours later: "at 8". */
    List<Event> startingAt(List<Event> events, LocalTime time) {
      return Stream.of(time, time.plusHours(12))
          .map(
              start ->
                  events.stream()
                      .filter(event -> start(event).toLocalTime().equals(start))
                      .toList())
          .filter(found -> !found.isEmpty())
          .findFirst()
          .orElse(List.of());
    }

    private LocalDateTime start(Event event) {
      return LocalDateTime.ofInstant(Instant.ofEpochMilli(event.startTimeMs()), event.zone(zone));
    }

    boolean isOnDay(Event event, String date) {
      return isOnDay(start(event).toLocalDate(), date);
    }

    boolean isOnDay(ConfirmationRequest confirmation, String date) {
      var start = Instant.ofEpochMilli(confirmation.startTimeMs());
      return isOnDay(LocalDate.ofInstant(start, confirmation.zone(zone)), date);
    }

    /**
     * @param date a day or {@code first/last}, and after {@code !} the days that are left out, as
     *     dates or weekdays; empty for any day
     */
    private static boolean isOnDay(LocalDate day, String date) {
      if (date.isEmpty()) {
        return true;
      }
      int mark = date.indexOf('!');
      return mark < 0
          ? isWithin(day, date)
          : (mark == 0 || isWithin(day, date.substring(0, mark)))
              && Arrays.stream(date.substring(mark + 1).split(",", -1))
                  .noneMatch(
                      left ->
                          left.length() == 1
                              ? day.getDayOfWeek().getValue() == Integer.parseInt(left)
                              : isWithin(day, left));
    }

    private static boolean isWithin(LocalDate day, String period) {
      int slash = period.indexOf('/');
      var first = LocalDate.parse(slash < 0 ? period : period.substring(0, slash));
      var last = LocalDate.parse(period.substring(slash + 1));
      return !day.isBefore(first) && !day.isAfter(last);
    }
  }
}
