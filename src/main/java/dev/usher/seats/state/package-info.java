/**
 * The state machine of a seat group, made of {@code seats.core} and the modules. Start with {@link
 * dev.usher.seats.state.SeatGroupState}.
 *
 * <p>The state depends on the log alone: no clocks or random numbers, and no files but the scratch
 * files of archive and ledger.
 */
@NullMarked
package dev.usher.seats.state;

import org.jspecify.annotations.NullMarked;
