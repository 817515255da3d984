package dev.usher.cli.event;

import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.ProgressDisplay;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Does something for each event of a run, shows how far it is, and keeps the refusals. */
final class RunProgress {
  private static final Set<Status.Code> OF_ONE_EVENT =
      Set.of(
          Status.Code.FAILED_PRECONDITION,
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ABORTED,
          Status.Code.NOT_FOUND);

  private static final List<String> USUALLY_ALIKE =
      List.of(
          "display_name",
          "description",
          "duration",
          "minimum_age",
          "sale_start_time",
          "prices",
          "ticket_kinds",
          "fee",
          "vat_percent",
          "fee_vat_percent",
          "keep_fee_on_return",
          "seat_limit_per_booking",
          "seat_limit_per_user");

  private final ProgressDisplay display;
  private int refused;

  RunProgress(CliContext cli) {
    display = new ProgressDisplay(cli.terminal(), cli.terminal().err());
  }

  /** The value of {@code later_events} or {@code later_start_times}: the dates from an index on. */
  static <T> List<T> later(List<T> dates, int from) {
    return dates.subList(from, Math.min(dates.size(), from + RunDates.MAX_EVENTS));
  }

  /**
   * Goes on after the refusal of one date, and returns the results of the others. Any other error
   * stops it, and then says how far it has come.
   *
   * @param action gets an event and its request's {@code later_events}. These are empty after the
   *     first success, by which the node has found room for all.
   */
  <T> List<T> each(String done, List<Event> events, BiFunction<Event, List<String>, T> action) {
    var names = events.stream().map(Event::getName).toList();
    var results = new ArrayList<T>();
    for (int i = 0; i < events.size(); i++) {
      var name = events.get(i).getName();
      var step = "%s (%d of %d)".formatted(ShortNames.id(name), i + 1, events.size());
      display.begin(step);
      try {
        results.add(
            action.apply(events.get(i), results.isEmpty() ? later(names, i + 1) : List.of()));
        display.done(done + " " + step);
      } catch (CallFailedException e) {
        if (isForAll(e) || !OF_ONE_EVENT.contains(e.code())) {
          throw brokenOff(e, results.size(), events.size(), ShortNames.id(name));
        }
        refuse(name, String.valueOf(e.getMessage()));
      }
    }
    return results;
  }

  private static boolean isForAll(CallFailedException e) {
    return e.metadata().containsKey("allEvents");
  }

  /**
   * Adds what is done to the error that has stopped the act.
   *
   * @param stoppedAt names the first date that is not known to be done
   */
  CallFailedException brokenOff(CallFailedException e, int done, int count, String stoppedAt) {
    display.clear();
    return done == 0 && (isForAll(e) || OF_ONE_EVENT.contains(e.code()))
        ? e
        : e.withProgress(
            "Done for %s of %s performances, and stopped at %s. Repeating the command does the rest."
                .formatted(done, count, stoppedAt));
  }

  void begin(String step) {
    display.begin(step);
  }

  void done(String text) {
    display.done(text);
  }

  void refuse(String event, String message) {
    refused++;
    display.failed(ShortNames.id(event) + ": " + Table.oneLine(message));
  }

  int exitCode() {
    return refused == 0 ? ExitCode.OK : ExitCode.REFUSED;
  }

  /** The events, the details of the first, and where the others differ from it. */
  static String summary(List<Event> events) {
    if (events.isEmpty()) {
      return "Nothing was changed.";
    }
    var first = EventText.byStart(events).getFirst();
    var differences =
        events.stream().map(event -> differences(first, event)).collect(Collectors.joining());
    return "%s%n%s:%n%s%s"
        .formatted(
            EventText.table(events),
            ShortNames.id(first.getName()),
            EventText.details(first),
            differences);
  }

  private static String differences(Event first, Event other) {
    var names =
        USUALLY_ALIKE.stream()
            .map(Event.getDescriptor()::findFieldByName)
            .filter(field -> !first.getField(field).equals(other.getField(field)))
            .map(field -> field.getName().replace('_', ' '))
            .toList();
    return names.isEmpty()
        ? ""
        : "%s differs in: %s%n".formatted(ShortNames.id(other.getName()), String.join(", ", names));
  }
}
