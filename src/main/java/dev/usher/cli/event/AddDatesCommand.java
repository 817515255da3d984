package dev.usher.cli.event;

import dev.usher.api.catalog.v1.CreateRunRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Times;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher event add-dates}. */
@Command(
    name = "add-dates",
    header = "Add performances to a run.",
    description = {
      "",
      "Each new performance is a draft with the texts, prices, picture, blocks and promo codes of"
          + " an existing one. Repeating the command adds what is missing."
    },
    footer = {"", "Example:", "  usher event add-dates lear --start 2041-05-03T20:00"})
final class AddDatesCommand extends ApiCommand {
  @Parameters(paramLabel = "RUN", description = "Run, for example lear.")
  String run = "";

  @Option(
      names = "--like",
      paramLabel = "EVENT",
      description = "The performance to copy (default: the last that is not cancelled).",
      order = 10)
  Optional<String> like = Optional.empty();

  @Mixin final RunDates dates = new RunDates();

  @Override
  protected boolean actsOnRun() {
    return true;
  }

  @Override
  protected int run(UsherClient client) {
    var catalog = new CatalogCalls(client);
    var events = catalog.run(run);
    var last = events.getLast();
    var starts = EventOptions.parsed(() -> dates.expand(EventClock.zone(last.getTimeZone())));
    var template = like.map(catalog::event).or(() -> lastOther(events, starts)).orElse(last);
    var request = CreateRunRequest.newBuilder().setRunId(last.getRun()).setLike(template.getName());
    var progress = new RunProgress(cli);
    var drafts = new CatalogCalls(forLongCall(client)).createRun(request, starts, progress);
    HallOverlaps.warn(cli, catalog, drafts);
    var next =
        "Copied from %s.%n→ Put them on sale: usher event publish %s --run"
            .formatted(ShortNames.id(template.getName()), last.getRun());
    print(drafts, () -> RunProgress.summary(drafts) + (drafts.isEmpty() ? "" : next));
    return progress.exitCode();
  }

  /** A date that an earlier try of this command has added may be incomplete. */
  private static Optional<Event> lastOther(List<Event> events, List<ZonedDateTime> starts) {
    var added = starts.stream().map(start -> Times.timestamp(start.toInstant())).toList();
    return events.reversed().stream()
        .filter(event -> !event.hasCancellation() && !added.contains(event.getStartTime()))
        .findFirst();
  }
}
