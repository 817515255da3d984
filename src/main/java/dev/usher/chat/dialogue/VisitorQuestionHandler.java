package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.ReadBookings;
import dev.usher.chat.dialogue.DialogueAction.ReadSeats;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.PhraseMatcher;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.chat.understanding.SeatPreferences.Wish;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.PreferredSeatChooser;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers visitors' questions about an event and its venue (length, doors, address, parking,
 * accessibility), and where their seats are. Never guesses facts that are not in the catalog or the
 * seating plan.
 */
final class VisitorQuestionHandler {
  private enum Topic {
    LENGTH,
    DOORS,
    ADDRESS,
    PARKING,
    ACCESSIBILITY,
    /** A topic that the catalog does not cover. */
    OTHER
  }

  static final Set<Wish> PLACES = Set.of(Wish.FRONT, Wish.MIDDLE, Wish.BACK, Wish.AISLE);

  private final ReplyFormatter formatter;
  private final Lexicon lexicon;
  private final Lexicon.VisitorWords words;

  VisitorQuestionHandler(ReplyFormatter formatter, Lexicon lexicon) {
    this.formatter = formatter;
    this.lexicon = lexicon;
    this.words = lexicon.visitors();
  }

  /**
   * @param events that the question may be about
   * @return empty when it is about date, time, place or price, which a list of the events answers
   */
  Optional<DialogueReply> answer(TurnInput input, List<Event> events) {
    var question = input.wording();
    var topics = topics(question);
    boolean listed =
        question.has(words.listed())
            || Stream.of(SlotId.DATE, SlotId.TIME, SlotId.CITY).anyMatch(input.nluResult()::has);
    if (topics.isEmpty() && !listed && question.isQuestion(lexicon)) {
      topics.add(Topic.OTHER);
    }
    // The list of events has at least the venue and its city.
    if (events.stream().allMatch(event -> event.row().getVenue().getAddress().isEmpty())) {
      topics.remove(Topic.ADDRESS);
    }
    if (topics.isEmpty() || events.isEmpty()) {
      return Optional.empty();
    }
    var answers =
        events.stream()
            .limit(EventResolver.MAX_LINES)
            .map(
                event ->
                    event.row().hasCancellation()
                        ? formatter.saleNotice(event, input.nowMs()).orElseThrow().text()
                        : answer(topics, event))
            .distinct()
            .collect(Collectors.toCollection(ArrayList::new));
    if (answers.size() > 1) {
      answers.remove(formatter.text(ReplyId.VISITOR_UNKNOWN)); // the others name their event
    }
    return Optional.of(formatter.reply(ReplyId.VISITOR_ANSWER, String.join("\n", answers)));
  }

  private String answer(List<Topic> topics, Event event) {
    var known = topics.stream().flatMap(topic -> sentence(topic, event).stream()).toList();
    if (known.isEmpty()) {
      return formatter.text(ReplyId.VISITOR_UNKNOWN);
    }
    String rest = known.size() < topics.size() ? formatter.text(ReplyId.VISITOR_MORE) : "";
    return (String.join(" ", known) + " " + rest).strip();
  }

  /** Empty when it is not known. */
  private Optional<String> sentence(Topic topic, Event event) {
    var row = event.row();
    return switch (topic) {
      case LENGTH ->
          row.getDurationMinutes() == 0
              ? Optional.empty()
              : Optional.of(
                  formatter.text(
                      ReplyId.VISITOR_LENGTH,
                      event.displayName(),
                      Integer.toString(row.getDurationMinutes()),
                      formatter.time(
                          event.startTimeMs()
                              + Duration.ofMinutes(row.getDurationMinutes()).toMillis(),
                          formatter.zoneOf(event))));
      case DOORS ->
          row.getDoorsOpenTimeMillis() == 0
              ? Optional.empty()
              : Optional.of(
                  formatter.text(
                      ReplyId.VISITOR_DOORS,
                      event.displayName(),
                      formatter.time(row.getDoorsOpenTimeMillis(), formatter.zoneOf(event))));
      case ADDRESS -> ofVenue(ReplyId.VISITOR_ADDRESS, event, row.getVenue().getAddress());
      case PARKING -> ofVenue(ReplyId.VISITOR_PARKING, event, row.getVenue().getParking());
      case ACCESSIBILITY ->
          ofVenue(ReplyId.VISITOR_ACCESS, event, row.getVenue().getAccessibility());
      case OTHER -> Optional.empty();
    };
  }

  private Optional<String> ofVenue(ReplyId reply, Event event, String text) {
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(formatter.text(reply, event.venueDisplayName(), text));
  }

  private List<Topic> topics(PhraseMatcher spoken) {
    var topics = new ArrayList<Topic>();
    for (var topic : Topic.values()) {
      if (spoken.has(phrases(topic))) {
        topics.add(topic);
      }
    }
    return topics;
  }

  private Set<String> phrases(Topic topic) {
    return switch (topic) {
      case LENGTH -> words.length();
      case DOORS -> words.doors();
      case ADDRESS -> words.address();
      case PARKING -> words.parking();
      case ACCESSIBILITY -> words.accessibility();
      case OTHER -> words.other();
    };
  }

  /**
   * Describes the location of the seats that were read back or just booked.
   *
   * @param wishes the places that the question names
   * @return empty when the question is not about that
   */
  Optional<DialogueAction> answerAboutSeats(
      Conversation conversation, PhraseMatcher spoken, SeatPreferences wishes) {
    boolean where = spoken.has(words.whereWords()) && spoken.has(words.ownSeats());
    boolean there =
        spoken.has(words.placeQuestions())
            && (PLACES.stream().anyMatch(wishes::has) || spoken.has(words.adjacent()));
    if (!(where || there) || wishes.has(Wish.CHEAPEST) || wishes.has(Wish.BEST)) {
      return Optional.empty();
    }
    boolean aisle = wishes.has(Wish.AISLE);
    var confirmation = conversation.confirmation();
    if (confirmation != null) {
      return Optional.of(
          describe(conversation, confirmation.eventId(), confirmation.seatIds(), aisle));
    }
    String recent = conversation.task().recentBooking();
    return recent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ReadBookings(
                bookings ->
                    bookings.stream()
                        .map(DialogueAction.OwnBooking::booking)
                        .filter(own -> recent.equals(own.getEventId() + "/" + own.getBookingId()))
                        .findFirst()
                        .map(
                            own ->
                                describe(
                                    conversation, own.getEventId(), own.getSeatIdsList(), aisle))
                        .orElseGet(() -> respondUnknown(conversation))));
  }

  private DialogueAction describe(
      Conversation conversation, String eventId, List<String> seatIds, boolean aisle) {
    return new ReadSeats(
        eventId,
        read -> {
          var seats = SeatMatcher.withIds(read.seats(), seatIds);
          return seats.isEmpty()
              ? respondUnknown(conversation)
              : new Respond(
                  conversation,
                  formatter.reply(
                      ReplyId.VISITOR_ANSWER, places(eventId, read.seats(), seats, aisle)));
        });
  }

  private DialogueAction respondUnknown(Conversation conversation) {
    return new Respond(conversation, formatter.reply(ReplyId.VISITOR_UNKNOWN));
  }

  /** A line for each row, and one about the aisles. */
  private String places(String eventId, EventSeatList plan, List<Seat> seats, boolean aisle) {
    var lines = new ArrayList<String>();
    seats.stream()
        .collect(
            Collectors.groupingBy(
                seat -> List.of(seat.section(), seat.row()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .forEach(row -> lines.add(place(eventId, plan, row)));
    var preferred = new PreferredSeatChooser(plan);
    if (seats.size() > 1 && preferred.areAdjacent(seats)) {
      lines.add(formatter.text(ReplyId.SIDE_BY_SIDE));
    }
    var atAisle = seats.stream().filter(preferred::isAtAisle).toList();
    if (!atAisle.isEmpty()) {
      lines.add(
          formatter.text(
              ReplyId.NEXT_TO_AISLE, formatter.seats(eventId, SeatMatcher.seatIds(atAisle))));
    } else if (aisle) {
      lines.add(formatter.text(ReplyId.NOT_NEXT_TO_AISLE));
    }
    return String.join("\n", lines);
  }

  private String place(String eventId, EventSeatList plan, List<Seat> seats) {
    var section = seats.getFirst().section();
    var row = seats.getFirst().row();
    var names = formatter.seats(eventId, SeatMatcher.seatIds(seats));
    var preferred = new PreferredSeatChooser(plan);
    if (seats.getFirst().isStanding()
        || plan.stream().mapToDouble(Seat::x).distinct().count() == 1) {
      return formatter.text(ReplyId.SEAT_PLACE_PLAIN, names);
    }
    var fronts =
        plan.stream()
            .filter(seat -> seat.section().equals(section))
            .collect(Collectors.toMap(Seat::row, preferred::depth, Math::min));
    double front = fronts.getOrDefault(row, 0.0);
    long before = fronts.values().stream().filter(other -> other < front).count();
    double aside = preferred.side(seats);
    return formatter.text(
        ReplyId.SEAT_PLACE,
        names,
        formatter.text(
            aside < 1 / 3.0
                ? ReplyId.ON_THE_LEFT
                : aside > 2 / 3.0 ? ReplyId.ON_THE_RIGHT : ReplyId.IN_THE_MIDDLE),
        Long.toString(before + 1),
        Integer.toString(fronts.size()));
  }
}
