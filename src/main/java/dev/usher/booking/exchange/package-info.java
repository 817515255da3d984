/**
 * Takes an exchange through the seat groups of its two bookings. Start with {@link
 * dev.usher.booking.exchange.ExchangeSaga}.
 *
 * <p>Depends on {@code seats}; {@code booking} and {@code booking.recovery} use it.
 */
@NullMarked
package dev.usher.booking.exchange;

import org.jspecify.annotations.NullMarked;
