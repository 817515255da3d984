package dev.usher.upload.table;

import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.table.TableLine.Cell;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines of a sheet that are not empty.
 *
 * @param name empty for a CSV file
 */
public record TableSheet(String name, List<TableLine> lines) {
  /** Further columns are not read. */
  public static final int MAX_COLUMNS = 256;

  /** Of a sheet, without empty ones. */
  public static final int MAX_LINES = 50_000;

  /** Allowed on top, for titles, headings and totals. */
  public static final int SPARE_LINES = 100;

  private static final int MAX_CELL_LENGTH = 1000;

  /** A, B … Z, AA for 0, 1 … 25, 26. */
  public static String columnName(int column) {
    return (column < 26 ? "" : columnName(column / 26 - 1)) + (char) ('A' + column % 26);
  }

  /** Of the capitals that a name such as {@code AB12} begins with; -1 without any. */
  static int columnIndex(String name) {
    int number = 0;
    for (int i = 0; i < Math.min(name.length(), 4) && name.charAt(i) >= 'A'; i++) {
      number = number * 26 + name.charAt(i) - 'A' + 1;
    }
    return number - 1;
  }

  /** Adds a line within the limits, unless it is empty. */
  static void add(List<TableLine> lines, int number, boolean isHidden, List<Cell> raw) {
    var cells = new ArrayList<Cell>();
    for (var cell : raw.subList(0, Math.min(raw.size(), MAX_COLUMNS))) {
      var text =
          Characters.trim(
              cell.text().substring(0, Math.min(cell.text().length(), MAX_CELL_LENGTH)));
      cells.add(
          text.isEmpty() ? Cell.EMPTY : new Cell(text, cell.type(), cell.isStruckOut(), false));
    }
    while (!cells.isEmpty() && cells.getLast().text().isEmpty()) {
      cells.removeLast();
    }
    if (cells.isEmpty()) {
      return;
    }
    if (lines.size() == MAX_LINES + SPARE_LINES) {
      throw new InvalidTextException(
          "has more than " + MAX_LINES + " lines; keep only the list, or split the file");
    }
    lines.add(new TableLine(number, isHidden, cells, raw.size()));
  }
}
