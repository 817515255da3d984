package dev.usher.document.sheet;

import dev.usher.text.Characters;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the rows of a table as they come, the headings first. A spreadsheet never takes a text for
 * a formula. Methods throw {@link java.io.UncheckedIOException} if the output fails.
 */
@FunctionalInterface
public interface SheetWriter {
  /** A text that keeps its line breaks and leading zeros, so that an import can read it again. */
  record Verbatim(String text) {
    /** With spaces for all control characters but the line breaks. */
    String printable() {
      return text.lines().map(Characters::printable).collect(Collectors.joining("\n"));
    }
  }

  /**
   * @param cells numbers, {@code Money} (empty if unset), {@code LocalDate}, {@code ZonedDateTime},
   *     {@link Verbatim} and text
   */
  void row(List<?> cells);

  /** Writes what is buffered and ends the file. Leaves the output open. */
  default void finish() {}
}
