/**
 * The replicated state of a seat group: {@link dev.usher.seats.state.SeatGroupState} applies the
 * commands of {@code seat_command.proto} to a table for each kind of record. Start there.
 *
 * <p>The state depends on the log alone: no clocks or random numbers here, and no files but the
 * scratch files of the archive.
 */
@NullMarked
package dev.usher.seats.state;

import org.jspecify.annotations.NullMarked;
