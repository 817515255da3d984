package dev.usher.seats.plan;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Puts the seats of a row in the order in which one walks past them, however they are numbered.
 * Takes the shortest of three walks: as listed, along a line, and around the row's middle (for a
 * horseshoe or a table). Takes O(n log n).
 *
 * <p>Uses only {@code + - * /}, {@code sqrt} and {@link StrictMath}, which give the same bits on
 * every JDK.
 *
 * @param x of each seat of the plan, like {@code y}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record RowOrder(double[] x, double[] y) {
  /**
   * A walk must be this much shorter to replace an earlier one, so that rounding decides nothing.
   */
  private static final double CLEARLY_SHORTER = 0.999;

  /** Starts at the end whose seat is listed first. */
  int[] walk(int[] row) {
    var best = row;
    if (row.length > 2) {
      for (var other : List.of(alongLine(row), aroundMiddle(row))) {
        best = length(other) < length(best) * CLEARLY_SHORTER ? other : best;
      }
    }
    return best[0] <= best[best.length - 1] ? best : reversed(best);
  }

  private int[] alongLine(int[] row) {
    int end = farthest(row, row[0]);
    int start = farthest(row, end);
    return sorted(row, seat -> x[seat] * (x[end] - x[start]) + y[seat] * (y[end] - y[start]));
  }

  /** The circle is opened at its widest gap. */
  private int[] aroundMiddle(int[] row) {
    double sumX = 0;
    double sumY = 0;
    for (int seat : row) {
      sumX += x[seat];
      sumY += y[seat];
    }
    double middleX = sumX / row.length;
    double middleY = sumY / row.length;
    var circle = sorted(row, seat -> StrictMath.atan2(y[seat] - middleY, x[seat] - middleX));
    int start = 0;
    double widest = distance(circle[row.length - 1], circle[0]);
    for (int i = 1; i < row.length; i++) {
      if (distance(circle[i - 1], circle[i]) > widest) {
        widest = distance(circle[i - 1], circle[i]);
        start = i;
      }
    }
    var walk = new int[row.length];
    for (int i = 0; i < row.length; i++) {
      walk[i] = circle[(start + i) % row.length];
    }
    return walk;
  }

  private int farthest(int[] row, int from) {
    int found = from;
    for (int seat : row) {
      found = distance(from, seat) > distance(from, found) ? seat : found;
    }
    return found;
  }

  private static int[] sorted(int[] row, IntToDoubleFunction key) {
    record Keyed(int seat, double key) {}
    return Arrays.stream(row)
        .mapToObj(seat -> new Keyed(seat, key.applyAsDouble(seat)))
        .sorted(Comparator.comparingDouble(Keyed::key).thenComparingInt(Keyed::seat))
        .mapToInt(Keyed::seat)
        .toArray();
  }

  private static int[] reversed(int[] row) {
    var reversed = new int[row.length];
    Arrays.setAll(reversed, i -> row[row.length - 1 - i]);
    return reversed;
  }

  private double length(int[] walk) {
    double length = 0;
    for (int i = 1; i < walk.length; i++) {
      length += distance(walk[i - 1], walk[i]);
    }
    return length;
  }

  double distance(int one, int other) {
    return distance(one, x[other], y[other]);
  }

  double distance(int seat, double toX, double toY) {
    return Math.sqrt((x[seat] - toX) * (x[seat] - toX) + (y[seat] - toY) * (y[seat] - toY));
  }
}
