package dev.usher.upgrade;

import dev.usher.seats.proto.CreateVenue;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.Characters;
import dev.usher.text.Names;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Seating plans up to cluster version 4: only seats, and {@code A (2nd)} for a second row A. */
public final class Version4Plans {
  private static final Pattern SUFFIX = Pattern.compile("( \\(\\d+(st|nd|rd|th)\\)|, Block \\d+)$");

  private static final List<Function<PlanSeat, String>> NAMES =
      List.of(PlanSeat::getSection, PlanSeat::getRow, PlanSeat::getNumber, PlanSeat::getCategory);

  private Version4Plans() {}

  /** Without the stage, shapes and labels, at which older nodes would halt. */
  public static Plan downgrade(Plan plan) {
    var old = withoutAliases(plan).toBuilder().clearStage().clearShapes();
    old.getSeatsBuilderList().forEach(seat -> seat.clearRowLabel().clearSeatLabel());
    return old.build();
  }

  /** Without the ids that these versions gave, which only cluster version 6 stores. */
  public static CreateVenue withoutAliases(CreateVenue venue) {
    return venue.toBuilder().clearAliasId().setPlan(withoutAliases(venue.getPlan())).build();
  }

  public static Plan withoutAliases(Plan plan) {
    var bare = plan.toBuilder();
    bare.getSeatsBuilderList().forEach(PlanSeat.Builder::clearAliasId);
    return bare.build();
  }

  /** The id that their command line made of a file's name: {@code th-tre} for Théâtre.json. */
  public static String venueId(String fileName) {
    return fileName
        .replaceFirst("\\.[^.]*$", "")
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9]+", "-")
        .replaceAll("^[^a-z]+|-+$", "");
  }

  /** Whether a plan that a release has stored was made of the same file as a new one. */
  public static boolean isOfTheSameFile(Plan stored, Plan imported) {
    var seats =
        imported.getSeatsList().stream().filter(seat -> !seat.getNumber().isEmpty()).toList();
    return stored.getSeatsCount() == seats.size()
        && IntStream.range(0, seats.size()).allMatch(i -> isSame(stored.getSeats(i), seats.get(i)));
  }

  private static boolean isSame(PlanSeat stored, PlanSeat seat) {
    return stored.getX() == seat.getX()
        && stored.getY() == seat.getY()
        && NAMES.stream().allMatch(name -> isSame(name.apply(stored), name.apply(seat)));
  }

  private static boolean isSame(String stored, String name) {
    return stored.equals(name)
        || Stream.of(stored, name)
                .map(text -> Names.key(Characters.printable(SUFFIX.matcher(text).replaceFirst(""))))
                .distinct()
                .count()
            == 1;
  }
}
