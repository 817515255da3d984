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

/** Does something for each event of a run, shows how far it is, and keeps the refusals. */
final class RunProgress {
  private static final Set<Status.Code> OF_ONE_EVENT =
      Set.of(
          Status.Code.FAILED_PRECONDITION,
          Status.Code.INVALID_ARGUMENT,
          Status.Code.ABORTED,
          Status.Code.NOT_FOUND);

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

  /** The events, and the details of the first. */
  static String summary(List<Event> events) {
    if (events.isEmpty()) {
      return "Nothing was changed.";
    }
    var first = EventText.byStart(events).getFirst();
    return "%s%n%s:%n%s"
        .formatted(
            EventText.table(events), ShortNames.id(first.getName()), EventText.details(first));
  }
}
