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
import java.util.function.Function;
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

  /** Goes on after a refusal, and stops at any other error. Returns the results of the others. */
  <T> List<T> each(String done, List<Event> events, Function<Event, T> action) {
    var results = new ArrayList<T>();
    for (int i = 0; i < events.size(); i++) {
      var name = events.get(i).getName();
      var step = "%s (%d of %d)".formatted(ShortNames.id(name), i + 1, events.size());
      display.begin(step);
      try {
        results.add(action.apply(events.get(i)));
        display.done(done + " " + step);
      } catch (CallFailedException e) {
        if (!OF_ONE_EVENT.contains(e.code())) {
          display.clear();
          throw e;
        }
        refuse(name, String.valueOf(e.getMessage()));
      }
    }
    return results;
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
