/**
 * Reports as CSV and xlsx, for nodes and the command line. Start with {@link
 * dev.usher.document.sheet.SheetWriter}; the classes named {@code …Rows} define the columns.
 * Depends on the public API.
 */
@NullMarked
package dev.usher.document.sheet;

import org.jspecify.annotations.NullMarked;
