package dev.usher.chat.dialogue;

import dev.usher.chat.aftersale.AfterSaleTopic;
import dev.usher.chat.facts.ShownEventRule;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SynonymNormalizer;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.programme.ProgrammeRules;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.IntentOverrideRules;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.seats.SeatGroupView.Event;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reinterprets a message when the conversation changes its meaning. */
final class MessageInterpreter {
  private static final int WEEKS_AHEAD = 52;

  /** "one less ticket" */
  private static final int MAX_CHANGE_WORDS = 3;

  private static final Set<IntentId> ANSWERS =
      Set.of(IntentId.INFORM, IntentId.AFFIRM, IntentId.DENY, IntentId.REQUEST_ALTERNATIVES);
  private static final double SURELY_OUT_OF_SCOPE = 0.95;
  private static final Set<IntentId> EVENT_QUESTIONS =
      Set.of(IntentId.EVENT_INFO, IntentId.ASK_PRICE, IntentId.CHECK_AVAILABILITY);

  private final Lexicon lexicon;
  private final IntentOverrideRules topicRules;
  private final SynonymNormalizer normalizer;
  private final EventResolver.EventFilter eventFilter;
  private final ReductionHandler kinds;
  private final ProgrammeRules programme;
  private final ShownEventRule shownEvent;

  MessageInterpreter(
      Language language,
      EventResolver.EventFilter eventFilter,
      ReductionHandler kinds,
      ProgrammeRules programme,
      ShownEventRule shownEvent) {
    this.kinds = kinds;
    this.programme = programme;
    this.shownEvent = shownEvent;
    this.lexicon = language.lexicon();
    this.topicRules = new IntentOverrideRules(lexicon);
    this.normalizer = language.normalizer();
    this.eventFilter = eventFilter;
  }

  NluResult interpret(Conversation conversation, NluResult message, TurnInput input) {
    var wording = input.wording();
    var read =
        shownEvent.withThisEvent(withChosenEvent(conversation, message), wording, input.catalog());
    read = withDaysOfEvent(conversation, read, input.text(), input.catalog());
    read = withTimeOfDay(conversation, read, input.catalog());
    if (asksForOutcome(message, wording)) {
      return message.asRequest(IntentId.PAYMENT_ISSUE, List.of(), SeatPreferences.NONE);
    }
    var topic = AfterSaleTopic.of(read, wording, lexicon);
    if (topic.isPresent()
        && (topic.get() != AfterSaleTopic.SEATS_BESIDE || conversation.confirmation() == null)) {
      return read.withIntent(topic.get().intent());
    }
    if (returnsSomeTickets(conversation, read, wording)) {
      return read.withIntent(IntentId.CANCEL_BOOKING);
    }
    if (undoesBooking(conversation, wording)) {
      return read.withIntent(IntentId.ABORT);
    }
    if (wording.has(lexicon.cues().hold())) {
      // Neither "how long" nor "until tonight" is about the event. The read-back has the answer.
      read = wording.has(lexicon.dates().untilWords()) ? read.without(SlotId.DATE) : read;
      if (conversation.confirmation() != null
          && !read.hasValues()
          && wording.has(lexicon.visitors().length())) {
        return read.withIntent(IntentId.AFFIRM);
      }
    }
    if (repeatsAnAmount(conversation, read, input)) {
      return read.asRequest(IntentId.AFFIRM, List.of(), SeatPreferences.NONE);
    }
    var changed = withChangedNumber(conversation, read, input.text());
    if (changed.isPresent()) {
      return changed.get();
    }
    read = asAnswer(conversation, topicRules.apply(read, wording), input);
    if (!conversation.concernsBooking()) {
      read = programme.asSearch(input.text(), read);
    }
    if (!conversation.hasSubject()) {
      read =
          withDaysOfEvent(
              conversation,
              shownEvent.withImpliedEvent(read, input.catalog()),
              input.text(),
              input.catalog());
    }
    read = withOneQuantity(conversation, read, wording);
    read = withRecentEvent(conversation, read, input);
    read = withTotalBudget(conversation, read, input);
    read = readInContext(conversation, read, wording.isQuestion(lexicon));
    read =
        programme.withTimeOfDay(
            input.text(), read, candidates(conversation, read, input.catalog()));
    return aboutKinds(conversation, read, input);
  }

  /** The events among which a time of day chooses. A search begins anew. */
  private List<Event> candidates(
      Conversation conversation, NluResult message, EventCatalog catalog) {
    if (message.intent() == IntentId.FIND_EVENTS) {
      return eventFilter.matching(Form.SlotValues.EMPTY.merge(message), catalog);
    }
    return eventFilter.matching(slotsAfter(conversation, message), catalog);
  }

  private static Form.SlotValues slotsAfter(Conversation conversation, NluResult message) {
    var form = conversation.form();
    return (form == null ? Form.SlotValues.EMPTY : form.slots()).merge(message);
  }

  /** "At 3 pm" chooses among the performances of a show. */
  private NluResult withTimeOfDay(
      Conversation conversation, NluResult message, EventCatalog catalog) {
    var times = message.entitiesOf(SlotId.TIME);
    if (times.size() != 1) {
      return message;
    }
    var slots = slotsAfter(conversation, message);
    var events = eventFilter.matching(slots, catalog);
    var starting = eventFilter.startingAt(events, LocalTime.parse(times.getFirst().value()));
    return slots.eventIds().isEmpty() || starting.isEmpty() || starting.size() == events.size()
        ? message
        : message.with(SlotId.EVENT, starting.stream().map(Event::eventId).toList());
  }

  /** "Give two tickets back" is no order, whatever the model makes of it. */
  private boolean returnsSomeTickets(
      Conversation conversation, NluResult message, PhraseMatcher wording) {
    var cues = lexicon.cues();
    boolean mayCancel =
        message.decision() == NluResult.Decision.DISAMBIGUATE
            && Stream.of(message.topIntent(), message.secondIntent())
                .anyMatch(
                    intent ->
                        intent == IntentId.CANCEL_BOOKING || intent == IntentId.REFUND_REQUEST);
    return !(conversation.confirmation() instanceof ConfirmationRequest.OfBooking)
        && (mayCancel || wording.has(cues.returns()))
        && (wording.has(cues.part())
            || wording.has(cues.some())
            || message.has(SlotId.SEAT)
            || (message.has(SlotId.QUANTITY) && !wording.isQuestion(lexicon)));
  }

  /** Where kinds are sold, "one is a child" changes the order, and a question asks for prices. */
  private NluResult aboutKinds(Conversation conversation, NluResult message, TurnInput input) {
    var slots = slotsAfter(conversation, message);
    var events = eventFilter.matching(slots, input.catalog());
    var intent = message.intent();
    boolean open =
        changesBooking(intent)
            || EVENT_QUESTIONS.contains(intent)
            || intent == IntentId.CHANGE_BOOKING
            || intent == IntentId.PAY;
    if (!open
        || intent == IntentId.UNSURE
        || conversation.confirmation() instanceof ConfirmationRequest.OfCancellation
        || events.stream().allMatch(event -> ReductionHandler.kindsOf(event).isEmpty())) {
      return message;
    }
    var wording = input.wording();
    boolean asked = kinds.areAskedFor(input, events);
    if (wording.isQuestion(lexicon) && intent != IntentId.BOOK_TICKETS) {
      boolean ofPrice =
          wording.has(lexicon.cues().trade()) || wording.has(lexicon.cues().discounts());
      return asked && ofPrice ? message.withIntent(IntentId.ASK_PRICE) : message;
    }
    if (!conversation.concernsBooking()
        || !(asked || (slots.reduction() && kinds.areDeclined(input)))) {
      return message;
    }
    // "One child ticket" names some of the tickets that were asked for.
    int before = slotsAfter(conversation, message.without(SlotId.QUANTITY)).quantity();
    boolean some = slots.quantity() < before && !message.has(SlotId.EVENT);
    return (some ? message.without(SlotId.QUANTITY) : message).withIntent(IntentId.BOOK_TICKETS);
  }

  /** "Has the payment worked?", but not "I have paid and want to cancel". */
  private boolean asksForOutcome(NluResult message, PhraseMatcher wording) {
    boolean otherRequest =
        message.decision() == NluResult.Decision.ACCEPT
            && switch (message.intent()) {
              case CANCEL_BOOKING, REFUND_REQUEST, CHANGE_BOOKING, TRANSFER_OR_SELL, HUMAN_AGENT ->
                  !wording.isQuestion(lexicon);
              case BOOK_TICKETS -> message.has(SlotId.QUANTITY) && !wording.isQuestion(lexicon);
              default -> false;
            };
    return !otherRequest && wording.has(lexicon.cues().outcome());
  }

  /** "That comes to 90": more than can be booked, and the total or a price of the read-back. */
  private boolean repeatsAnAmount(Conversation conversation, NluResult message, TurnInput input) {
    if (!(conversation.confirmation() instanceof ConfirmationRequest.OfBooking booking)
        || message.entities().size() != 1
        || !message.has(SlotId.QUANTITY)
        || message.wishes().exist()) {
      return false;
    }
    var number = new BigDecimal(message.entities().getFirst().value());
    long minor = ReplyFormatter.minorUnits(number, booking.currency());
    return (minor == booking.totalMinor() || booking.pricesMinor().contains(minor))
        && input
            .catalog()
            .event(booking.eventId())
            .filter(event -> number.intValue() > event.seatLimitPerBooking())
            .isPresent();
  }

  /** An unclear message that consists mostly of values supplies those values: "the Friday one". */
  private NluResult asAnswer(Conversation conversation, NluResult message, TurnInput input) {
    var wording = input.wording();
    if (message.intent() == IntentId.OUT_OF_SCOPE
        && message.has(SlotId.EVENT)
        && wording.isQuestion(lexicon)) {
      return message.withIntent(IntentId.EVENT_INFO);
    }
    if (message.intent() == IntentId.OUT_OF_SCOPE
        && conversation.confirmation() != null
        && !message.hasValues()
        && wording.has(lexicon.cues().pause())) {
      return message.withIntent(IntentId.UNSURE);
    }
    if (changesBooking(message.intent())
        && conversation.confirmation() instanceof ConfirmationRequest.OfBooking
        && wording.has(lexicon.cues().unsupported())) {
      return message.withIntent(IntentId.BOOK_TICKETS);
    }
    boolean values =
        !message.entities().isEmpty()
            && switch (message.decision()) {
              case ACCEPT -> message.intent() == IntentId.INFORM;
              case DISAMBIGUATE ->
                  ANSWERS.contains(message.intent())
                      || (conversation.requestedSlot() == SlotId.CHOICE
                          && !wording.isQuestion(lexicon));
              case FALL_BACK ->
                  words(input.text()).stream()
                      .allMatch(
                          word ->
                              number(word) > 0
                                  || lexicon.words().contains(word)
                                  || isFiller(List.of(word)));
            };
    boolean order =
        conversation.bookingSuggested()
            && message.has(SlotId.QUANTITY)
            && !wording.isQuestion(lexicon);
    if (values && order) {
      return message.withIntent(IntentId.BOOK_TICKETS);
    }
    return values && message.decision() != NluResult.Decision.ACCEPT
        ? message.withIntent(IntentId.INFORM)
        : message;
  }

  /**
   * Of several numbers, the total or the correction counts. Otherwise none does, and the user is
   * asked.
   */
  private NluResult withOneQuantity(
      Conversation conversation, NluResult message, PhraseMatcher wording) {
    var numbers =
        message.entitiesOf(SlotId.QUANTITY).stream()
            .map(one -> Integer.valueOf(one.value()))
            .distinct()
            .toList();
    // "We need an aisle seat" refers to one of the seats that were read back.
    if (numbers.equals(List.of(1))
        && conversation.confirmation() != null
        && message.wishes().exist()
        && !message.has(SlotId.EVENT)
        && !wording.has(lexicon.cues().part())
        && message.intent() != IntentId.ASK_PRICE) {
      return message.without(SlotId.QUANTITY);
    }
    if (numbers.size() < 2) {
      return message;
    }
    boolean part =
        wording.has(lexicon.cues().part()) || message.wishes().has(SeatPreferences.Wish.ACCESSIBLE);
    int number =
        part
            ? Collections.max(numbers)
            : wording.has(lexicon.cues().corrections()) ? numbers.getLast() : 0;
    return message.with(SlotId.QUANTITY, List.of(Integer.toString(number)));
  }

  /** After a booking, "how long is it?" and "two more" are about its event. */
  private NluResult withRecentEvent(Conversation conversation, NluResult message, TurnInput input) {
    String recent = conversation.task().recentBooking();
    if (recent.isEmpty() || !conversation.isIdle()) {
      return message;
    }
    var booked = List.of(recent.substring(0, recent.indexOf('/')));
    var form = conversation.form();
    if (form != null && !form.slots().eventIds().equals(booked)) {
      return message;
    }
    var about =
        message.has(SlotId.EVENT) || message.has(SlotId.DATE)
            ? message
            : message.with(SlotId.EVENT, booked);
    int more = numberChange(words(input.text())).orElse(0);
    if (more > 0 && message.intent() != IntentId.ASK_PRICE) {
      return about
          .withIntent(IntentId.BOOK_TICKETS)
          .with(SlotId.QUANTITY, List.of(Integer.toString(more)));
    }
    boolean order =
        !input.wording().isQuestion(lexicon) || message.intent() == IntentId.BOOK_TICKETS;
    if (order
        && input.wording().has(lexicon.cues().same())
        && (message.hasValues() || input.wording().has(lexicon.cues().trade()))) {
      return about.withIntent(IntentId.BOOK_TICKETS);
    }
    return EVENT_QUESTIONS.contains(message.intent()) ? about : message;
  }

  /** An amount above every ticket price is a limit on the total, unless it is stated per ticket. */
  private NluResult withTotalBudget(Conversation conversation, NluResult message, TurnInput input) {
    var budget = message.wishes().budget();
    if (budget == null || input.wording().has(lexicon.wishes().each())) {
      return message;
    }
    var slots = slotsAfter(conversation, message);
    boolean reached =
        eventFilter.matching(slots, input.catalog()).stream()
            .anyMatch(
                event ->
                    event.prices().stream()
                        .anyMatch(
                            price ->
                                price.priceMinor()
                                    >= ReplyFormatter.minorUnits(budget, event.currency())));
    return reached
        ? message
        : message.withWishes(new SeatPreferences(budget, true, message.wishes().wishes()));
  }

  /** "One less" and "two more tickets" change the number of tickets of the current booking. */
  Optional<NluResult> withChangedNumber(Conversation conversation, NluResult message, String text) {
    var form = conversation.form();
    int before =
        form == null || form.intent() != IntentId.BOOK_TICKETS ? 0 : form.slots().quantity();
    boolean nothingElse =
        message.entities().stream().allMatch(entity -> entity.slot() == SlotId.QUANTITY);
    if (before == 0
        || !nothingElse
        || (message.intent() == IntentId.ASK_PRICE && text.contains("?"))) {
      return Optional.empty();
    }
    var words = words(text);
    boolean implied =
        !text.contains("?") && !message.has(SlotId.QUANTITY) && changesBooking(message.intent());
    return numberChange(words)
        .or(() -> implied ? companions(words) : Optional.empty())
        .map(change -> List.of(Integer.toString(Math.max(0, before + change))))
        .map(number -> message.withIntent(IntentId.BOOK_TICKETS).with(SlotId.QUANTITY, number));
  }

  /** Finds "two more" or "add one", at the end of a message or before "for my daughter". */
  private Optional<Integer> numberChange(List<String> words) {
    for (int end = words.size(); end > 0; end--) {
      boolean complete =
          isFiller(words.subList(end, words.size()))
              || lexicon.people().leads().contains(words.get(end));
      for (int begin = Math.max(0, end - MAX_CHANGE_WORDS); complete && begin < end; begin++) {
        int difference = difference(words.subList(begin, end));
        // "nur noch eine" is not one more
        boolean remainder =
            begin > 0
                && number(words.get(begin)) == 0
                && lexicon
                    .cues()
                    .part()
                    .contains(String.join(" ", words.subList(begin - 1, begin + 1)));
        if (difference != 0 && !remainder) {
          return Optional.of(difference);
        }
      }
    }
    return Optional.empty();
  }

  /** "My wife is coming too" is one more, "my brother can't come" one less. */
  private Optional<Integer> companions(List<String> words) {
    var people = lexicon.people();
    int count = 0;
    for (int i = 1; i < words.size(); i++) {
      count +=
          people.leads().contains(words.get(i - 1))
              ? people.counts().getOrDefault(words.get(i), 0)
              : 0;
    }
    String spoken = " " + String.join(" ", words) + " ";
    boolean leaving = people.leaving().stream().anyMatch(one -> spoken.contains(" " + one + " "));
    boolean joining = people.joining().stream().anyMatch(one -> spoken.contains(" " + one + " "));
    return count == 0 || !(leaving || joining)
        ? Optional.empty()
        : Optional.of(leaving ? -count : count);
  }

  private boolean isFiller(List<String> words) {
    return normalizer.normalize(words).isEmpty();
  }

  /** The change that these words express as a whole, or 0. */
  private int difference(List<String> words) {
    var quantities = lexicon.quantities();
    var rest = words.stream().filter(word -> !quantities.ticketNouns().contains(word)).toList();
    if (rest.size() != 2 || quantities.ticketNouns().contains(words.getFirst())) {
      return 0;
    }
    boolean numberFirst = number(rest.getFirst()) > 0;
    int number = number(numberFirst ? rest.getFirst() : rest.getLast());
    String direction = numberFirst ? rest.getLast() : rest.getFirst();
    return quantities.more().contains(direction)
        ? number
        : quantities.less().contains(direction) ? -number : 0;
  }

  private int number(String word) {
    return word.matches("[1-9][0-9]?")
        ? Integer.parseInt(word)
        : lexicon.quantities().numbers().getOrDefault(word, 0);
  }

  /** "Oh no, wrong day, cancel that" right after a booking, whatever else the message says. */
  private boolean undoesBooking(Conversation conversation, PhraseMatcher wording) {
    return conversation.lastAct() == SystemAct.DONE
        && !conversation.task().recentBooking().isEmpty()
        && wording.has(lexicon.undoPhrases())
        && !wording.has(lexicon.cues().keep());
  }

  private static List<String> words(String text) {
    return Tokenizer.tokens(text).stream()
        .filter(token -> !token.isMark())
        .map(Tokenizer.Token::text)
        .toList();
  }

  /** "The second one" after a list of events is that event. */
  private static NluResult withChosenEvent(Conversation conversation, NluResult message) {
    var form = conversation.form();
    var choices = message.entitiesOf(SlotId.CHOICE);
    if (form == null
        || form.requestedSlot() != null
        || choices.isEmpty()
        || message.intent() == IntentId.CANCEL_BOOKING
        || !message.entitiesOf(SlotId.EVENT).isEmpty()) {
      return message;
    }
    String eventId = form.choice(choices.getFirst().value());
    if (eventId.isEmpty()) {
      return message;
    }
    var named =
        message.withEntities(
            message.entities().stream()
                .map(entity -> entity.slot() == SlotId.CHOICE ? entity.asEvent(eventId) : entity)
                .toList());
    if (EVENT_QUESTIONS.contains(message.intent())
        && message.decision() == NluResult.Decision.ACCEPT) {
      return named;
    }
    boolean order = message.has(SlotId.QUANTITY) || message.intent() == IntentId.BOOK_TICKETS;
    return named.withIntent(order ? IntentId.BOOK_TICKETS : IntentId.INFORM);
  }

  /**
   * "Thursday" is the event's own next Thursday, when an event was named or events were listed.
   *
   * @param text the text that contains the message's values
   */
  NluResult withDaysOfEvent(
      Conversation conversation, NluResult message, String text, EventCatalog catalog) {
    var named = message.entitiesOf(SlotId.EVENT);
    var form = conversation.form();
    var eventIds =
        named.isEmpty()
            ? form == null ? List.<String>of() : eventsOf(form)
            : named.getFirst().values();
    if (eventIds.isEmpty() || message.entitiesOf(SlotId.DATE).isEmpty()) {
      return message;
    }
    var performances = catalog.performances(eventIds);
    return message.withEntities(
        message.entities().stream()
            .map(entity -> isWeekday(entity, text) ? onDayOf(performances, entity) : entity)
            .toList());
  }

  private static List<String> eventsOf(Form form) {
    return form.slots().eventIds().isEmpty() && form.intent() == IntentId.FIND_EVENTS
        ? form.choices()
        : form.slots().eventIds();
  }

  private boolean isWeekday(Entity entity, String text) {
    if (entity.slot() != SlotId.DATE || entity.end() > text.length()) {
      return false;
    }
    var words = Tokenizer.tokens(text.substring(entity.begin(), entity.end()));
    return words.size() == 1
        && lexicon.dates().weekdays().stream()
            .anyMatch(names -> names.contains(words.getFirst().text()));
  }

  private Entity onDayOf(List<Event> performances, Entity weekday) {
    var first = LocalDate.parse(weekday.value());
    for (int weeks = 0; weeks < WEEKS_AHEAD; weeks++) {
      String day = first.plusWeeks(weeks).toString();
      if (performances.stream().anyMatch(event -> eventFilter.isOnDay(event, day))) {
        return weekday.withValue(day);
      }
    }
    return weekday;
  }

  /**
   * The message as it is meant in this conversation. A wish about seats refers to the seats being
   * booked. At a read-back, a question stays a question even if it contains words of agreement, and
   * no message leads to a choice between two intents: the read-back is repeated instead.
   */
  private static NluResult readInContext(
      Conversation conversation, NluResult message, boolean question) {
    boolean booking = conversation.concernsBooking() || conversation.bookingSuggested();
    if (booking
        && (message.wishes().exist() || (message.has(SlotId.SECTION) && !question))
        && mayBeWish(message, question)) {
      return message.withIntent(IntentId.BOOK_TICKETS);
    }
    if ((message.intent() == IntentId.OUT_OF_SCOPE
            || (message.intent() == IntentId.CHECK_AVAILABILITY && !question))
        && message.wishes().has(SeatPreferences.Wish.ACCESSIBLE)) {
      return message.withIntent(
          message.entitiesOf(SlotId.QUANTITY).isEmpty()
              ? IntentId.CHECK_AVAILABILITY
              : IntentId.BOOK_TICKETS);
    }
    // "how much is one ticket?" does not answer "how many tickets?"
    if (question
        && message.intent() == IntentId.INFORM
        && message.secondIntent() == IntentId.ASK_PRICE
        && !message.entitiesOf(SlotId.QUANTITY).isEmpty()) {
      return message.withIntent(IntentId.ASK_PRICE);
    }
    if (conversation.confirmation() == null) {
      boolean unclearAnswer =
          conversation.requestedSlot() == SlotId.QUANTITY
              && !question
              && message.decision() == NluResult.Decision.DISAMBIGUATE;
      return unclearAnswer ? message.withIntent(IntentId.BOOK_TICKETS) : message;
    }
    if (conversation.confirmation() instanceof ConfirmationRequest.OfCancellation
        && !message.has(SlotId.EVENT)) {
      if (message.intent() == IntentId.REQUEST_ALTERNATIVES && !question) {
        return message.withIntent(IntentId.CANCEL_BOOKING);
      }
      if (message.has(SlotId.QUANTITY)) {
        return message.asRequest(IntentId.AFFIRM, List.of(), SeatPreferences.NONE);
      }
      if (question
          && (message.intent() == IntentId.ASK_PRICE || message.intent() == IntentId.AFFIRM)) {
        return message.withIntent(IntentId.CANCELLATION_POLICY);
      }
    }
    // Nothing is paid yet, so this can only be a question about the refund policy.
    if (message.intent() == IntentId.REFUND_REQUEST
        && conversation.confirmation() instanceof ConfirmationRequest.OfBooking) {
      return message.withIntent(IntentId.REFUND_POLICY);
    }
    if (question
        && message.intent() == IntentId.AFFIRM
        && InterruptionHandler.isQuestion(message.secondIntent())) {
      return message.withIntent(message.secondIntent());
    }
    if (message.decision() != NluResult.Decision.DISAMBIGUATE) {
      return message;
    }
    boolean answerable = InterruptionHandler.isQuestion(message.topIntent());
    return message.withIntent(answerable ? message.topIntent() : IntentId.AFFIRM);
  }

  /**
   * "Too expensive" is a wish; "how much is one ticket in front" is a question without a question
   * mark.
   */
  private static boolean mayBeWish(NluResult message, boolean question) {
    return switch (message.intent()) {
      case ASK_PRICE ->
          !message.has(SlotId.QUANTITY)
              && (!question || message.wishes().has(SeatPreferences.Wish.CHEAPEST));
      // "what is the best pizza in town?"
      case OUT_OF_SCOPE ->
          !question
              || message.outOfScopeProbability() < SURELY_OUT_OF_SCOPE
              || !message.wishes().has(SeatPreferences.Wish.BEST);
      case HUMAN_AGENT, CANCEL_BOOKING -> false;
      // "Too expensive, forget it" gives up; naming a place does not.
      case ABORT -> VisitorQuestionHandler.PLACES.stream().anyMatch(message.wishes()::has);
      case GOODBYE, THANK -> message.has(SlotId.MONEY);
      case CHANGE_BOOKING -> true;
      default -> !question || changesBooking(message.intent());
    };
  }

  /** Whether a message of this intent can be about the seats of a booking in progress. */
  private static boolean changesBooking(IntentId intent) {
    return switch (intent) {
      case AFFIRM,
          DENY,
          UNSURE,
          INFORM,
          REQUEST_ALTERNATIVES,
          CHECK_AVAILABILITY,
          FIND_EVENTS,
          BOOK_TICKETS,
          OUT_OF_SCOPE ->
          true;
      default -> false;
    };
  }
}
