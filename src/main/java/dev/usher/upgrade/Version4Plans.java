package dev.usher.upgrade;

import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.Characters;
import dev.usher.text.Names;
import java.util.List;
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
    var old = plan.toBuilder().clearStage().clearShapes();
    old.getSeatsBuilderList().forEach(seat -> seat.clearRowLabel().clearSeatLabel());
    return old.build();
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
