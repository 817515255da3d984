package dev.usher.tools.demo;

import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import java.time.Instant;
import picocli.CommandLine.Command;

@Command(
    name = "demo-programme",
    header = "Fill a new cluster with an invented theatre and its season.",
    description = {
      "",
      "Sets the house's name, logo and texts, and puts eight productions on sale in two venues,"
          + " over the next four months. Needs the role organizer. Refuses a cluster whose house"
          + " has another name. Repeating it adds only what is missing."
    },
    footer = {"", "Example:", "  usher demo-programme"})
public final class DemoProgrammeCommand extends ApiCommand {
  @Override
  protected int run(UsherClient client) {
    var programme = new DemoProgramme(client, Instant.now());
    var events = programme.fill();
    return print(
        events,
        () ->
            "%s has %d productions with %d dates.\n→ See them on any node's page, or with: usher events"
                .formatted(
                    programme.houseName(),
                    events.stream().map(Event::getRun).distinct().count(),
                    events.size()));
  }
}
