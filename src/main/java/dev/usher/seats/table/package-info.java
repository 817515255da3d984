/**
 * Tables of a seat group that are declared once and stored alike. Start with {@link
 * dev.usher.seats.table.Tables#declare}. Depends on the state machine's digest and queue.
 */
@NullMarked
package dev.usher.seats.table;

import org.jspecify.annotations.NullMarked;
