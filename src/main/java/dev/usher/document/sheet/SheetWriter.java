package dev.usher.document.sheet;

import java.util.List;

/**
 * Writes the rows of a table as they come, the headings first. A spreadsheet never takes a text for
 * a formula. Methods throw {@link java.io.UncheckedIOException} if the output fails.
 */
@FunctionalInterface
public interface SheetWriter {
  /**
   * @param cells numbers, {@code Money} (empty if unset), {@code LocalDate}, {@code ZonedDateTime}
   *     and text
   */
  void row(List<?> cells);

  /** Writes what is buffered and ends the file. Leaves the output open. */
  default void finish() {}
}
