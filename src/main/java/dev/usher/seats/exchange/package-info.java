/**
 * What seat moves and exchanges do to a booking. Start with {@link
 * dev.usher.seats.exchange.SeatMove} or {@link dev.usher.seats.exchange.Exchanges}.
 *
 * <p>Depends on the lines, holders and tables; {@code seats.state} applies the results.
 */
@NullMarked
package dev.usher.seats.exchange;

import org.jspecify.annotations.NullMarked;
