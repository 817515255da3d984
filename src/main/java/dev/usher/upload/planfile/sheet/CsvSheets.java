package dev.usher.upload.planfile.sheet;

import dev.usher.text.InvalidTextException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;

/** Reads CSV with any of the usual separators. */
public final class CsvSheets {
  private static final String SEPARATORS = ",;\t|: ";

  /** Excel's way to name the separator, in the first line. */
  private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])");

  private static final int SAMPLE_LINES = 100;
  private static final int MAX_LINE_LENGTH = 256 * 1024;

  /** With empty ones, of which a spreadsheet saves up to 1,048,576. */
  private static final int MAX_RECORDS = 1_100_000;

  private CsvSheets() {}

  /**
   * @param headings how many known headings a line has; the separator that gives most is taken
   */
  public static CellSheet read(String text, ToIntFunction<CellSheet.Line> headings) {
    var sheet = split(text, headings);
    if (sheet.lines().stream().anyMatch(line -> line.cells().size() > 1)) {
      return sheet;
    }
    // A spreadsheet that expects another separator keeps each line in one cell, and saves it so.
    var inner = new StringBuilder();
    long number = 1;
    for (var line : sheet.lines()) {
      inner.repeat('\n', (int) (line.number() - number)).append(line.cell(0));
      number = line.number();
    }
    return split(inner.toString(), headings);
  }

  private static CellSheet split(String text, ToIntFunction<CellSheet.Line> headings) {
    var declared = DECLARED.matcher(text);
    char separator = declared.lookingAt() ? declared.group(1).charAt(0) : guess(text, headings);
    var lines = new CellSheet.Collector();
    parse(text, separator, Integer.MAX_VALUE, lines);
    var sheet = lines.finish("");
    return declared.lookingAt()
        ? new CellSheet("", sheet.lines().subList(1, sheet.lines().size()))
        : sheet;
  }

  /** Without known headings, the separator that occurs most often wins. */
  private static char guess(String text, ToIntFunction<CellSheet.Line> headings) {
    char best = ',';
    long bestScore = 0;
    for (char separator : SEPARATORS.toCharArray()) {
      var sample = new CellSheet.Collector();
      try {
        parse(text, separator, SAMPLE_LINES, sample);
      } catch (InvalidTextException e) {
        // The lines before the fault count; reading with the chosen separator reports it.
      }
      List<CellSheet.Line> lines = sample.finish("").lines();
      long known = lines.stream().mapToInt(headings).max().orElse(0);
      long cells = lines.stream().mapToInt(line -> line.cells().size() - 1).sum();
      boolean isInText = separator == ' ' || separator == ':';
      long score = isInText ? (known < 3 ? 0 : known << 32) : (known << 32) + cells + 1;
      if (score > bestScore) {
        best = separator;
        bestScore = score;
      }
    }
    return best;
  }

  private static void parse(String text, char separator, int limit, CellSheet.Collector lines) {
    var format =
        CSVFormat.EXCEL
            .builder()
            .setDelimiter(separator)
            .setLenientEof(false)
            .setIgnoreSurroundingSpaces(separator != ' ')
            .get();
    var reader = new LineLimit(text);
    long number = 1;
    try (var parser = format.parse(reader)) {
      for (var record : parser) {
        lines.add(number, List.of(record.values()));
        number = parser.getCurrentLineNumber() + 1;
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
  private static final class LineLimit extends StringReader {
    private int length;

    LineLimit(String text) {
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
