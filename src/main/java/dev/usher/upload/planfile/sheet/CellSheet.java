package dev.usher.upload.planfile.sheet;

import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import java.util.ArrayList;
import java.util.List;

/**
 * The lines of a table that are not empty.
 *
 * @param name empty for a CSV file
 */
public record CellSheet(String name, List<Line> lines) {
  /** Further columns are not read. */
  public static final int MAX_COLUMNS = 100;

  /** Of a file, without empty ones. */
  public static final int MAX_LINES = 50_000;

  public static final int MAX_CELLS = 1_000_000;

  /** The text of a cell that a spreadsheet has turned into a date. */
  public static final String DATE = "#DATE!";

  private static final int MAX_CELL_LENGTH = 1000;

  /**
   * @param number as a spreadsheet or editor shows it, from 1
   * @param cells trimmed
   */
  public record Line(long number, List<String> cells) {
    public String cell(int column) {
      return column >= 0 && column < cells.size() ? cells.get(column) : "";
    }

    public List<String> filled() {
      return cells.stream().filter(cell -> !cell.isEmpty()).toList();
    }
  }

  /** A, B … Z, AA for 0, 1 … 25, 26. */
  public static String columnName(int column) {
    return (column < 26 ? "" : columnName(column / 26 - 1)) + (char) ('A' + column % 26);
  }

  /** Collects the lines of one file within the limits. */
  static final class Collector {
    private final List<Line> lines = new ArrayList<>();
    private int lineCount;
    private int cellCount;

    void add(long number, List<String> raw) {
      var cells = new ArrayList<String>();
      for (var cell : raw.subList(0, Math.min(raw.size(), MAX_COLUMNS))) {
        cells.add(Characters.trim(cell.substring(0, Math.min(cell.length(), MAX_CELL_LENGTH))));
      }
      while (!cells.isEmpty() && cells.getLast().isEmpty()) {
        cells.removeLast();
      }
      if (cells.isEmpty()) {
        return;
      }
      cellCount += cells.size();
      if (++lineCount > MAX_LINES || cellCount > MAX_CELLS) {
        throw new InvalidTextException(
            "has more than %d lines or %d cells; keep only the list, or a part of it"
                .formatted(MAX_LINES, MAX_CELLS));
      }
      lines.add(new Line(number, List.copyOf(cells)));
    }

    /** The lines since the last call. */
    CellSheet finish(String name) {
      var sheet = new CellSheet(name, List.copyOf(lines));
      lines.clear();
      return sheet;
    }
  }
}
