package dev.usher.cli.event;

import com.google.protobuf.Timestamp;
import dev.usher.cli.term.Times;
import dev.usher.text.Names;
import dev.usher.text.TimeReader;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that give the start of a new event, or the starts of a run. */
final class RunDates {
  static final int MAX_EVENTS = 400;

  @Option(
      names = "--start",
      paramLabel = "TIME",
      required = true,
      description =
          "Start in the venue's time, such as 2041-03-01T20:00, or with an offset. Repeat the"
              + " option for a run.",
      order = 3)
  List<String> starts = List.of();

  @Option(
      names = "--until",
      paramLabel = "DATE",
      description = "Repeat each --start weekly up to this day, such as 2041-04-30.",
      order = 4)
  Optional<String> until = Optional.empty();

  @Option(
      names = "--on",
      paramLabel = "DAY",
      split = ",",
      description = "With --until: repeat on these weekdays, such as fri,sat or tue-sun, or daily.",
      order = 5)
  List<String> days = List.of();

  boolean isRun() {
    return starts.size() > 1 || until.isPresent();
  }

  /** The first that was typed. The other times of the command belong to it. */
  Timestamp first(ZoneId zone) {
    return Times.parse(starts.getFirst(), zone);
  }

  /**
   * Earliest first. A repetition keeps its local time when the clocks change.
   *
   * @throws IllegalArgumentException if an option is invalid
   */
  List<ZonedDateTime> expand(ZoneId zone) {
    if (until.isEmpty() && !days.isEmpty()) {
      throw new IllegalArgumentException("--on needs --until");
    }
    var all = new ArrayList<ZonedDateTime>();
    for (var text : starts) {
      var start = TimeReader.read(text, zone);
      if (until.isEmpty()) {
        all.add(start);
      } else {
        repeat(start, all);
      }
    }
    var distinct = all.stream().distinct().sorted().toList();
    if (distinct.isEmpty() || distinct.size() > MAX_EVENTS) {
      throw new IllegalArgumentException(
          distinct.isEmpty()
              ? "no day from --start to --until matches --on"
              : "a run has at most " + MAX_EVENTS + " performances");
    }
    return distinct;
  }

  private void repeat(ZonedDateTime start, List<ZonedDateTime> all) {
    var weekdays = days.isEmpty() ? Set.of(start.getDayOfWeek()) : weekdays();
    var zone = start.getZone();
    start
        .toLocalDate()
        .datesUntil(lastDay(start.toLocalDate()).plusDays(1))
        .filter(day -> weekdays.contains(day.getDayOfWeek()))
        .limit(MAX_EVENTS + 1)
        .forEach(day -> all.add(TimeReader.inZone(day.atTime(start.toLocalTime()), zone)));
  }

  private LocalDate lastDay(LocalDate first) {
    var last = TimeReader.date(until.orElseThrow());
    if (last.isBefore(first)) {
      throw new IllegalArgumentException("--until is before --start");
    }
    return last;
  }

  private Set<DayOfWeek> weekdays() {
    var weekdays = EnumSet.noneOf(DayOfWeek.class);
    for (var text : days) {
      if (Set.of("daily", "taglich").contains(Names.looseKey(text))) {
        weekdays.addAll(EnumSet.allOf(DayOfWeek.class));
        continue;
      }
      var ends = text.split("\\p{Pd}", 2);
      var last = TimeReader.weekday(ends[ends.length - 1]);
      for (var day = TimeReader.weekday(ends[0]); day != last; day = day.plus(1)) {
        weekdays.add(day);
      }
      weekdays.add(last);
    }
    return weekdays;
  }
}
