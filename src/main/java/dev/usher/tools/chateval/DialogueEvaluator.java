package dev.usher.tools.chateval;

import com.fasterxml.jackson.databind.JsonNode;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.Tokenizer;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.chat.understanding.NluResult;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.VenueDetails;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Tracks the slot values through labeled conversations and compares them with the labels. */
final class DialogueEvaluator {
  /**
   * Scores of whole conversations.
   *
   * @param correctSpans found values with the labeled slot, begin and end
   * @param correctGoals turns after which all values that the user wants are known
   */
  record DialogueScores(
      int expectedSpans, int foundSpans, int correctSpans, int turns, int correctGoals) {
    double spanF1() {
      return IntentScores.ratio(2 * correctSpans, expectedSpans + foundSpans);
    }

    double jointGoalAccuracy() {
      return IntentScores.ratio(correctGoals, turns);
    }

    static DialogueScores of(Path file, NluPipeline nlu) {
      var turns = LabeledTurn.read(file);
      var reader =
          new DialogueEvaluator(nlu, LabeledTurn.catalogOf(turns), LabeledTurn.labeledSlots(turns));
      turns.forEach(reader::evaluate);
      return reader.scores();
    }
  }

  private static final List<SlotId> SPAN_SLOTS =
      List.of(SlotId.EVENT, SlotId.VENUE, SlotId.CITY, SlotId.DATE);
  private static final List<SlotId> GOAL_SLOTS =
      List.of(SlotId.EVENT, SlotId.VENUE, SlotId.CITY, SlotId.DATE, SlotId.QUANTITY);
  private static final LocalDate TODAY = LocalDate.of(2019, 3, 1);

  /** The label of a slot for which any value will do. */
  private static final String ANY = "dontcare";

  private final NluPipeline nlu;
  private final EventCatalog catalog;
  private final Map<String, Set<SlotId>> labeled;
  private final Map<SlotId, Set<String>> expectedValues = new HashMap<>();
  private final Map<SlotId, String> trackedValues = new HashMap<>();
  private final Map<SlotId, String> offered = new HashMap<>();
  private String currentService = "";
  private int expectedSpans;
  private int foundSpans;
  private int correctSpans;
  private int turns;
  private int correctGoals;

  /**
   * @param labeled the slots that each service has labels for; others are not counted
   */
  DialogueEvaluator(NluPipeline nlu, EventCatalog catalog, Map<String, Set<SlotId>> labeled) {
    this.nlu = nlu;
    this.catalog = catalog;
    this.labeled = labeled;
  }

  DialogueScores scores() {
    return new DialogueScores(expectedSpans, foundSpans, correctSpans, turns, correctGoals);
  }

  private void evaluate(LabeledTurn turn) {
    startService(turn.dialogue() + " " + turn.service());
    var counted = labeled.getOrDefault(turn.service(), Set.of());
    var context = TsvFile.SystemActParser.contextOf(turn.acts());
    var nluResult = nlu.parse(turn.message(), catalog, TODAY, context);
    countSpans(turn.slots(), nluResult, counted);
    for (var delta : turn.goalChanges()) {
      SlotId.of(delta.getKey())
          .ifPresent(slot -> expectedValues.put(slot, values(slot, delta.getValue())));
    }
    track(turn.acts(), nluResult);
    turns++;
    correctGoals += GOAL_SLOTS.stream().filter(counted::contains).allMatch(this::isKnown) ? 1 : 0;
  }

  /** A new service has new goals. */
  private void startService(String now) {
    if (!now.equals(currentService)) {
      currentService = now;
      expectedValues.clear();
      trackedValues.clear();
      offered.clear();
    }
  }

  private boolean isKnown(SlotId slot) {
    var values = expectedValues.getOrDefault(slot, Set.of(ANY));
    String value = trackedValues.get(slot);
    return value == null ? values.contains(ANY) : values.contains(value);
  }

  private void countSpans(List<JsonNode> slots, NluResult nluResult, Set<SlotId> counted) {
    var expected = new HashSet<String>();
    for (var slot : slots) {
      SlotId.of(slot.path("s").asText())
          .filter(id -> SPAN_SLOTS.contains(id) && slot.has("b"))
          .ifPresent(id -> expected.add(id + ":" + slot.path("b") + ":" + slot.path("e")));
    }
    expectedSpans += expected.size();
    for (var entity : nluResult.entities()) {
      if (SPAN_SLOTS.contains(entity.slot()) && counted.contains(entity.slot())) {
        foundSpans++;
        correctSpans +=
            expected.contains(entity.slot() + ":" + entity.begin() + ":" + entity.end()) ? 1 : 0;
      }
    }
  }

  /** Keeps the values of the message, and those of an offer that it accepts. */
  private void track(List<JsonNode> acts, NluResult nluResult) {
    var confirmed = new HashMap<SlotId, String>();
    for (var act : acts) {
      var slot = SlotId.of(act.path(1).asText());
      String value = act.path(2).asText();
      if (slot.isPresent() && !value.contains("|")) {
        switch (act.path(0).asText()) {
          case "OFFER" -> offered.put(slot.get(), canonical(slot.get(), value));
          case "CONFIRM" -> confirmed.put(slot.get(), canonical(slot.get(), value));
          default -> {}
        }
      }
    }
    if (nluResult.topIntent() == IntentId.AFFIRM
        || nluResult.topIntent() == IntentId.BOOK_TICKETS) {
      for (var slot : List.of(SlotId.EVENT, SlotId.DATE)) {
        if (offered.containsKey(slot)) {
          trackedValues.put(slot, offered.get(slot));
        }
      }
      offered.clear();
    }
    confirmed.forEach(trackedValues::putIfAbsent);
    for (var entity : nluResult.entities()) {
      if (GOAL_SLOTS.contains(entity.slot())) {
        trackedValues.put(entity.slot(), canonical(entity));
      }
    }
  }

  private Set<String> values(SlotId slot, JsonNode value) {
    var values = new HashSet<String>();
    for (var one : value.asText().split("\\|", -1)) {
      values.add(canonical(slot, one));
    }
    return values;
  }

  private static String canonical(Entity entity) {
    return entity.slot() == SlotId.DATE
        ? entity.value()
        : CatalogBuilder.normalizeName(entity.value());
  }

  private String canonical(SlotId slot, String value) {
    return slot == SlotId.DATE
        ? SlotExtractionScores.SlotValueParser.parse(nlu, value, SlotId.DATE, TODAY)
        : CatalogBuilder.normalizeName(value);
  }

  /**
   * A message of a conversation with its labels. The files have one row for each service that
   * labels a message; they are merged into one turn of the last service.
   *
   * @param acts of the system, before the message
   * @param slots values in the message, with their offsets
   * @param goalChanges values that the user wants from this message on
   */
  private record LabeledTurn(
      String dialogue,
      String number,
      String service,
      String message,
      List<JsonNode> acts,
      List<JsonNode> slots,
      List<Map.Entry<String, JsonNode>> goalChanges) {

    static List<LabeledTurn> read(Path file) {
      var turns = new ArrayList<LabeledTurn>();
      for (var row :
          TsvFile.read(file, "dialog", "turn", "service", "sys_acts", "utt", "slots", "delta")) {
        var turn = turn(row, file);
        boolean same = !turns.isEmpty() && turns.getLast().isSameAs(turn);
        turns.add(same ? turns.removeLast().merge(turn) : turn);
      }
      return turns;
    }

    private static LabeledTurn turn(TsvFile.TsvRow row, Path file) {
      return new LabeledTurn(
          row.get("dialog"),
          row.get("turn"),
          row.get("service"),
          row.get("utt"),
          elements(TsvFile.SystemActParser.parseJson(row.get("sys_acts"), file + ": sys_acts")),
          elements(TsvFile.SystemActParser.parseJson(row.get("slots"), file + ": slots")),
          List.copyOf(
              TsvFile.SystemActParser.parseJson(row.get("delta"), file + ": delta").properties()));
    }

    private static List<JsonNode> elements(JsonNode list) {
      var elements = new ArrayList<JsonNode>();
      list.forEach(elements::add);
      return elements;
    }

    private boolean isSameAs(LabeledTurn other) {
      return dialogue.equals(other.dialogue) && number.equals(other.number);
    }

    private LabeledTurn merge(LabeledTurn next) {
      return new LabeledTurn(
          dialogue,
          number,
          next.service,
          message,
          both(acts, next.acts),
          both(slots, next.slots),
          both(goalChanges, next.goalChanges));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
      var both = new ArrayList<>(first);
      both.addAll(second);
      return both;
    }

    /** A catalog of all names in the labels. */
    static EventCatalog catalogOf(List<LabeledTurn> turns) {
      var names = new CatalogBuilder();
      for (var turn : turns) {
        turn.slots.forEach(slot -> names.add(slot.path("s").asText(), slot.path("v").asText()));
        turn.goalChanges.forEach(delta -> names.add(delta.getKey(), delta.getValue().asText()));
        turn.acts.forEach(act -> names.add(act.path(1).asText(), act.path(2).asText()));
      }
      return names.build();
    }

    /** The slots that occur in the goals of each service. */
    static Map<String, Set<SlotId>> labeledSlots(List<LabeledTurn> turns) {
      var labeled = new HashMap<String, Set<SlotId>>();
      for (var turn : turns) {
        var slots = labeled.computeIfAbsent(turn.service, s -> EnumSet.noneOf(SlotId.class));
        turn.goalChanges.forEach(delta -> SlotId.of(delta.getKey()).ifPresent(slots::add));
      }
      return labeled;
    }
  }

  /** Builds an event catalog from the names in a file. */
  static final class CatalogBuilder {
    private final Set<String> events = new LinkedHashSet<>();
    private final Set<String> venues = new LinkedHashSet<>();
    private final Set<String> cities = new LinkedHashSet<>();

    /** Ignores case and punctuation: "Portland, OR" is "portland or". */
    static String normalizeName(String name) {
      return Tokenizer.tokens(name).stream()
          .filter(token -> !token.isMark())
          .map(Tokenizer.Token::text)
          .collect(Collectors.joining(" "));
    }

    /**
     * @param values one or more, separated by {@code |}
     */
    void add(String slot, String values) {
      for (var value : values.split("\\|", -1)) {
        switch (slot) {
          case "event" -> events.add(value);
          case "venue" -> venues.add(value);
          case "city" -> cities.add(value);
          default -> {}
        }
      }
    }

    EventCatalog build() {
      var names = List.copyOf(events);
      var places = List.copyOf(venues);
      var towns = List.copyOf(cities);
      int count = Math.max(names.size(), Math.max(places.size(), towns.size()));
      var all = new ArrayList<SeatGroupView.Event>();
      for (int i = 0; i < count; i++) {
        all.add(event(at(names, i), at(places, i), at(towns, i)));
      }
      return new EventCatalog(all, Map.of());
    }

    private static String at(List<String> names, int index) {
      return index < names.size() ? names.get(index) : "";
    }

    private static SeatGroupView.Event event(String name, String venue, String city) {
      return new SeatGroupView.Event(
          EventRecord.newBuilder()
              .setEventId(name)
              .setDisplayName(name)
              .setVenueId(venue)
              .setVenue(VenueDetails.newBuilder().setDisplayName(venue).setCity(city))
              .setCurrency("USD")
              .setPublished(true)
              .setSeatLimitPerBooking(6)
              .setRevision(1)
              .build(),
          PriceList.getDefaultInstance(),
          100,
          100);
    }
  }
}
