package dev.usher.upload.tickets;

import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TimeReader;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the event of a line: first the show by its name, then the date among those of the show. */
final class EventMatcher {
  private final ImportTable table;
  private final Questions questions;
  private final List<KnownEvent> events;
  private final Map<List<String>, Optional<KnownEvent>> decided = new HashMap<>();

  EventMatcher(ImportTable table, Questions questions, List<KnownEvent> events) {
    this.table = table;
    this.questions = questions;
    this.events = events;
  }

  /** Empty if it is skipped, or a question is open. That names only its first line. */
  Optional<KnownEvent> of(TableLine line) {
    var name = table.text(line, TicketColumns.EVENT);
    var when =
        TicketFile.joined(
            table.text(line, TicketColumns.DATE), table.text(line, TicketColumns.TIME));
    return decided.computeIfAbsent(List.of(name, when), first -> find(line, name, when));
  }

  private Optional<KnownEvent> find(TableLine line, String name, String when) {
    var dates = name.isEmpty() ? events : datesOfShow(line, name);
    if (dates.isEmpty()) {
      return Optional.empty();
    }
    var label = TicketFile.joined(name, when);
    var key = label.isEmpty() ? "event" : Questions.key("event", label);
    var date = table.withDayFirst(line, TicketColumns.DATE, when);
    var fitting = dates.stream().filter(event -> when.isEmpty() || startsAt(event, date)).toList();
    if (fitting.size() == 1 && !label.isEmpty() && questions.given(key).isEmpty()) {
      return Optional.of(fitting.getFirst());
    }
    var text =
        label.isEmpty()
            ? "Which event are the lines for that name none?"
            : "Which event is " + Characters.quote(label) + "?";
    var question =
        Questions.of(label.isEmpty() ? "TICKET_NO_EVENT" : "TICKET_EVENT", key, text)
            .setSubject(label);
    for (var event : dates) {
      var start = startOf(event).toLocalDateTime().toString().replace('T', ' ');
      question.addChoices(Questions.choice(event.getEventId(), start + " " + nameOf(event)));
    }
    var answer = ask(line, question);
    return dates.stream().filter(event -> event.getEventId().equals(answer)).findFirst();
  }

  private List<KnownEvent> datesOfShow(TableLine line, String name) {
    var key = Questions.key("show", name);
    var plain = WordList.plain(name);
    var found =
        events.stream()
            .filter(
                event ->
                    List.of(event.getEventId(), event.getLabel().getName()).contains(name)
                        || WordList.plain(nameOf(event)).equals(plain))
            .toList();
    if (!found.isEmpty() && questions.given(key).isEmpty()) {
      return found;
    }
    var shows = events.stream().map(EventMatcher::nameOf).distinct().toArray(String[]::new);
    var answer =
        ask(
            line,
            Questions.of("TICKET_SHOW", key, "Which show is " + Characters.quote(name) + "?", shows)
                .setSubject(name));
    return events.stream().filter(event -> nameOf(event).equals(answer)).toList();
  }

  private String ask(TableLine line, ImportQuestion.Builder question) {
    question.addChoices(Questions.choice(Questions.SKIP, ""));
    return questions.ask(table.at(line, -1, question)).orElse("");
  }

  /** False if the text has two meanings, or none. */
  private static boolean startsAt(KnownEvent event, String when) {
    var start = startOf(event);
    try {
      return TimeReader.read(when, start.getZone()).isEqual(start);
    } catch (InvalidTextException noTime) {
      return isOnDay(start, when);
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

  private static ZonedDateTime startOf(KnownEvent event) {
    var label = event.getLabel();
    return Instant.ofEpochSecond(label.getStartTime().getSeconds())
        .atZone(ZoneId.of(label.getTimeZone()));
  }
}
