package dev.usher.cli.seat;

import dev.usher.api.booking.v1.StandingPlaces;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.SeatLookup;
import java.util.List;
import picocli.CommandLine.Option;

/** Seats by name and standing places by count, for a hold or booking. */
public final class NamedSeatsOptions {
  @Option(
      names = "--seats",
      split = ",",
      hideParamSyntax = true,
      paramLabel = "SEAT,…",
      description =
          "Seats such as stalls-a-5 or 'Stalls row A seats 5-8'. `usher seats EVENT --list` shows"
              + " their names.",
      order = 1)
  List<String> seats = List.of();

  @Option(
      names = "--standing",
      paramLabel = "AREA=N",
      description = "N places of a standing area, such as Yard=2. Can be repeated.",
      order = 1)
  List<String> standing = List.of();

  @Option(
      names = "--from-block",
      paramLabel = "LABEL",
      description = "With --standing, for the box office: take the places from this block.",
      order = 1)
  String block = "";

  /**
   * @param seats full names
   */
  public record Wanted(List<String> seats, List<StandingPlaces> standing) {
    public static final Wanted NONE = new Wanted(List.of(), List.of());

    public int count() {
      long places = standing.stream().mapToLong(StandingPlaces::getCount).sum();
      return Math.clamp(seats.size() + places, 0, Integer.MAX_VALUE);
    }
  }

  public Wanted resolve(SeatLookup lookup) {
    if (!block.isEmpty() && standing.isEmpty()) {
      throw CliException.usage("--from-block needs --standing; blocked seats are sold by name");
    }
    return new Wanted(
        lookup.seats(seats),
        standing.stream()
            .map(typed -> lookup.standing(typed).toBuilder().setBlock(block).build())
            .toList());
  }
}
