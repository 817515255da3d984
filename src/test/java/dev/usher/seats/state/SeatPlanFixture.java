package dev.usher.seats.state;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import java.util.ArrayList;
import java.util.List;

/**
 * An event whose plan is drawn as one string per row, starting with row A at the stage. {@code s}
 * is a seat of category Stalls, {@code b} of category Balcony, {@code w} one for a wheelchair and
 * {@code c} one for a companion, both of Stalls. A capital letter is a taken seat, and a blank is
 * an aisle. The section of a row is the category of its first seat.
 */
final class SeatPlanFixture {
  static final double SPACING = 10;

  final SeatGroupStateFixture group;
  private int holds;

  private SeatPlanFixture(SeatGroupStateFixture group) {
    this.group = group;
  }

  static SeatPlanFixture of(String... rows) {
    return of(ClusterVersion.NEWEST, rows);
  }

  static SeatPlanFixture of(int clusterVersion, String... rows) {
    var plan = Plan.newBuilder().addCategories("Stalls").addCategories("Balcony");
    var taken = new ArrayList<String>();
    for (int r = 0; r < rows.length; r++) {
      int number = 0;
      for (int i = 0; i < rows[r].length(); i++) {
        char drawn = rows[r].charAt(i);
        if (drawn != ' ') {
          var seat =
              seat(
                  (char) ('A' + r), ++number, category(rows[r].strip().charAt(0)), category(drawn));
          plan.addSeats(seat.setX(i * SPACING).setY(r * SPACING).setAccess(access(drawn)));
          if (Character.isUpperCase(drawn)) {
            taken.add(seat.getSeatId());
          }
        }
      }
    }
    var event = SeatGroupStateFixture.event(SeatGroupStateFixture.EVENT);
    event
        .getCreateEventBuilder()
        .setPlan(plan)
        .setSeatLimitPerBooking(SeatLimits.MAX_SEATS_PER_BOOKING);
    var fixture = new SeatPlanFixture(new SeatGroupStateFixture(clusterVersion).with(event));
    taken.forEach(id -> fixture.group.done(SeatGroupStateFixture.hold("taken-" + id, "bob", id)));
    return fixture;
  }

  private static PlanSeat.Builder seat(char row, int number, String section, String category) {
    return PlanSeat.newBuilder()
        .setSeatId(row + "-" + number)
        .setSection(section)
        .setRow(String.valueOf(row))
        .setNumber(Integer.toString(number))
        .setCategory(category);
  }

  private static String category(char drawn) {
    return Character.toLowerCase(drawn) == 'b' ? "Balcony" : "Stalls";
  }

  private static SeatAccess access(char drawn) {
    return switch (Character.toLowerCase(drawn)) {
      case 'w' -> SeatAccess.SEAT_ACCESS_WHEELCHAIR;
      case 'c' -> SeatAccess.SEAT_ACCESS_COMPANION;
      default -> SeatAccess.SEAT_ACCESS_UNSPECIFIED;
    };
  }

  static BestSeats.Builder request(int count) {
    return BestSeats.newBuilder().setCount(count);
  }

  SeatCommand.Builder holdBest(BestSeats.Builder request) {
    return SeatGroupStateFixture.best("h" + ++holds, "ann", request);
  }

  SeatResult tryHold(BestSeats.Builder request) {
    return group.propose(holdBest(request));
  }

  /** Holds the best seats side by side and returns their ids. */
  List<String> best(int count) {
    return best(request(count));
  }

  List<String> best(BestSeats.Builder request) {
    return group.done(holdBest(request)).getHold().getSeatIdsList();
  }

  List<Seat> seats() {
    return group.view().seats(SeatGroupStateFixture.EVENT);
  }

  static boolean isFree(Seat seat) {
    return seat.state() == SeatState.FREE;
  }
}
