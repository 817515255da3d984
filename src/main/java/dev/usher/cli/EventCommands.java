package dev.usher.cli;

import com.google.protobuf.util.Durations;
import com.google.type.Money;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.SeatMapRenderer;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher events}, {@code seats}, {@code event …} and {@code venue …}. */
final class EventCommands {
  private EventCommands() {}

  static CommandGroup eventGroup(CliContext cli) {
    return CommandGroup.of(
        "event", "Create and publish events.", new Create(cli), new Publish(cli));
  }

  static CommandGroup venueGroup(CliContext cli) {
    return CommandGroup.of("venue", "Import venues.", new ImportVenueCommand(cli));
  }

  @Command(
      name = "events",
      header = "List events.",
      description = {"", "Organizers also see drafts."},
      footer = {"", "Next: usher seats EVENT"})
  static final class ListEvents extends ApiCommand {
    ListEvents(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      List<Event> events =
          PageFetcher.all(
              page ->
                  client.call(
                      CatalogServiceGrpc.getListEventsMethod(),
                      ListEventsRequest.newBuilder().setPageToken(page).build()),
              ListEventsResponse::getEventsList,
              ListEventsResponse::getNextPageToken);
      return print(events, () -> text(events));
    }

    private static String text(List<Event> events) {
      if (events.isEmpty()) {
        return "No events.\n→ Create one as an organizer: usher event create --help";
      }
      var table = Table.of("EVENT", "NAME", "VENUE", "START", "FREE", "SEATS", "STATE");
      for (Event event : events) {
        table.row(
            ShortNames.id(event.getName()),
            event.getDisplayName(),
            venue(event),
            Times.text(event.getStartTime()),
            event.getFreeSeatCount(),
            event.getSeatCount(),
            ShortNames.label(event.getState()));
      }
      return table.render();
    }

    private static String venue(Event event) {
      String venue =
          event.getVenueDisplayName().isEmpty()
              ? ShortNames.id(event.getVenue())
              : event.getVenueDisplayName();
      return event.getCity().isEmpty() ? venue : venue + ", " + event.getCity();
    }
  }

  @Command(
      name = "seats",
      header = "Show the seats of an event.",
      description = {
        "",
        "Draws a map: ○ free, ◐ held, ● booked. With --list, shows names and prices instead. Reads"
            + " are linearizable, unless --stale is set.",
      },
      footer = {"", "Examples:", "  usher seats hamlet", "  usher seats hamlet --list --free"})
  static final class ShowSeats extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @Option(names = "--list", description = "Show a table instead of the map.", order = 1)
    boolean list;

    @Option(names = "--free", description = "Show only free seats.", order = 2)
    boolean freeOnly;

    @Option(
        names = "--stale",
        description = "Read one node's copy, which may be slightly outdated.",
        order = 3)
    boolean stale;

    ShowSeats(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      List<Seat> all = PageFetcher.seats(client, ShortNames.expand("events", event), stale);
      List<Seat> seats =
          freeOnly ? all.stream().filter(s -> s.getState() == Seat.State.STATE_FREE).toList() : all;
      return print(
          seats, () -> list ? table(seats) : new SeatMapRenderer(cli.terminal()).render(seats));
    }

    private static String table(List<Seat> seats) {
      var table = Table.of("SEAT", "SECTION", "ROW", "NUMBER", "CATEGORY", "PRICE", "STATE");
      for (Seat seat : seats) {
        table.row(
            ShortNames.id(seat.getName()),
            seat.getSection(),
            seat.getRow(),
            seat.getNumber(),
            seat.getCategory(),
            Amounts.text(seat.getPrice()),
            ShortNames.label(seat.getState()));
      }
      return table.render();
    }
  }

  @Command(
      name = "create",
      header = "Create an event.",
      description = {
        "",
        "The event is a draft until it is published. Every price category of the venue needs a"
            + " price."
      },
      footer = {
        "",
        "Examples:",
        "  usher event create hamlet --venue playhouse --name Hamlet --start 2027-03-01T20:00 \\",
        "      --price 45 --price Economy=30.50 --publish",
        "  usher event create lear --venue playhouse --name 'King Lear' --start 2027-03-02T20:00"
            + " \\",
        "      --price 25"
      })
  static final class Create extends ApiCommand {
    @Parameters(paramLabel = "ID", description = "Id of the event: a-z, 0-9 and -.")
    String id = "";

    @Option(
        names = "--venue",
        required = true,
        paramLabel = "VENUE",
        description = "Venue, for example playhouse.",
        order = 1)
    String venue = "";

    @Option(
        names = "--name",
        required = true,
        paramLabel = "NAME",
        description = "Display name.",
        order = 2)
    String name = "";

    @Option(
        names = "--start",
        required = true,
        paramLabel = "TIME",
        description =
            "Local time such as 2027-03-01T20:00, or with an offset, 2027-03-01T20:00+01:00.",
        order = 3)
    String start = "";

    @Option(
        names = "--price",
        required = true,
        paramLabel = "[CATEGORY=]AMOUNT",
        description = "Price of a category. Without a category: price of all others. Repeatable.",
        order = 4)
    List<String> prices = List.of();

    @Option(
        names = "--currency",
        paramLabel = "CODE",
        description = "Currency of the prices, ISO 4217 (default: ${DEFAULT-VALUE}).",
        order = 5)
    String currency = "EUR";

    @Option(
        names = "--seat-limit",
        paramLabel = "N",
        description = "Maximum number of seats per booking (default: 10).",
        order = 6)
    int seatLimit;

    @Option(
        names = "--seats-per-person",
        paramLabel = "N",
        description = "Maximum number of seats that one account can have.",
        order = 7)
    int seatsPerPerson;

    @Option(
        names = "--minutes",
        paramLabel = "N",
        description = "Length of the performance, including intervals.",
        order = 8)
    int minutes;

    @Option(
        names = "--doors",
        paramLabel = "TIME",
        description = "Time the doors open, in the same format as --start.",
        order = 9)
    Optional<String> doors = Optional.empty();

    @Option(names = "--publish", description = "Put the event on sale immediately.", order = 10)
    boolean publish;

    Create(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      String venueName = ShortNames.expand("venues", venue);
      var event =
          Event.newBuilder()
              .setDisplayName(name)
              .setVenue(venueName)
              .setSeatLimitPerBooking(seatLimit)
              .setSeatLimitPerUser(seatsPerPerson);
      Map<String, Money> parsedPrices;
      try {
        event.setStartTime(Times.parse(start));
        doors.map(Times::parse).ifPresent(event::setDoorsOpenTime);
        parsedPrices = parsePrices(prices, currency);
      } catch (IllegalArgumentException e) {
        throw CliException.usage(String.valueOf(e.getMessage()));
      }
      if (minutes != 0) {
        event.setDuration(Durations.fromMinutes(minutes));
      }
      event.addAllPrices(categoryPrices(client, venueName, parsedPrices));
      Event created =
          client.call(
              CatalogServiceGrpc.getCreateEventMethod(),
              CreateEventRequest.newBuilder()
                  .setEventId(id)
                  .setEvent(event)
                  .setRequestId(newRequestId())
                  .build());
      if (!publish) {
        return print(
            created, () -> "Created draft " + id + "\n→ Put it on sale: usher event publish " + id);
      }
      Event published = Publish.publish(client, created.getName());
      return print(published, () -> Publish.text(published));
    }

    /** Prices by category. The price without a category has the key "". */
    static Map<String, Money> parsePrices(List<String> options, String currency) {
      Map<String, Money> prices = new LinkedHashMap<>();
      for (String price : options) {
        int equals = price.lastIndexOf('=');
        String category = equals < 0 ? "" : price.substring(0, equals).strip();
        var money = Amounts.parse(price.substring(equals + 1).strip(), currency);
        if (prices.put(category, money) != null) {
          throw new IllegalArgumentException(
              "duplicate --price"
                  + (category.isEmpty() ? " without a category" : " for category " + category));
        }
      }
      return prices;
    }

    private static List<CategoryPrice> categoryPrices(
        UsherClient client, String venue, Map<String, Money> parsedPrices) {
      List<CategoryPrice> prices = new ArrayList<>();
      parsedPrices.forEach(
          (category, price) -> {
            if (!category.isEmpty()) {
              prices.add(CategoryPrice.newBuilder().setCategory(category).setPrice(price).build());
            }
          });
      Money defaultPrice = parsedPrices.get("");
      if (defaultPrice != null) {
        client
            .call(
                CatalogServiceGrpc.getGetVenueMethod(),
                GetVenueRequest.newBuilder().setName(venue).build())
            .getCategoriesList()
            .stream()
            .filter(category -> !parsedPrices.containsKey(category))
            .map(c -> CategoryPrice.newBuilder().setCategory(c).setPrice(defaultPrice).build())
            .forEach(prices::add);
      }
      return prices;
    }
  }

  @Command(name = "publish", header = "Put a draft event on sale.")
  static final class Publish extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    Publish(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      Event published = publish(client, ShortNames.expand("events", event));
      return print(published, () -> text(published));
    }

    static Event publish(UsherClient client, String name) {
      return client.call(
          CatalogServiceGrpc.getPublishEventMethod(),
          PublishEventRequest.newBuilder().setName(name).setRequestId(newRequestId()).build());
    }

    static String text(Event published) {
      String id = ShortNames.id(published.getName());
      return "%s is on sale with %d seats%n→ Show them: usher seats %s"
          .formatted(id, published.getSeatCount(), id);
    }
  }
}
