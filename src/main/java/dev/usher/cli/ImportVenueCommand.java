package dev.usher.cli;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.term.ShortNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher venue import}. */
@Command(
    name = "import",
    header = "Create a venue from a seating plan in pretix format (JSON).",
    description = {
      "",
      "Every seat gets a unique, stable name, and repairs to the plan are reported. A plan that"
          + " cannot be repaired is rejected, with the position of every error in the file.",
    },
    footer = {
      "",
      "Requires the role organizer. The operator of a local cluster has it.",
      "",
      "Example:",
      "  usher venue import conf/venues/playhouse.json --city Delft"
    })
final class ImportVenueCommand extends ApiCommand {
  private static final long MAX_PLAN_BYTES = 4L * 1024 * 1024;

  @Parameters(paramLabel = "FILE", description = "Seating plan, at most 4 MiB.")
  Path file = Path.of("");

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Id of the venue: a-z, 0-9 and - (default: derived from the file name).",
      order = 1)
  Optional<String> id = Optional.empty();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Display name (default: the name in the plan).",
      order = 2)
  Optional<String> name = Optional.empty();

  @Option(names = "--city", paramLabel = "CITY", description = "City of the venue.", order = 3)
  Optional<String> city = Optional.empty();

  @Option(
      names = "--address",
      paramLabel = "TEXT",
      description = "Street and number, for visitors.",
      order = 4)
  Optional<String> address = Optional.empty();

  @Option(
      names = "--accessibility",
      paramLabel = "TEXT",
      description = "Information on wheelchair access.",
      order = 5)
  Optional<String> accessibility = Optional.empty();

  @Option(names = "--parking", paramLabel = "TEXT", description = "Where to park.", order = 6)
  Optional<String> parking = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone of the venue, such as Europe/Berlin (default: the cluster's).",
      order = 7)
  Optional<String> zone = Optional.empty();

  ImportVenueCommand(CliContext cli) {
    super(cli);
  }

  @Override
  protected int run(UsherClient client) {
    var venue = Venue.newBuilder();
    name.ifPresent(venue::setDisplayName);
    city.ifPresent(venue::setCity);
    address.ifPresent(venue::setAddress);
    accessibility.ifPresent(venue::setAccessibility);
    parking.ifPresent(venue::setParking);
    zone.ifPresent(venue::setTimeZone);
    Venue created =
        client.call(
            CatalogServiceGrpc.getCreateVenueMethod(),
            CreateVenueRequest.newBuilder()
                .setVenueId(id.orElseGet(() -> idOf(file)))
                .setVenue(venue)
                .setSeatingPlan(ByteString.copyFrom(read(file)))
                .setRequestId(newRequestId())
                .build());
    return print(created, () -> text(created));
  }

  private static byte[] read(Path file) {
    try {
      if (Files.size(file) > MAX_PLAN_BYTES) {
        throw CliException.usage(file + " is larger than 4 MiB");
      }
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw CliException.usage("cannot read the seating plan " + file);
    }
  }

  /** For example {@code the-playhouse} for {@code The Playhouse.json}. */
  static String idOf(Path file) {
    String id =
        String.valueOf(file.getFileName())
            .replaceFirst("\\.[^.]*$", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^[^a-z]+|-+$", "");
    if (id.isEmpty()) {
      throw CliException.usage("cannot derive an id from the file name; set one with --id");
    }
    return id;
  }

  private static String text(Venue venue) {
    var text = new StringBuilder();
    text.append(
        "Imported %s: %s, %d seats, categories %s%n"
            .formatted(
                ShortNames.id(venue.getName()),
                venue.getDisplayName(),
                venue.getSeatCount(),
                String.join(", ", venue.getCategoriesList())));
    if (!venue.getTimeZone().isEmpty()) {
      text.append("Time zone: ").append(venue.getTimeZone()).append('\n');
    }
    if (venue.getRepairsCount() > 0) {
      text.append("Repaired:\n");
      venue.getRepairsList().forEach(repair -> text.append("  ").append(repair).append('\n'));
    }
    return text.append("→ Create an event there: usher event create ID --venue ")
        .append(ShortNames.id(venue.getName()))
        .append(" …")
        .toString();
  }
}
