package dev.usher.cli.event;

import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateRunRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher event create}. */
@Command(
    name = "create",
    header = "Create an event, or a run of performances.",
    description = {
      "",
      "The event is a draft until it is published. Every price category of the venue needs a"
          + " price. With several dates, each becomes an event such as hamlet-20410301-2000;"
          + " --doors, --sale-end and --refund-end are those of the first --start. Repeating the"
          + " command creates what is missing."
    },
    footer = {
      "",
      "Examples:",
      "  usher event create hamlet --venue playhouse --name Hamlet --start 2041-03-01T20:00 \\",
      "      --price 45 --price Economy=30.50 --publish",
      "  usher event create lear --venue playhouse --name 'King Lear' --price 25 \\",
      "      --start 2041-03-01T20:00 --until 2041-04-30 --on fri,sat"
    })
final class CreateEventCommand extends ApiCommand {

  @Parameters(paramLabel = "ID", description = "Id of the event or run: a-z, 0-9 and -.")
  String id = "";

  @Option(
      names = "--venue",
      paramLabel = "VENUE",
      required = true,
      description = "Venue, for example playhouse.",
      order = 1)
  String venue = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      required = true,
      description = "Display name.",
      order = 2)
  String name = "";

  @Option(
      names = "--currency",
      paramLabel = "CODE",
      description = "Currency of the prices, ISO 4217 (default: the one they name, or EUR).",
      order = 19)
  Optional<String> currency = Optional.empty();

  @Option(names = "--publish", description = "Put the event on sale immediately.", order = 40)
  boolean publish;

  @Mixin final RunDates dates = new RunDates();
  @Mixin final PriceOptions prices = new PriceOptions();
  @Mixin final EventOptions options = new EventOptions();

  @Override
  protected boolean actsOnRun() {
    return dates.isRun();
  }

  @Override
  protected int run(UsherClient client) {
    if (prices.prices.isEmpty()) {
      throw CliException.usage("--price is required, for example --price 45");
    }
    // Finds most mistakes before the first call.
    EventOptions.parsed(() -> event(Venue.getDefaultInstance(), ZoneOffset.UTC));
    var picture = options.readPicture();
    var catalog = new CatalogCalls(client);
    var at = catalog.venue(venue);
    var zone = options.zone(at.getTimeZone(), at::getTimeZone);
    var event = EventOptions.parsed(() -> event(at, zone));
    var starts = EventOptions.parsed(() -> dates.expand(zone));
    BiFunction<Event, List<String>, Event> finish =
        (draft, later) -> {
          var shown =
              picture
                  .map(content -> catalog.followedBy(later).setPicture(draft, content))
                  .orElse(draft);
          return publish ? catalog.publish(draft.getName()) : shown;
        };
    if (dates.isRun()) {
      var progress = new RunProgress(cli);
      var drafts =
          new CatalogCalls(forLongCall(client))
              .createRun(
                  CreateRunRequest.newBuilder().setRunId(id).setEvent(event), starts, progress);
      HallOverlaps.warn(cli, catalog, drafts);
      var events =
          publish || picture.isPresent()
              ? progress.each(publish ? "Published" : "Set the picture of", drafts, finish)
              : drafts;
      var next = publish ? "" : "→ Put them on sale: usher event publish " + id + " --run";
      print(events, () -> RunProgress.summary(events) + (events.isEmpty() ? "" : next));
      return progress.exitCode();
    }
    var request =
        CreateEventRequest.newBuilder().setEventId(id).setEvent(event).setRequestId(newRequestId());
    var created =
        finish.apply(
            client.call(CatalogServiceGrpc.getCreateEventMethod(), request.build()), List.of());
    HallOverlaps.warn(cli, catalog, List.of(created));
    return print(
        created,
        () ->
            created.getState() == Event.State.STATE_DRAFT
                ? "Created draft %s%n%s→ Put it on sale: usher event publish %s"
                    .formatted(id, EventText.details(created), id)
                : EventText.withSale(created));
  }

  private Event event(Venue at, ZoneId zone) {
    var event =
        Event.newBuilder()
            .setDisplayName(name)
            .setVenue(at.getName())
            .setStartTime(dates.first(zone));
    options.apply(event, zone);
    prices.apply(event, at.getCategoriesList(), currency.or(prices::currency).orElse("EUR"));
    return event.build();
  }
}
