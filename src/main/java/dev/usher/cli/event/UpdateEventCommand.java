package dev.usher.cli.event;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.command.CliException;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Times;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code usher event update}. */
@Command(
    name = "update",
    header = "Change an event, or move it.",
    description = {
      "",
      "Changes only what you name. Holds and bookings keep their prices. With --start, tickets stay"
          + " valid, and doors, the end of the sale and the end of returns move along."
    },
    footer = {
      "",
      "Examples:",
      "  usher event update hamlet --name 'Hamlet, Prince of Denmark' --price Economy=30",
      "  usher event update hamlet --start 2041-03-08T20:00",
      "  usher event update lear --run --picture lear.jpg"
    })
final class UpdateEventCommand extends EventChangeCommand {
  @Option(names = "--name", paramLabel = "NAME", description = "Display name.", order = 1)
  Optional<String> name = Optional.empty();

  @Option(
      names = "--start",
      paramLabel = "TIME",
      description = "New start in the venue's time, such as 2041-03-01T20:00, or with an offset.",
      order = 2)
  Optional<String> start = Optional.empty();

  @Option(
      names = "--move-return-end",
      paramLabel = "TIME",
      description =
          "After a move: until when buyers can return tickets with their fees (default: 14 days).",
      order = 3)
  Optional<String> moveReturnEnd = Optional.empty();

  @Option(names = "--dry-run", description = "Show the result and change nothing.", order = 40)
  boolean dryRun;

  @Mixin final PriceOptions prices = new PriceOptions();
  @Mixin final EventOptions options = new EventOptions();

  private Optional<ByteString> picture = Optional.empty();

  @Override
  String done() {
    return dryRun ? "Would update" : "Updated";
  }

  @Override
  void prepare() {
    picture = options.readPicture();
    var paths = EventOptions.parsed(() -> apply(Event.newBuilder(), ZoneOffset.UTC));
    if (paths.isEmpty() && prices.isEmpty() && picture.isEmpty()) {
      throw CliException.usage("nothing to change; see usher event update --help");
    }
    if (isRun && (start.isPresent() || options.hasTimeOfOnePerformance())) {
      throw CliException.usage(
          "--start, --doors, --sale-end and --refund-end are for one performance; omit --run");
    }
  }

  private List<String> apply(Event.Builder event, ZoneId zone) {
    var paths = new ArrayList<String>();
    if (name.isPresent()) {
      event.setDisplayName(name.get());
      paths.add("display_name");
    }
    if (start.isPresent()) {
      event.setStartTime(Times.parse(start.get(), zone));
      paths.add("start_time");
    }
    paths.addAll(options.apply(event, zone));
    if (moveReturnEnd.isPresent()) {
      event.setMoveReturnEndTime(EventOptions.time(moveReturnEnd.get(), zone));
      paths.add("move_return_end_time");
    }
    return paths;
  }

  private List<String> applyPrices(Event.Builder event) {
    var categories = event.getPricesList().stream().map(CategoryPrice::getCategory).toList();
    return prices.apply(event, categories, event.getPrices(0).getPrice().getCurrencyCode());
  }

  @Override
  void check(List<Event> run) {
    prices.noteKindsOf(run);
    for (var before : run) {
      try {
        applyPrices(before.toBuilder());
      } catch (IllegalArgumentException e) {
        throw CliException.usage(ShortNames.id(before.getName()) + ": " + e.getMessage());
      }
    }
  }

  @Override
  void warn(CatalogCalls catalog, List<Event> changed) {
    if (start.isPresent() || options.minutes.isPresent()) {
      HallOverlaps.warn(cli, catalog, changed);
    }
  }

  /** The etag keeps the prices that were read from overwriting somebody else's change. */
  @Override
  Event change(CatalogCalls catalog, Event before) {
    var event = before.toBuilder();
    if (before.getPricesCount() == 0) {
      // Not visible to the caller: the node says why.
      return change(catalog, catalog.update(event, List.of("paused"), true));
    }
    var zone =
        options.zone(before.getTimeZone(), () -> catalog.venue(before.getVenue()).getTimeZone());

    var paths = EventOptions.parsed(() -> apply(event, zone));
    paths.addAll(EventOptions.parsed(() -> applyPrices(event)));
    var after = before;
    if (!paths.isEmpty() && (dryRun || picture.isPresent())) {
      after = catalog.update(event, paths, true);
    }
    if (dryRun) {
      return after;
    }
    if (picture.isPresent()) {
      after = catalog.setPicture(before, picture.get());
      event.setEtag(after.getEtag());
    }
    return paths.isEmpty() ? after : catalog.update(event, paths, false);
  }

  @Override
  String text(Event after) {
    return super.text(after)
        + (start.isPresent() && after.hasMovedFromTime()
            ? "Tickets stay valid. Tell their holders of the new time."
            : "");
  }
}
