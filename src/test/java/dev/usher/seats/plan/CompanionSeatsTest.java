package dev.usher.seats.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompanionSeatsTest {
  /** {@code w} is a space, {@code c} a companion seat, {@code _} an aisle, {@code /} a new row. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          wcsscw  | {1=0, 4=5}
          wcwc    | {1=0, 3=2}
          cwcw    | {0=1, 2=3}
          wwcc    | {2=1, 3=0}
          cwcssw  | {0=1, 2=1}
          w__cw   | {1=2}
          wsw/csc | {3=0, 5=2}
          scs     | {}
          """)
  void eachCompanionSeatBelongsToTheSpaceBesideIt(String drawing, String expected) {
    var plan = new ArrayList<PlanSeat>();
    var rows = drawing.split("/", -1);
    for (int y = 0; y < rows.length; y++) {
      for (int x = 0; x < rows[y].length(); x++) {
        var seat = PlanSeat.newBuilder().setRow("r" + y).setX(x).setY(y);
        switch (rows[y].charAt(x)) {
          case 'w' -> plan.add(seat.setAccess(SeatAccess.SEAT_ACCESS_WHEELCHAIR).build());
          case 'c' -> plan.add(seat.setAccess(SeatAccess.SEAT_ACCESS_COMPANION).build());
          case 's' -> plan.add(seat.build());
          default -> {}
        }
      }
    }

    assertThat(CompanionSeats.spaces(Plan.newBuilder().addAllSeats(plan).build()))
        .hasToString(expected);
  }
}
