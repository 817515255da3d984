/**
 * Reads the cells of CSV and xlsx files as text, within limits. Start with {@link
 * dev.usher.upload.planfile.sheet.CellSheet}. A file that cannot be read throws {@link
 * dev.usher.text.InvalidTextException}.
 */
@NullMarked
package dev.usher.upload.planfile.sheet;

import org.jspecify.annotations.NullMarked;
