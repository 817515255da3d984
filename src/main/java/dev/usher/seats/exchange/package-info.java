/**
 * Exchanges of tickets for others, which may be in another group. Start with {@link
 * dev.usher.seats.exchange.ExchangeModule}.
 */
@NullMarked
package dev.usher.seats.exchange;

import org.jspecify.annotations.NullMarked;
