package dev.usher.cli.event;

import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.term.ShortNames;
import io.grpc.Status;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that changes one event, or each event of a run. */
abstract class EventChangeCommand extends ApiCommand {
  @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
  String event = "";

  @Option(
      names = "--run",
      description = "Treat EVENT as a run, and change all its performances.",
      order = 50)
  boolean isRun;

  /** Returns the event as it is afterwards. */
  abstract Event change(CatalogCalls catalog, Event before);

  /** For example "Updated". */
  abstract String done();

  /** Checks the options before the first call. */
  void prepare() {}

  /** Checks the options against each event of a run, before the first one changes. */
  void check(List<Event> run) {}

  /** Gets the events as they are afterwards. */
  void warn(CatalogCalls catalog, List<Event> changed) {}

  String text(Event after) {
    return "%s %s%n%s".formatted(done(), ShortNames.id(after.getName()), EventText.details(after));
  }

  String text(List<Event> run) {
    return RunProgress.summary(run);
  }

  @Override
  protected boolean actsOnRun() {
    return isRun;
  }

  @Override
  protected final int run(UsherClient client) {
    prepare();
    var catalog = new CatalogCalls(client);
    if (!isRun) {
      var after = change(catalog, read(catalog));
      warn(catalog, List.of(after));
      return print(after, () -> text(after));
    }
    var events = catalog.run(event).stream().sorted(Comparator.comparing(Event::getName)).toList();
    check(events);
    var progress = new RunProgress(cli);
    var changed =
        progress.each(done(), events, (before, later) -> change(catalog.followedBy(later), before));
    warn(catalog, changed);
    print(changed, () -> text(changed));
    return progress.exitCode();
  }

  private Event read(CatalogCalls catalog) {
    var name = NameResolver.event(catalog.client(), event);
    try {
      return catalog.event(name);
    } catch (CallFailedException e) {
      if (e.code() != Status.Code.NOT_FOUND) {
        throw e;
      }
      if (!catalog.events(event).isEmpty()) {
        throw CliException.usage(event + " is a run; add --run to change all its performances");
      }
      // Drafts are hidden from other roles, so the call that changes it has the better error.
      return Event.newBuilder().setName(name).build();
    }
  }
}
