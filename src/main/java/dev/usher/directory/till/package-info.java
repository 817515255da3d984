/**
 * The tills and their shifts in the system group. Start with {@link
 * dev.usher.directory.till.ShiftTable}. The money of an open shift is in the seat groups.
 */
@NullMarked
package dev.usher.directory.till;

import org.jspecify.annotations.NullMarked;
