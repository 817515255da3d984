package dev.usher.chat.dialogue;

import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.DialogueAction;
import dev.usher.chat.conversation.DialogueAction.Respond;
import dev.usher.chat.conversation.EventFilter;
import dev.usher.chat.conversation.Form;
import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.seats.SeatGroupView.Event;
import java.util.List;
import java.util.function.Function;

/** Finds the one event that a form is about, or asks which. */
record EventResolver(ReplyFormatter formatter, EventFilter eventFilter) {
  /** Maximum number of events or bookings in one reply. */
  static final int MAX_LINES = 8;

  /** Continues with the event when exactly one matches the form. */
  DialogueAction resolve(
      Conversation conversation, Form form, TurnInput input, Function<Event, DialogueAction> then) {
    var catalog = input.catalog();
    var events = candidates(form.slots(), catalog);
    if (events.size() == 1) {
      return then.apply(events.getFirst());
    }
    if (!events.isEmpty()) {
      return askWhich(conversation, form, events, ReplyId.WHICH_EVENT, input.nowMs());
    }
    boolean named = !form.slots().eventIds().isEmpty();
    var anyDay = form.slots().withoutPlaceAndDate();
    var others =
        named
            ? candidates(withOtherDates(anyDay, catalog), catalog)
            : eventFilter.nearest(form.slots(), catalog);
    var next = Form.of(form.intent(), named ? anyDay.withAnyOf(EventCatalog.ids(others)) : anyDay);
    return others.isEmpty()
        ? respondNoMatch(conversation, form, catalog)
        : askWhich(
            conversation,
            next,
            others,
            named ? ReplyId.OTHER_DAYS : ReplyId.NOTHING_THAT_DAY,
            input.nowMs());
  }

  /** The events that match, or else other dates of their productions that do. */
  List<Event> candidates(SlotValues slots, EventCatalog catalog) {
    var events = eventFilter.matching(slots, catalog);
    return events.isEmpty()
        ? eventFilter.matching(withOtherDates(slots, catalog), catalog)
        : events;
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
  private static SlotValues withOtherDates(SlotValues slots, EventCatalog catalog) {
    var eventIds = catalog.performances(slots.eventIds()).stream().map(Event::eventId).toList();
    return eventIds.isEmpty() ? slots : slots.withAnyOf(eventIds);
  }

  private DialogueAction respondNoMatch(
      Conversation conversation, Form form, EventCatalog catalog) {
    var slots = form.slots();
    boolean gone =
        form.intent() != IntentId.FIND_EVENTS
            && !slots.eventIds().isEmpty()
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
    var list = EventList.of(formatter, events, nowMs);
    boolean hasButtons = formatter.inPage() && conversation.confirmation() == null;
    var asked =
        question == ReplyId.WHICH_EVENT && hasButtons && EventCatalog.isOneProduction(events)
            ? ReplyId.WHICH_DATE
            : question;
    var titles = events.stream().map(Event::displayName).distinct().limit(MAX_LINES).toList();
    var reply =
        formatter
            .reply(asked, list.text(!hasButtons, hasButtons), formatter.names(titles))
            .missing(SlotId.EVENT)
            .withSuggestions(hasButtons ? list.buttons() : formatter.choices(list.lines()));
    return new Respond(
        conversation.withForm(form.withChoices(list.choices(), reply.text())), reply);
  }
}
