/**
 * What tickets cost, as pure functions of a price list. Start with {@link
 * dev.usher.seats.price.TicketPrice}. Depends on the seat messages only.
 */
@NullMarked
package dev.usher.seats.price;

import org.jspecify.annotations.NullMarked;
