package dev.usher.upload.table;

import java.util.List;
import java.util.stream.IntStream;

/** A line of a table. Its cells share one string, since a file may have millions of them. */
public final class TableLine {
  public enum Type {
    /** Every cell of a CSV file. A workbook's percentage is a text such as {@code 20%}. */
    TEXT,
    /** Has a decimal point and no groups. A spreadsheet keeps only the first 15 digits. */
    NUMBER,
    /** In ISO 8601: {@code 2030-05-17}, {@code 2030-05-17T19:30} or {@code 19:30}. */
    DATE,
    /** A formula that has failed, or whose result was not saved. */
    ERROR
  }

  /**
   * @param text trimmed
   * @param isStruckOut wholly or in part
   * @param isMerged it has its text from a cell above, with which it is merged
   */
  public record Cell(String text, Type type, boolean isStruckOut, boolean isMerged) {
    static final Cell EMPTY = of("");

    /** Whether it is a number of which a spreadsheet has kept only the first 15 digits. */
    public boolean isRounded() {
      return type == Type.NUMBER && text.length() > 15;
    }

    static Cell of(String text) {
      return new Cell(text, Type.TEXT, false, false);
    }
  }

  private static final List<Type> TYPES = List.of(Type.values());
  private static final int TYPE_MASK = 3;
  private static final int STRUCK_OUT = 4;
  private static final int MERGED = 8;
  private static final int FLAG_BITS = 4;

  private final int number;
  private final boolean isHidden;
  private final String texts;

  /** The number of cells in the file, with empty ones at the end. */
  final int cellCount;

  /** For each cell: where its text ends, and below that its flags. */
  private final int[] ends;

  TableLine(int number, boolean isHidden, List<Cell> cells, int cellCount) {
    this.cellCount = cellCount;
    this.number = number;
    this.isHidden = isHidden;
    ends = new int[cells.size()];
    var joined = new StringBuilder();
    for (int i = 0; i < ends.length; i++) {
      var cell = cells.get(i);
      ends[i] =
          (joined.append(cell.text()).length() << FLAG_BITS)
              | TYPES.indexOf(cell.type())
              | (cell.isStruckOut() ? STRUCK_OUT : 0)
              | (cell.isMerged() ? MERGED : 0);
    }
    texts = joined.toString();
  }

  /** As a spreadsheet or editor shows it, from 1. */
  public int number() {
    return number;
  }

  public boolean isHidden() {
    return isHidden;
  }

  /** The number of cells up to the last one with a text. */
  public int width() {
    return ends.length;
  }

  /** Empty for a column that the line does not have. */
  public Cell cell(int column) {
    if (column < 0 || column >= ends.length) {
      return Cell.EMPTY;
    }
    int end = ends[column];
    return new Cell(
        texts.substring(column == 0 ? 0 : ends[column - 1] >> FLAG_BITS, end >> FLAG_BITS),
        TYPES.get(end & TYPE_MASK),
        (end & STRUCK_OUT) != 0,
        (end & MERGED) != 0);
  }

  public String text(int column) {
    return cell(column).text();
  }

  public List<Cell> cells() {
    return IntStream.range(0, ends.length).mapToObj(this::cell).toList();
  }

  /** The line's own texts, without those of merged cells. There is at least one. */
  public List<String> filled() {
    return cells().stream()
        .filter(cell -> !cell.isMerged() && !cell.text().isEmpty())
        .map(Cell::text)
        .toList();
  }

  boolean hasTextsOf(TableLine other) {
    return texts.equals(other.texts) && width() == other.width();
  }
}
