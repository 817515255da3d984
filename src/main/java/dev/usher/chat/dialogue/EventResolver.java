package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Event;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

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
      Conversation conversation,
      Form form,
      EventCatalog catalog,
      Function<Event, DialogueAction> then) {
    var events = eventFilter.matching(form.slots(), catalog);
    if (events.isEmpty()) {
      events = eventFilter.matching(withOtherDates(form.slots(), catalog), catalog);
    }
    if (events.size() == 1) {
      return then.apply(events.getFirst());
    }
    if (!events.isEmpty()) {
      return askWhich(conversation, form, events, ReplyId.WHICH_EVENT);
    }
    var otherDays = catalog.performances(form.slots().eventIds());
    return otherDays.isEmpty()
        ? respondNoMatch(conversation, form, catalog)
        : askWhich(
            conversation,
            Form.of(form.intent(), form.slots().withoutPlaceAndDate()),
            otherDays,
            ReplyId.OTHER_DAYS);
  }

  /** Lets the user choose, even if only one event matches the form. */
  DialogueAction offerAll(Conversation conversation, Form form, EventCatalog catalog) {
    var events = eventFilter.matching(form.slots(), catalog);
    return events.isEmpty()
        ? respondNoMatch(conversation, form, catalog)
        : askWhich(conversation, form, events, ReplyId.WHICH_EVENT);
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
      Conversation conversation, Form form, List<Event> events, ReplyId question) {
    var shown = events.stream().limit(MAX_LINES).toList();
    String lines = formatter.numberedList(shown.stream().map(formatter::eventLine).toList());
    if (events.size() > MAX_LINES) {
      String count = Integer.toString(events.size() - MAX_LINES);
      lines += "\n" + formatter.text(ReplyId.MORE_EVENTS, "count", count);
    }
    var reply =
        formatter
            .reply(question, "event", events.getFirst().displayName(), "lines", lines)
            .missing(SlotId.EVENT)
            .withSuggestions(formatter.choices(shown.stream().map(formatter::eventLine).toList()));
    var ids = shown.stream().map(Event::eventId).toList();
    return new Respond(conversation.withForm(form.withChoices(ids, reply.text())), reply);
  }

  /** Matches events with slot values. */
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
          && isOnDay(event.startTimeMs(), slots.date());
    }

    /**
     * @param date a day or {@code first/last}, and after {@code !} the days that are left out, as
     *     dates or weekdays; empty for any day
     */
    boolean isOnDay(long startTimeMs, String date) {
      if (date.isEmpty()) {
        return true;
      }
      var day = Instant.ofEpochMilli(startTimeMs).atZone(zone).toLocalDate();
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
