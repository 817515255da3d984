/**
 * Tickets that another system has sold. Start with {@link dev.usher.seats.imports.ImportModule}.
 */
@NullMarked
package dev.usher.seats.imports;

import org.jspecify.annotations.NullMarked;
