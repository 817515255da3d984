package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions.Style;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import com.google.googlejavaformat.java.StringWrapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every source file is as google-java-format writes it. To rewrite them: {@code mvn test
 * -Dtest=FormattingTest -Dusher.format=write}.
 */
@Tag("slow")
@Tag("smoke")
class FormattingTest {
  private static final int MAX_LINE_LENGTH = 100;
  private static final boolean WRITE = "write".equals(System.getProperty("usher.format"));

  @Test
  void everySourceFileIsFormatted() throws IOException {
    assertThat(sources().parallelStream().filter(FormattingTest::differs).toList())
        .as("files to format: mvn test -Dtest=FormattingTest -Dusher.format=write")
        .isEmpty();
  }

  private static List<Path> sources() throws IOException {
    try (var files = Files.walk(Path.of("src"));
        var examples = Files.walk(Path.of("docs/examples"))) {
      return Stream.concat(files, examples)
          .filter(file -> file.toString().endsWith(".java"))
          .sorted()
          .toList();
    }
  }

  /**
   * As {@link Formatter#formatSourceAndFixImports}, which formats a file again if any line is full.
   */
  private static String format(String source) throws FormatterException {
    var formatter = new Formatter();
    var formatted =
        formatter.formatSource(
            RemoveUnusedImports.removeUnusedImports(
                ImportOrderer.reorderImports(source, Style.GOOGLE)));
    boolean mayNeedWrapping =
        formatted.contains("\"\"\"")
            || formatted.lines().anyMatch(line -> line.length() > MAX_LINE_LENGTH);
    return mayNeedWrapping ? StringWrapper.wrap(formatted, formatter) : formatted;
  }

  private static boolean differs(Path file) {
    try {
      var source = Files.readString(file);
      var formatted = format(source);
      if (formatted.equals(source)) {
        return false;
      }
      if (WRITE) {
        Files.writeString(file, formatted);
      }
      return !WRITE;
    } catch (FormatterException e) {
      throw new IllegalStateException("cannot format " + file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
