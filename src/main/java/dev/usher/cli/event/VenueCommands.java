package dev.usher.cli.event;

import com.google.protobuf.FieldMask;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.DeleteVenueRequest;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.api.catalog.v1.UpdateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher venues}, {@code venue update} and {@code venue delete}. */
final class VenueCommands {
  private VenueCommands() {}

  @Command(name = "venues", header = "List venues.")
  static final class ListVenues extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      List<Venue> venues =
          PageFetcher.all(
              page ->
                  client.call(
                      CatalogServiceGrpc.getListVenuesMethod(),
                      ListVenuesRequest.newBuilder().setPageToken(page).build()),
              ListVenuesResponse::getVenuesList,
              ListVenuesResponse::getNextPageToken);
      return print(venues, () -> text(venues));
    }

    private static String text(List<Venue> venues) {
      if (venues.isEmpty()) {
        return "No venues.\n→ Import one as an organizer: usher venue import --help";
      }
      var table = Table.of("VENUE", "NAME", "CITY", "TIME ZONE", "SEATS", "CATEGORIES");
      for (var venue : venues) {
        table.row(
            ShortNames.id(venue.getName()),
            venue.getDisplayName(),
            venue.getCity(),
            venue.getTimeZone(),
            venue.getSeatCount(),
            String.join(", ", venue.getCategoriesList()));
      }
      return table.render();
    }
  }

  @Command(
      name = "update",
      header = "Change the texts, the time zone or the best seat of a venue.",
      description = {
        "",
        "The venue's events show the change too. To change seats: usher venue correct."
      },
      footer = {"", "Example:", "  usher venue update playhouse --zone Europe/Amsterdam"})
  static final class Update extends ApiCommand {
    @Parameters(paramLabel = "VENUE", description = "Venue, for example playhouse.")
    String venue = "";

    @Option(names = "--name", paramLabel = "NAME", description = "Display name.", order = 1)
    Optional<String> name = Optional.empty();

    @Option(names = "--city", paramLabel = "CITY", description = "City of the venue.", order = 2)
    Optional<String> city = Optional.empty();

    @Option(
        names = "--address",
        paramLabel = "TEXT",
        description = "Street and number, for visitors and search engines.",
        order = 3)
    Optional<String> address = Optional.empty();

    @Option(
        names = "--accessibility",
        paramLabel = "TEXT",
        description = "Information on wheelchair access.",
        order = 4)
    Optional<String> accessibility = Optional.empty();

    @Option(names = "--parking", paramLabel = "TEXT", description = "Where to park.", order = 5)
    Optional<String> parking = Optional.empty();

    @Option(
        names = "--zone",
        paramLabel = "ZONE",
        description = "Time zone, such as Europe/Berlin.",
        order = 6)
    Optional<String> zone = Optional.empty();

    @Option(
        names = "--best-seat",
        paramLabel = "SEAT",
        description =
            "Centre of the best seats, such as 'Stalls F 10', or none for those nearest to the"
                + " stage.",
        order = 7)
    Optional<String> bestSeat = Optional.empty();

    @Override
    protected int run(UsherClient client) {
      var changed = Venue.newBuilder().setName(NameResolver.venue(client, venue));
      var fields = new LinkedHashMap<String, Optional<?>>();
      fields.put("display_name", name.map(changed::setDisplayName));
      fields.put("city", city.map(changed::setCity));
      fields.put("address", address.map(changed::setAddress));
      fields.put("accessibility", accessibility.map(changed::setAccessibility));
      fields.put("parking", parking.map(changed::setParking));
      fields.put("time_zone", zone.map(changed::setTimeZone));
      fields.put(
          "best_seat_id",
          bestSeat.map(typed -> changed.setBestSeatId(seatId(client, changed.getName(), typed))));
      fields.values().removeIf(Optional::isEmpty);
      if (fields.isEmpty()) {
        throw CliException.usage("nothing to change; see usher venue update --help");
      }
      var updated =
          client.call(
              CatalogServiceGrpc.getUpdateVenueMethod(),
              UpdateVenueRequest.newBuilder()
                  .setVenue(changed)
                  .setUpdateMask(FieldMask.newBuilder().addAllPaths(fields.keySet()))
                  .setRequestId(newRequestId())
                  .build());
      return print(updated, () -> text(updated));
    }

    private static String seatId(UsherClient client, String venue, String typed) {
      if (typed.isBlank() || typed.strip().equalsIgnoreCase("none")) {
        return "";
      }
      var seats = SeatLookup.ofVenue(client, venue).seats(List.of(typed.split(",", -1)));
      if (seats.size() != 1) {
        throw CliException.usage("--best-seat takes one seat, such as 'Stalls F 10'");
      }
      return ShortNames.id(seats.getFirst());
    }

    private String text(Venue updated) {
      return Table.of("Updated", ShortNames.id(updated.getName()))
              .row("Name", updated.getDisplayName())
              .row("City", updated.getCity())
              .row("Address", updated.getAddress())
              .row("Accessibility", updated.getAccessibility())
              .row("Parking", updated.getParking())
              .row("Time zone", updated.getTimeZone())
              .row("Best seat", updated.getBestSeatId())
              .render()
          + (zone.isPresent()
              ? "Its events start at the same instants, shown in this zone.\n"
                  + "→ Check their times: usher events"
              : "");
    }
  }

  @Command(name = "delete", header = "Delete a venue that has no events.")
  static final class Delete extends ApiCommand {
    @Parameters(paramLabel = "VENUE", description = "Venue, for example playhouse.")
    String venue = "";

    @Override
    protected int run(UsherClient client) {
      var name = NameResolver.venue(client, venue);
      var response =
          client.call(
              CatalogServiceGrpc.getDeleteVenueMethod(),
              DeleteVenueRequest.newBuilder().setName(name).setRequestId(newRequestId()).build());
      return print(response, () -> "Deleted venue " + ShortNames.id(name));
    }
  }
}
