package dev.usher.upload.tickets;

import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.TableLine;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Reads the lines with a single text that name the show or the date of the lines below them. */
final class Subheadings {
  private Subheadings() {}

  /**
   * Takes the subheadings out of the table, and returns by line number the one that a line stands
   * under. A table has none unless it has two different ones, of which one names an event.
   */
  static Map<Integer, String> remove(
      ImportTable table, Predicate<String> mayBeOne, Predicate<String> namesAnEvent) {
    Predicate<TableLine> isOne = line -> line.filled().size() == 1 && mayBeOne.test(textOf(line));
    var texts = table.lines().stream().filter(isOne).map(Subheadings::textOf).distinct().toList();
    var above = new HashMap<Integer, String>();
    if (texts.size() > 1
        && table.filledColumns().size() > 2
        && texts.stream().anyMatch(namesAnEvent)) {
      var last = "";
      for (var line : table.lines()) {
        last = isOne.test(line) ? textOf(line) : last;
        above.put(line.number(), last);
      }
      table.lines().removeIf(isOne);
    }
    return above;
  }

  private static String textOf(TableLine line) {
    return line.filled().getFirst();
  }
}
