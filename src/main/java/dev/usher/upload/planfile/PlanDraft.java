package dev.usher.upload.planfile;

import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PlanShape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What a reader has found in a file. Its seats have no ids yet. */
final class PlanDraft {
  /** Characters in the name of a plan, section or category. */
  static final int MAX_NAME_LENGTH = 100;

  static final String DEFAULT_CATEGORY = "Standard";

  /** Positions and sizes are below this, so that their squares and sums stay exact enough. */
  static final double MAX_COORDINATE = 1e9;

  /** Between seats of a row, where a file has no positions. */
  static final double SEAT_DISTANCE = 25;

  /**
   * @param category empty for the default
   */
  record Standing(String name, String category, int capacity) {}

  String name = "";
  final Set<String> categories = new LinkedHashSet<>();

  /** As drawn: a row on both sides of an aisle may be two of these. None is empty. */
  final List<List<PlanSeat.Builder>> rows = new ArrayList<>();

  final List<PlanShape> shapes = new ArrayList<>();
  final List<Standing> standing = new ArrayList<>();

  /** False if the file has no positions. */
  boolean hasPositions = true;

  List<PlanSeat.Builder> seats() {
    return rows.stream().flatMap(List::stream).toList();
  }

  /** Keeps the order of the file. */
  static <T, K> Map<K, List<T>> grouped(List<T> items, Function<T, K> key) {
    return items.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  /** The median distance between seats that follow each other in a row. */
  double seatDistance() {
    var gaps = new ArrayList<Double>();
    for (var row : rows) {
      for (int i = 1; i < row.size(); i++) {
        var seat = row.get(i);
        var before = row.get(i - 1);
        double gap = StrictMath.hypot(seat.getX() - before.getX(), seat.getY() - before.getY());
        if (gap > 0) {
          gaps.add(gap);
        }
      }
    }
    gaps.sort(null);
    return gaps.isEmpty() ? SEAT_DISTANCE : gaps.get((gaps.size() - 1) / 2);
  }
}
