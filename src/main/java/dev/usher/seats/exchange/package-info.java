/**
 * What seat moves and exchanges do to a booking. Start with {@link
 * dev.usher.seats.exchange.SeatMove}.
 *
 * <p>Depends on {@code seats} and its lines, holders and tables; {@code seats.state} applies the
 * results.
 */
@NullMarked
package dev.usher.seats.exchange;

import org.jspecify.annotations.NullMarked;
