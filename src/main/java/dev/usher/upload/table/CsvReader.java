package dev.usher.upload.table;

import dev.usher.text.InvalidTextException;
import dev.usher.upload.table.TableLine.Cell;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;

/** Reads CSV with any of the usual separators. */
final class CsvReader {
  private static final String SEPARATORS = ",;\t|: ";

  /** Excel's way to name the separator, in the first line. */
  private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])");

  private static final int SAMPLE_LINES = 100;
  private static final int MAX_LINE_LENGTH = 256 * 1024;

  /** With empty ones, of which a spreadsheet saves up to 1,048,576. */
  private static final int MAX_RECORDS = 1_100_000;

  private CsvReader() {}

  /**
   * @param headings how many known headings a line has; the separator that gives most is taken
   */
  static TableSheet read(FileText text, ToIntFunction<TableLine> headings) {
    var lines = split(text.start(), text::reader, headings);
    if (lines.stream().anyMatch(line -> line.width() > 1)) {
      return new TableSheet("", lines);
    }
    // A spreadsheet that expects another separator keeps each line in one cell, and saves it so.
    var joined = new StringBuilder();
    int number = 1;
    for (var line : lines) {
      joined.repeat('\n', line.number() - number).append(line.text(0));
      number = line.number();
    }
    var inner = joined.toString();
    return new TableSheet("", split(inner, () -> new StringReader(inner), headings));
  }

  private static List<TableLine> split(
      String start, Supplier<Reader> text, ToIntFunction<TableLine> headings) {
    var declared = DECLARED.matcher(start);
    char separator = declared.lookingAt() ? declared.group(1).charAt(0) : guess(text, headings);
    var lines = new ArrayList<TableLine>();
    parse(text.get(), separator, Integer.MAX_VALUE, lines);
    lines.removeIf(line -> line.width() == 1 && TableFiles.FENCE.matcher(line.text(0)).matches());
    return List.copyOf(lines.subList(declared.lookingAt() ? 1 : 0, lines.size()));
  }

  /** Without known headings, the separator that occurs most often wins. */
  private static char guess(Supplier<Reader> text, ToIntFunction<TableLine> headings) {
    char best = ',';
    long bestScore = 0;
    for (char separator : SEPARATORS.toCharArray()) {
      var lines = new ArrayList<TableLine>();
      try {
        parse(text.get(), separator, SAMPLE_LINES, lines);
      } catch (InvalidTextException e) {
        // The lines before the fault count; reading with the chosen separator reports it.
      }
      long known = lines.stream().mapToInt(headings).max().orElse(0);
      long cells = lines.stream().mapToInt(line -> line.width() - 1).sum();
      boolean isInText = separator == ' ' || separator == ':';
      long score = isInText ? (known < 3 ? 0 : known << 32) : (known << 32) + cells + 1;
      if (score > bestScore) {
        best = separator;
        bestScore = score;
      }
    }
    return best;
  }

  private static void parse(Reader text, char separator, int limit, List<TableLine> lines) {
    var format =
        CSVFormat.EXCEL
            .builder()
            .setDelimiter(separator)
            .setLenientEof(false)
            .setIgnoreSurroundingSpaces(separator != ' ')
            .get();
    var reader = new LineLimit(text);
    int number = 1;
    try (var parser = format.parse(reader)) {
      for (var record : parser) {
        TableSheet.add(lines, number, false, record.stream().map(Cell::of).toList());
        number = (int) parser.getCurrentLineNumber() + 1;
        reader.length = 0;
        if (record.getRecordNumber() > MAX_RECORDS) {
          throw new InvalidTextException(
              "has more than " + MAX_RECORDS + " lines; remove the empty ones");
        }
        if (record.getRecordNumber() >= limit) {
          return;
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new InvalidTextException(
          "line "
              + number
              + ": a quotation mark is not closed, or the line is too long; correct it, or save"
              + " the list again from a spreadsheet");
    }
  }

  /** The parser keeps all cells of a line in memory. */
  private static final class LineLimit extends FilterReader {
    private int length;

    LineLimit(Reader text) {
      super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int count) throws IOException {
      if (length > MAX_LINE_LENGTH) {
        throw new IOException("the line is too long");
      }
      int read = super.read(buffer, offset, count);
      length += Math.max(0, read);
      return read;
    }
  }
}
