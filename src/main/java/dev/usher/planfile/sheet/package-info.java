/**
 * Reads the cells of CSV and xlsx files as text, within limits. Start with {@link
 * dev.usher.planfile.sheet.CellSheet}. A file that cannot be read throws {@link
 * dev.usher.text.InvalidTextException}.
 */
@NullMarked
package dev.usher.planfile.sheet;

import org.jspecify.annotations.NullMarked;
