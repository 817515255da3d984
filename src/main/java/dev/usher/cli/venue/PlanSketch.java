package dev.usher.cli.venue;

import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanPoint;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.upload.planfile.PlanBox;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Draws a whole hall in a few lines of text. In a large hall a character is several seats. */
final class PlanSketch {
  private static final int MAX_COLUMNS = 100;
  private static final int MAX_LINES = 36;

  private final PlanBox hall;
  private final double columnWidth;
  private final double lineHeight;
  private final char[][] canvas;

  private PlanSketch(PlanBox hall, List<PlanSeat> seats) {
    this.hall = hall;
    double distance = distance(seats);
    columnWidth = Math.max(distance / 2, hall.width() / (MAX_COLUMNS - 1));
    lineHeight =
        Math.max(
            Math.max(rowDistance(seats, distance), 2 * columnWidth),
            hall.height() / (MAX_LINES - 1));
    canvas = new char[line(hall.bottom()) + 1][column(hall.right()) + 1];
    Arrays.stream(canvas).forEach(line -> Arrays.fill(line, ' '));
  }

  /** Empty for a plan without numbered seats. */
  static String of(Plan plan) {
    var seats = plan.getSeatsList().subList(0, StandingAreas.numberedSeats(plan));
    if (seats.isEmpty()) {
      return "";
    }
    var areas =
        plan.getStandingAreasList().stream()
            .filter(area -> area.getOutlineCount() > 0)
            .map(PlanStandingArea::getOutlineList)
            .toList();
    var points = new ArrayList<>(plan.getStage().getOutlineList());
    areas.forEach(points::addAll);
    seats.forEach(seat -> points.add(PlanBox.point(seat.getX(), seat.getY())));
    var sketch = new PlanSketch(PlanBox.of(points), seats);
    areas.forEach(area -> sketch.fill(area, ':'));
    if (plan.hasStage()) {
      sketch.fill(plan.getStage().getOutlineList(), '#');
    }
    seats.forEach(sketch::draw);
    return (plan.hasStage() ? "" : sketch.stageAbove())
        + Arrays.stream(sketch.canvas)
            .map(line -> ("  " + new String(line)).stripTrailing() + "\n")
            .collect(Collectors.joining())
        + "\n  # stage   o seat   W wheelchair place   C companion seat   : standing\n";
  }

  private String stageAbove() {
    int width = canvas[0].length;
    return " ".repeat(2 + width / 4) + "#".repeat(Math.max(1, width - 2 * (width / 4))) + "\n\n";
  }

  private static double distance(List<PlanSeat> seats) {
    var gaps = new ArrayList<Double>();
    for (int i = 1; i < seats.size(); i++) {
      var before = seats.get(i - 1);
      gaps.add(
          Math.hypot(seats.get(i).getX() - before.getX(), seats.get(i).getY() - before.getY()));
    }
    return lowerMedian(gaps, 1);
  }

  /** So that straight rows each get one line. */
  private static double rowDistance(List<PlanSeat> seats, double otherwise) {
    var levels = seats.stream().mapToDouble(PlanSeat::getY).distinct().sorted().toArray();
    var gaps = new ArrayList<Double>();
    for (int i = 1; i < levels.length; i++) {
      gaps.add(levels[i] - levels[i - 1]);
    }
    return Math.min(lowerMedian(gaps, otherwise), 2 * otherwise);
  }

  private static double lowerMedian(List<Double> gaps, double otherwise) {
    var sorted = gaps.stream().filter(gap -> gap > 1e-9).sorted().toList();
    return sorted.isEmpty() ? otherwise : sorted.get((sorted.size() - 1) / 2);
  }

  private int column(double x) {
    return (int) Math.round((x - hall.left()) / columnWidth);
  }

  private int line(double y) {
    return (int) Math.round((y - hall.top()) / lineHeight);
  }

  private void fill(List<PlanPoint> outline, char mark) {
    var box = PlanBox.of(outline);
    for (int line = line(box.top()); line <= line(box.bottom()); line++) {
      Arrays.fill(canvas[line], column(box.left()), column(box.right()) + 1, mark);
    }
  }

  /** An ordinary seat does not hide a marked one. */
  private void draw(PlanSeat seat) {
    var line = canvas[line(seat.getY())];
    int column = column(seat.getX());
    line[column] =
        switch (seat.getAccess()) {
          case SEAT_ACCESS_WHEELCHAIR -> 'W';
          case SEAT_ACCESS_COMPANION -> line[column] == 'W' ? 'W' : 'C';
          case SEAT_ACCESS_UNSPECIFIED, UNRECOGNIZED ->
              Character.isUpperCase(line[column]) ? line[column] : 'o';
        };
  }
}
