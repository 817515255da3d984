package dev.usher.upload.tickets;

import static dev.usher.upload.table.Questions.SKIP;
import static dev.usher.upload.table.Questions.TAKE;
import static dev.usher.upload.tickets.TicketColumns.DATE;
import static dev.usher.upload.tickets.TicketColumns.EVENT;
import static java.util.stream.Collectors.toSet;

import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TimeReader;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the event of a line: first the show by its name, then the date among those of the show. */
public final class EventMatcher {
  private final ImportTable table;
  private final Questions questions;
  private final List<KnownEvent> events;
  private final Map<List<String>, Optional<KnownEvent>> decided = new HashMap<>();
  private final Map<String, List<KnownEvent>> byName = new HashMap<>();
  private final SharedAnswers shared;
  private final UnusedDates unusedDates;
  private final Map<Integer, String> datesAbove;
  private final Map<Integer, String> showsAbove;

  /** What to do if several dates fit no event: ask about each, skip their lines, or ignore all. */
  private String otherDates = "ask";

  EventMatcher(ImportTable table, List<KnownEvent> events, boolean isAttended, Instant now) {
    this.table = table;
    questions = table.questions();
    this.events = events;
    var names = new HashSet<String>();
    events.forEach(each -> names.add(WordList.plain(each.getEventId())));
    events.forEach(each -> names.add(WordList.plain(nameOf(each))));
    var starts = startsOf(events);
    datesAbove =
        Subheadings.remove(
            table,
            text -> !table.has(DATE) && UnusedDates.isDate(text, starts.getFirst()),
            text -> starts.stream().anyMatch(start -> UnusedDates.fits(text, start)));
    showsAbove =
        Subheadings.remove(
            table, text -> !table.has(EVENT), text -> names.contains(WordList.plain(text)));
    var keys = table.values(table.index(EVENT)).map(name -> Questions.key("show", name));
    if (keys.allMatch(key -> questions.given(key).isEmpty())) {
      table.findByValues(EVENT, name -> names.contains(WordList.plain(name)));
    }
    if (isAttended && !table.has(DATE)) {
      var days = starts.stream().map(at -> dayOf(at.toString())).collect(toSet());
      table.findByValues(DATE, text -> days.contains(dayOf(text)));
    }
    var seen = new HashSet<List<String>>();
    var unlike = table.lines().stream().filter(line -> seen.add(label(line)));
    var strays = unlike.filter(this::isStray).limit(2).toList();
    if (strays.size() > 1) {
      var text =
          "Several dates fit no event. Ignore the column, skip their lines, or ask about each?";
      var question = Questions.of("OTHER_DATES", "other-dates", text, "ignore", SKIP, "ask");
      otherDates = questions.require(table.at(strays.getFirst(), DATE, question));
    }
    shared = new SharedAnswers(table, List.of(DATE, TicketColumns.TIME), this::label);
    unusedDates = new UnusedDates(now, table.has(DATE));
  }

  /** Empty if it is skipped, or a question is open. That names only its first line. */
  Optional<KnownEvent> of(TableLine line) {
    return decided.computeIfAbsent(label(line), label -> find(line, label.get(0), label.get(1)));
  }

  private List<String> label(TableLine line) {
    var date = datesAbove.getOrDefault(line.number(), table.text(line, DATE));
    var when = TicketFile.joined(date, table.text(line, TicketColumns.TIME));
    var show = showsAbove.getOrDefault(line.number(), table.text(line, EVENT));
    return List.of(show, otherDates.equals("ignore") ? "" : when);
  }

  private boolean isStray(TableLine line) {
    var label = label(line);
    var dates = label.get(1).isEmpty() ? List.<KnownEvent>of() : datesOfShow(line, label.get(0));
    return !dates.isEmpty()
        && questions.given(Questions.key("event", String.join(" ", label))).isEmpty()
        && startingAt(dates, line, label.get(1)).isEmpty();
  }

  private List<KnownEvent> startingAt(List<KnownEvent> dates, TableLine line, String when) {
    var date = table.withDayFirst(line, DATE, when);
    return dates.stream().filter(event -> when.isEmpty() || startsAt(event, date)).toList();
  }

  private Optional<KnownEvent> find(TableLine line, String name, String when) {
    var dates = datesOfShow(line, name);
    if (dates.isEmpty() || (otherDates.equals(SKIP) && isStray(line))) {
      return Optional.empty();
    }
    var label = TicketFile.joined(name, when);
    var key = label.isEmpty() ? "event" : Questions.key("event", label);
    var fitting = startingAt(dates, line, when);
    boolean isClear = fitting.size() == 1 && !label.isEmpty() && questions.given(key).isEmpty();
    var question =
        label.isEmpty()
            ? Questions.of("TICKET_NO_EVENT", key, "Which event are the lines for that name none?")
            : Questions.about(label, "TICKET_EVENT", key, "Which event is %s?");
    var starts = startsOf(isClear ? fitting : dates);
    var given = questions.given(key).orElse("");
    var named = startsOf(dates.stream().filter(each -> each.getEventId().equals(given)).toList());
    if (!hasDayAndTime(table.withDayFirst(line, DATE, when))) {
      shared.check(
          question,
          line,
          cell -> starts.stream().filter(start -> UnusedDates.fits(cell, start)).toList(),
          cells -> unusedDates.doubt(cells, named.isEmpty() ? starts : named, startsOf(dates)));
    }
    if (isClear) {
      return Optional.of(fitting.getFirst());
    }
    for (var event : dates) {
      question.addChoices(Questions.choice(event.getEventId(), title(event.getLabel())));
    }
    var answer = ask(line, question);
    return dates.stream().filter(event -> event.getEventId().equals(answer)).findFirst();
  }

  private static List<ZonedDateTime> startsOf(List<KnownEvent> dates) {
    return dates.stream().map(event -> startOf(event.getLabel())).toList();
  }

  private List<KnownEvent> datesOfShow(TableLine line, String name) {
    return name.isEmpty() ? events : byName.computeIfAbsent(name, first -> findShow(line, name));
  }

  /** With the answer {@code *}, the name is that of a season, and the date alone decides. */
  private List<KnownEvent> findShow(TableLine line, String name) {
    var key = Questions.key("show", name);
    Predicate<KnownEvent> isNamed =
        event ->
            List.of(event.getEventId(), event.getLabel().getName()).contains(name)
                || WordList.plain(nameOf(event)).equals(WordList.plain(name));
    if (events.stream().anyMatch(isNamed) && questions.given(key).isEmpty()) {
      return events.stream().filter(isNamed).toList();
    }
    var shows = events.stream().map(EventMatcher::nameOf).distinct().toArray(String[]::new);
    var question = Questions.about(name, "TICKET_SHOW", key, "Which show is %s?", shows);
    if (table.has(DATE)) {
      question.addChoices(Questions.choice("*", ""));
    }
    var answer = ask(line, question);
    return events.stream().filter(event -> List.of("*", nameOf(event)).contains(answer)).toList();
  }

  /** For subscribers: the only series, unless a column names it and the line has another. */
  static Function<TableLine, Optional<KnownEvent>> ofSeries(ImportTable table, KnownEvent series) {
    var names = List.of(WordList.plain(nameOf(series)), WordList.plain(series.getEventId()));
    table.findByValues(EVENT, name -> names.contains(WordList.plain(name)));
    return line -> {
      var name = table.text(line, EVENT);
      var text = "Take the lines of other series, such as %s?";
      var question = Questions.about(name, "OTHER_SERIES", "other-series", text, TAKE, SKIP);
      int index = table.index(EVENT);
      boolean isOwn = index < 0 || names.contains(WordList.plain(name));
      return Optional.of(series).filter(any -> isOwn || table.takes(line, index, question));
    };
  }

  private String ask(TableLine line, ImportQuestion.Builder question) {
    question.addChoices(Questions.choice(SKIP, ""));
    return questions.ask(table.at(line, -1, question)).orElse("");
  }

  /** The first three numbers, in whichever order a date has them. */
  private static List<String> dayOf(String text) {
    return UnusedDates.numbersOf(text).stream().limit(3).sorted().toList();
  }

  /** False if the text has two meanings, or none. */
  private static boolean startsAt(KnownEvent event, String when) {
    var start = startOf(event.getLabel());
    try {
      return TimeReader.read(when, start.getZone()).isEqual(start);
    } catch (InvalidTextException noTime) {
      return isOnDay(start, when);
    }
  }

  /** A line with a full start names its performance, whatever its unused columns have. */
  private static boolean hasDayAndTime(String when) {
    try {
      var unused = TimeReader.read(when, ZoneOffset.UTC);
      return true;
    } catch (InvalidTextException noTime) {
      return false;
    }
  }

  private static boolean isOnDay(ZonedDateTime start, String when) {
    try {
      return TimeReader.date(when).equals(start.toLocalDate());
    } catch (InvalidTextException noDate) {
      return false;
    }
  }

  private static String nameOf(KnownEvent event) {
    return event.getLabel().getDisplayName();
  }

  /** For example {@code Hamlet, 2030-03-01 19:30}. */
  public static String title(RecordedEvent label) {
    return "%s, %tF %<tR".formatted(label.getDisplayName(), startOf(label));
  }

  private static ZonedDateTime startOf(RecordedEvent label) {
    var start = Instant.ofEpochSecond(label.getStartTime().getSeconds());
    return start.atZone(ZoneId.of(label.getTimeZone()));
  }
}
