package dev.usher.cli.event;

import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.term.ShortNames;
import dev.usher.text.Names;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher events} and {@code event show}. */
final class EventReadCommands {
  private EventReadCommands() {}

  @Command(
      name = "events",
      header = "List events, earliest first.",
      description = {"", "Organizers also see drafts. JSON output is ordered by id."},
      footer = {"", "Next: usher seats EVENT"})
  static final class ListEvents extends ApiCommand {
    @Option(
        names = "--run",
        paramLabel = "RUN",
        description = "Only the performances of this run.",
        order = 1)
    String run = "";

    @Override
    protected int run(UsherClient client) {
      var events = new CatalogCalls(client).events(Names.key(run));
      return print(
          events,
          () ->
              events.isEmpty()
                  ? "No events.\n→ Create one as an organizer: usher event create --help"
                  : EventText.table(events));
    }
  }

  @Command(name = "show", header = "Show an event with its times, prices and blocked seats.")
  static final class Show extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @Override
    protected int run(UsherClient client) {
      var found = new CatalogCalls(client).event(event);
      return print(
          found,
          () ->
              ShortNames.id(found.getName())
                  + "\n"
                  + EventText.details(found)
                  + BlockCommands.table(client, found));
    }
  }
}
