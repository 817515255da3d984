/**
 * The rules of an event's row, as pure functions that the state and the edge share. Start with
 * {@link dev.usher.seats.event.EventRows}. Depends only on the messages of the log.
 */
@NullMarked
package dev.usher.seats.event;

import org.jspecify.annotations.NullMarked;
