package dev.usher.chat.rules;

import dev.usher.chat.conversation.Form;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.AgeGrammar;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.SeatPreferences.Wish;
import dev.usher.seats.SeatGroupView.Event;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of {@link MessageInterpreter} that decide which events a message is about. */
public record SubjectRules(RuleContext turn) {

  /** An order or a question that names a title which is not on sale. */
  Optional<NluResult> unknownTitle(NluResult message) {
    boolean order =
        message.is(IntentId.BOOK_TICKETS)
            || message.has(SlotId.QUANTITY)
            || (message.has(SlotId.CHOICE) && turn.conversation().concernsBooking());
    boolean search = message.is(IntentId.FIND_EVENTS, IntentId.EVENT_INFO);
    var task = order ? IntentId.BOOK_TICKETS : search ? IntentId.FIND_EVENTS : message.intent();
    boolean applies =
        turn.input().names().title().isPresent()
            && !message.has(SlotId.EVENT)
            && (order || search || IntentRules.EVENT_QUESTIONS.contains(task))
            && !turn.conversation().outcomePending()
            && !message.is(IntentId.CANCEL_BOOKING)
            && !turn.says(turn.cues().thisEvent());
    return applies ? Optional.of(message.withIntent(task)) : Optional.empty();
  }

  /**
   * "A week later" may count from the date in question or from today. So may "Saturday", if the
   * production has several. Such a message asks for the production's dates.
   */
  Optional<NluResult> relativeDate(NluResult message) {
    var events = turn.matching(turn.conversation().slots());
    if (turn.conversation().slots().eventIds().isEmpty()
        || !EventCatalog.isOneProduction(events)
        || (message.isClear()
            && message.intent().isQuestion()
            && !IntentRules.BROWSING.contains(message.intent())
            && !message.is(IntentId.CHANGE_BOOKING))) {
      return Optional.empty();
    }
    var dates = turn.input().catalog().performances(EventCatalog.ids(events));
    var ids = EventCatalog.ids(dates);
    boolean isSameProduction =
        message.entitiesOf(SlotId.EVENT).stream().allMatch(one -> ids.containsAll(one.values()));
    boolean isRelative =
        turn.says(turn.cues().schedule().relativeDates())
            || (turn.conversation().hold() != null
                && !message.has(SlotId.EVENT)
                && isOpenWeekday(message, day(events.getFirst()), dates));
    return isSameProduction && isRelative
        ? Optional.of(message.asOnly(IntentId.FIND_EVENTS).with(SlotId.EVENT, ids))
        : Optional.empty();
  }

  /** Whether the message names only a weekday, other than the held one, that has several dates. */
  private boolean isOpenWeekday(NluResult message, LocalDate held, List<Event> dates) {
    var named = message.entitiesOf(SlotId.DATE);
    if (named.size() != 1 || !named.getFirst().value().matches("[0-9-]+")) {
      return false;
    }
    var words = named.getFirst().wordsIn(turn.input().text());
    var weekday = LocalDate.parse(named.getFirst().value()).getDayOfWeek();
    var grammar = turn.lexicon().dates();
    return weekday != held.getDayOfWeek()
        && grammar.weekdays().get(weekday.getValue() - 1).contains(words.getLast())
        && Collections.disjoint(words, grammar.thisWords())
        && dates.stream()
                .map(this::day)
                .filter(day -> day.getDayOfWeek() == weekday)
                .distinct()
                .count()
            > 1;
  }

  /** "The first night", "die letzte Vorstellung". */
  NluResult firstOrLastDate(NluResult message) {
    boolean first = turn.says(turn.cues().schedule().firstDate());
    var dates = EventCatalog.ids(turn.eventsAfter(message));
    if (!first && !turn.says(turn.cues().schedule().lastDate())) {
      return message;
    }
    var named = message.with(SlotId.EVENT, List.of(first ? dates.getFirst() : dates.getLast()));
    return message.isClear() ? named : named.withIntent(IntentId.INFORM);
  }

  /** "The second one" after a list of events is that event. */
  NluResult chosenFromList(NluResult message) {
    var form = turn.conversation().form();
    if (form == null
        || turn.conversation().listedEvents().isEmpty()
        || !message.has(SlotId.CHOICE)
        || message.is(IntentId.CANCEL_BOOKING)
        || message.has(SlotId.EVENT)) {
      return message;
    }
    if (message.has(SlotId.DATE)) {
      return message.without(SlotId.CHOICE);
    }
    String chosen = form.chosenBy(message);
    if (chosen.isEmpty()) {
      return message;
    }
    var named = message.without(SlotId.CHOICE).with(SlotId.EVENT, Form.eventIds(chosen));
    boolean ofShop =
        turn.isQuestion() && message.intent().isQuestion() && !message.is(IntentId.FIND_EVENTS);
    boolean asks =
        (ofShop || IntentRules.EVENT_QUESTIONS.contains(message.intent())) && message.isClear();
    return asks || message.is(IntentId.BOOK_TICKETS) ? named : named.withIntent(IntentId.INFORM);
  }

  /** "This show" is the event of the page, whatever the conversation was about. */
  NluResult thisEvent(NluResult message) {
    return turn.says(turn.cues().thisEvent()) ? withShownEvent(message) : message;
  }

  /** So is a request in a conversation without a subject. A date may mean another performance. */
  NluResult eventOfPage(NluResult message) {
    return !turn.conversation().hasSubject()
            && (isOrder(message) || (asksAboutEvent(message) && !message.has(SlotId.DATE)))
            && !message.has(SlotId.EVENT, SlotId.CITY, SlotId.VENUE, SlotId.CHOICE)
        ? daysOfEvent(withShownEvent(message))
        : message;
  }

  /** An order also means a shown event that is over, so that it gets no seats of another. */
  private NluResult withShownEvent(NluResult message) {
    boolean isMeant =
        turn.input().catalog().event(turn.shownEventId()).isPresent()
            || (!turn.shownEventId().isEmpty() && isOrder(message) && !message.has(SlotId.DATE));
    return isMeant && !message.has(SlotId.EVENT)
        ? message.with(SlotId.EVENT, List.of(turn.shownEventId()))
        : message;
  }

  private static boolean isOrder(NluResult message) {
    return message.is(IntentId.BOOK_TICKETS, IntentId.CHECK_AVAILABILITY)
        || (message.is(IntentId.INFORM)
            && message.has(SlotId.QUANTITY, SlotId.SEAT, SlotId.SECTION));
  }

  private static boolean asksAboutEvent(NluResult message) {
    return IntentRules.EVENT_QUESTIONS.contains(message.intent())
        || message.is(IntentId.REFUND_POLICY, IntentId.CANCELLATION_POLICY);
  }

  /** "The ballet", "anything by Mozart": the events whose descriptions have these words. */
  NluResult described(NluResult message) {
    var found = turn.input().names().described();
    if (found.isEmpty() || message.has(SlotId.EVENT)) {
      return message;
    }
    boolean ofSubject = isAboutSubject(found);
    var named = ofSubject ? message : message.with(SlotId.EVENT, found);
    if (turn.says(turn.lexicon().visitors().about())) {
      return named.withIntent(IntentId.EVENT_INFO);
    }
    if (ofSubject) {
      return message;
    }
    if (turn.conversation().concernsBooking()
        && turn.says(turn.cues().corrections())
        && !turn.isQuestion()
        && !message.is(IntentId.CANCEL_BOOKING)) {
      return named.withIntent(IntentId.INFORM);
    }
    boolean stays =
        message.isClear() && !message.is(IntentId.INFORM, IntentId.REQUEST_ALTERNATIVES);
    return stays && !(beginsAnew() && message.is(IntentId.EVENT_INFO))
        ? named
        : named.withIntent(IntentId.FIND_EVENTS);
  }

  /** "Is it a comedy?" asks about the subject, and "the ballet, is it long?" names another. */
  private boolean isAboutSubject(List<String> described) {
    var questions = turn.lexicon().visitors().placeQuestions();
    boolean namesOne = EventCatalog.isOneProduction(turn.input().catalog().performances(described));
    return !subject().isEmpty()
        && (namesOne ? turn.wording().beginsWith(questions) : turn.says(questions));
  }

  private boolean beginsAnew() {
    return turn.says(turn.cues().schedule().anew());
  }

  /** All dates of the productions that the conversation is about, or else the page. */
  private List<Event> subject() {
    var listed = turn.conversation().listedEvents();
    var named = turn.conversation().slots().eventIds();
    boolean ofOne = EventCatalog.isOneProduction(turn.input().catalog().performances(listed));
    var known = named.isEmpty() && ofOne ? listed : named;
    return turn.input()
        .catalog()
        .performances(turn.conversation().form() == null ? List.of(turn.shownEventId()) : known);
  }

  /** "For a five-year-old" asks about the event in question, or else searches by minimum age. */
  NluResult age(NluResult message) {
    var stated = AgeGrammar.youngest(turn.input().text(), turn.lexicon());
    int earlier = turn.conversation().task().age();
    var age =
        stated.isEmpty() && earlier > 0 && turn.says(turn.cues().schedule().sameAge())
            ? OptionalInt.of(earlier)
            : stated;
    boolean order = message.is(IntentId.BOOK_TICKETS) && message.has(SlotId.QUANTITY, SlotId.EVENT);
    if (age.isEmpty()
        || turn.says(turn.cues().price())
        || turn.says(turn.cues().discounts())
        || (message.isClear() && message.is(IntentId.CANCEL_BOOKING, IntentId.HUMAN_AGENT))) {
      return message;
    }
    if (message.has(SlotId.EVENT) || (EventCatalog.isOneProduction(subject()) && !beginsAnew())) {
      return order
              || (turn.conversation().concernsBooking()
                  && !turn.isQuestion()
                  && (message.hasValues()
                      || new KindWishes(turn.lexicon()).areAskedFor(turn.input())))
          ? message
          : message.withIntent(IntentId.EVENT_INFO);
    }
    var suitable =
        turn.input().catalog().events().stream()
            .filter(event -> event.row().getMinimumAge() > 0)
            .filter(event -> event.row().getMinimumAge() <= age.getAsInt())
            .toList();
    var asked = order ? message : message.withIntent(IntentId.FIND_EVENTS).without(SlotId.QUANTITY);
    return suitable.isEmpty() ? asked : asked.with(SlotId.EVENT, EventCatalog.ids(suitable));
  }

  /** A message that asks for performances by time or price, and for no seats, is a search. */
  NluResult search(NluResult message) {
    var cues = turn.cues().schedule();
    boolean byTime = window(message).isPresent() && !message.is(IntentId.ASK_PRICE);
    boolean byPrice = message.wishes().has(Wish.CHEAPEST) && !message.has(SlotId.EVENT);
    boolean open =
        !message.isClear()
            || IntentRules.EVENT_QUESTIONS.contains(message.intent())
            || message.is(IntentId.INFORM, IntentId.REQUEST_ALTERNATIVES);
    boolean narrowed = open && (byTime || byPrice) && turn.says(cues.performances());
    if (message.is(IntentId.REQUEST_ALTERNATIVES)
        && beginsAnew()
        && message.has(SlotId.DATE)
        && turn.conversation().hold() == null) {
      return message.withIntent(IntentId.FIND_EVENTS);
    }
    boolean budget =
        message.wishes().budget() != null && message.entities().size() == 1 && subject().isEmpty();
    boolean outing =
        message.has(SlotId.DATE) && !message.has(SlotId.EVENT) && turn.says(cues.outings());
    return (narrowed
                || (budget && (open || message.is(IntentId.BOOK_TICKETS)))
                || (!message.isClear()
                    && (outing
                        || (beginsAnew()
                            && turn.isQuestion()
                            && message.topIntent() == IntentId.FIND_EVENTS)
                        || turn.says(cues.searches()))))
            && !turn.conversation().concernsBooking()
            && (!message.has(SlotId.QUANTITY) || turn.isQuestion())
            && !turn.says(turn.cues().elsewhere())
            && !turn.wording().asksAboutVisit(turn.lexicon())
        ? message.withIntent(IntentId.FIND_EVENTS).without(SlotId.QUANTITY)
        : message;
  }

  /** "The matinee", "what about March?" and "other dates?" continue what was talked about. */
  NluResult followUp(NluResult message) {
    var conversation = turn.conversation();
    if (turn.says(turn.cues().schedule().otherDates())
        && !message.has(SlotId.EVENT)
        && !subject().isEmpty()
        && (conversation.form() != null || !message.is(IntentId.CHANGE_BOOKING))) {
      return message
          .withIntent(IntentId.FIND_EVENTS)
          .with(SlotId.EVENT, EventCatalog.ids(subject()));
    }
    boolean open =
        !message.isClear()
            || message.is(IntentId.FIND_EVENTS, IntentId.REQUEST_ALTERNATIVES)
            || (message.is(IntentId.EVENT_INFO) && turn.says(turn.cues().schedule().followUps()))
            || (conversation.concernsBooking()
                && message.is(
                    IntentId.CHANGE_BOOKING, IntentId.GREET, IntentId.THANK, IntentId.GOODBYE)
                && (message.is(IntentId.CHANGE_BOOKING) || conversation.requestedSlot() != null));
    boolean when = message.has(SlotId.DATE) || window(message).isPresent();
    boolean narrows =
        message.has(SlotId.EVENT)
            ? conversation.requestedSlot() == SlotId.CHOICE
                && conversation.slots().eventIds().isEmpty()
            : when && !beginsAnew();
    return open
            && narrows
            && !message.is(IntentId.CANCEL_BOOKING)
            && conversation.form() != null
            && (conversation.confirmation() == null || !turn.isQuestion())
        ? message.withIntent(IntentId.INFORM)
        : message;
  }

  /** A title keeps the date or the period that was talked about, if it is played then. */
  NluResult keepContext(NluResult message) {
    boolean refines =
        !EventCatalog.isOneProduction(subject())
            && ((message.is(IntentId.REQUEST_ALTERNATIVES)
                    && !turn.conversation().slots().date().isEmpty())
                || (message.is(IntentId.FIND_EVENTS)
                    && !turn.input().nluResult().has(SlotId.EVENT)));
    if (!message.has(SlotId.EVENT)
        || message.has(SlotId.DATE, SlotId.CITY, SlotId.VENUE)
        || !(isAboutSeats(message) || refines || turn.wording().asksAboutVisit(turn.lexicon()))) {
      return message;
    }
    var named = message.entitiesOf(SlotId.EVENT).getFirst().values();
    var before =
        turn.conversation().form() == null
            ? Form.SlotValues.EMPTY.withEvent(turn.shownEventId())
            : turn.conversation().slots();
    var kept = turn.matching(before).stream().map(Event::eventId).filter(named::contains).toList();
    return kept.isEmpty() || kept.size() == named.size()
        ? message
        : message.with(SlotId.EVENT, kept);
  }

  /**
   * Names the events that start at the message's time of day. An order for which there is none
   * keeps its events, and the reply says so.
   */
  NluResult timeOfDay(NluResult message) {
    var window = window(message);
    boolean search = message.is(IntentId.FIND_EVENTS);
    if (window.isEmpty() || turn.says(turn.cues().hold())) {
      return message;
    }
    var events =
        search ? turn.matching(Form.SlotValues.EMPTY.merge(message)) : turn.eventsAfter(message);
    // "The matinee instead" is that of the same day.
    var days = events.stream().map(this::day).collect(Collectors.toSet());
    var all = turn.input().catalog().performances(EventCatalog.ids(events));
    var sameDays = all.stream().filter(event -> days.contains(day(event)));
    var starting = window.get().select(sameDays.toList(), turn.filter()::startTime);
    if (starting.isEmpty() && !search) {
      return message.is(IntentId.INFORM) && !events.isEmpty() && !message.hasValues()
          ? message.with(SlotId.EVENT, EventCatalog.ids(events))
          : message;
    }
    return search || isAboutSeats(message) || message.has(SlotId.EVENT)
        ? message.with(SlotId.EVENT, EventCatalog.ids(starting))
        : message;
  }

  public static boolean isAboutSeats(NluResult message) {
    return message.is(
        IntentId.BOOK_TICKETS, IntentId.INFORM, IntentId.CHECK_AVAILABILITY, IntentId.ASK_PRICE);
  }

  private Optional<TimeWindow> window(NluResult message) {
    return TimeWindow.of(turn.input().text(), message, turn.lexicon());
  }

  private LocalDate day(Event event) {
    return turn.filter().start(event).toLocalDate();
  }

  /** "Thursday", "the 10th" or both are the next such day among the listed or named events. */
  public NluResult daysOfEvent(NluResult message) {
    var dates = message.entitiesOf(SlotId.DATE);
    if (dates.isEmpty() || !dates.getLast().value().matches("[0-9-]+")) {
      return message;
    }
    var date = dates.getLast();
    var words =
        date.wordsIn(turn.input().text()).stream()
            .filter(word -> !turn.lexicon().articles().contains(word))
            .toList();
    boolean weekday =
        turn.lexicon().dates().weekdays().stream().anyMatch(names -> names.containsAll(words));
    boolean withWeekday =
        words.size() > 1
            && turn.lexicon().dates().weekdays().stream()
                .anyMatch(names -> names.contains(words.getFirst()));
    if (words.size() != (withWeekday ? 2 : 1)
        || !((weekday && !withWeekday) || Character.isDigit(words.getLast().charAt(0)))
        || (beginsAnew() && !message.has(SlotId.EVENT))) {
      return message;
    }
    var first = LocalDate.parse(date.value());
    var events = turn.eventsAfter(message.without(SlotId.DATE));
    var known = turn.conversation().slots().merge(message).eventIds();
    if (known.isEmpty() && turn.conversation().listedEvents().isEmpty()) {
      return message;
    }
    return Stream.concat(events.stream(), turn.input().catalog().performances(known).stream())
        .filter(event -> !event.row().hasCancellation())
        .map(this::day)
        .filter(day -> !(weekday || withWeekday) || day.getDayOfWeek() == first.getDayOfWeek())
        .filter(day -> weekday || day.getDayOfMonth() == first.getDayOfMonth())
        .findFirst()
        .filter(day -> !day.equals(first))
        .map(day -> message.with(SlotId.DATE, List.of(day.toString())))
        .orElse(message);
  }
}
