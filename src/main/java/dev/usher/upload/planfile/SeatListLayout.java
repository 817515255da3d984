package dev.usher.upload.planfile;

import dev.usher.seats.proto.PlanSeat;
import dev.usher.upload.table.WordList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Gives positions to seats that have none: sections one behind the other in the file's order, or
 * side by side if they are called left and right; rows centred, the first one in front.
 */
final class SeatListLayout {
  private static final double ROW_DISTANCE = 30;
  private static final double AISLE = 3 * PlanDraft.SEAT_DISTANCE;
  private static final Pattern DIGITS = Pattern.compile("\\d{1,9}");

  private static final WordList LEFT =
      new WordList("left, links, gauche, izquierd*, sinistr*, esquerd*");
  private static final WordList CENTRE =
      new WordList("centre, center, middle, mitte, milieu, centro, central*, midden");
  private static final WordList RIGHT =
      new WordList("right, rechts, droit*, derech*, destr*, direit*");

  private SeatListLayout() {}

  static void place(List<PlanSeat.Builder> seats) {
    var sections = List.copyOf(PlanDraft.grouped(seats, PlanSeat.Builder::getSection).values());
    double top = 0;
    for (var band : PlanDraft.grouped(sections, SeatListLayout::withoutSide).values()) {
      band.sort(Comparator.comparingInt(SeatListLayout::side));
      double left = 0;
      for (var section : band) {
        left += placeSection(section, left, top) + AISLE;
      }
      var all = band.stream().flatMap(List::stream).toList();
      var box = PlanBox.ofSeats(all);
      all.forEach(seat -> seat.setX(seat.getX() - box.x()));
      top = box.bottom() + 3 * ROW_DISTANCE;
    }
  }

  private static String withoutSide(List<PlanSeat.Builder> section) {
    var name = WordList.plain(section.getFirst().getSection());
    return RIGHT.removeFrom(CENTRE.removeFrom(LEFT.removeFrom(name)));
  }

  private static int side(List<PlanSeat.Builder> section) {
    var name = WordList.plain(section.getFirst().getSection());
    return (RIGHT.isIn(name) ? 2 : 0) - (LEFT.isIn(name) ? 2 : 0);
  }

  /** Returns the section's width. */
  private static double placeSection(List<PlanSeat.Builder> section, double left, double top) {
    var rows = new ArrayList<>(PlanDraft.grouped(section, PlanSeat.Builder::getRow).values());
    if (rows.stream().allMatch(row -> rank(row.getFirst().getRow()).isPresent())) {
      rows.sort(Comparator.comparingInt(row -> rank(row.getFirst().getRow()).orElseThrow()));
    }
    double width = 0;
    for (int i = 0; i < rows.size(); i++) {
      width = Math.max(width, placeRow(rows.get(i), top + i * ROW_DISTANCE));
    }
    double middle = left + width / 2;
    section.forEach(seat -> seat.setX(seat.getX() + middle));
    return width;
  }

  /** The place of a row that is named by a number or by one letter. */
  static OptionalInt rank(String row) {
    if (DIGITS.matcher(row).matches()) {
      return OptionalInt.of(Integer.parseInt(row));
    }
    return row.matches("[A-Za-z]")
        ? OptionalInt.of(Character.toUpperCase(row.charAt(0)) - 'A')
        : OptionalInt.empty();
  }

  /** Centres the row on 0, with a gap where numbers are left out. Returns its width. */
  private static double placeRow(List<PlanSeat.Builder> row, double y) {
    boolean isNumbered = row.stream().allMatch(seat -> number(seat) >= 0);
    int parityChanges = 0;
    for (int i = 1; i < row.size(); i++) {
      parityChanges += (number(row.get(i)) + number(row.get(i - 1))) % 2 == 0 ? 0 : 1;
    }
    // 5 3 1 2 4 6 is the order of the chairs; 1 10 11 2 is that of a sorted list.
    boolean hasOddAndEvenSides = parityChanges == 1 && row.size() > 3;
    if (isNumbered && !hasOddAndEvenSides) {
      row.sort(Comparator.comparingInt(SeatListLayout::number));
    }
    int step = hasOddAndEvenSides || parityChanges == 0 ? 2 : 1;
    double x = 0;
    for (int i = 0; i < row.size(); i++) {
      if (i > 0) {
        int difference = Math.abs(number(row.get(i)) - number(row.get(i - 1)));
        x += PlanDraft.SEAT_DISTANCE * (isNumbered && difference > step ? 2 : 1);
      }
      row.get(i).setX(x).setY(y);
    }
    double width = x;
    row.forEach(seat -> seat.setX(seat.getX() - width / 2));
    return width;
  }

  /** The last number in the seat's name, as in A12; -1 if there is none. */
  private static int number(PlanSeat.Builder seat) {
    return DIGITS
        .matcher(seat.getNumber())
        .results()
        .reduce((first, last) -> last)
        .map(digits -> Integer.parseInt(digits.group()))
        .orElse(-1);
  }
}
