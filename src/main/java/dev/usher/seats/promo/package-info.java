/**
 * The promo codes of events, and who may use one. Start with {@link
 * dev.usher.seats.promo.PromoCodeTable}; the discount is computed in {@code seats.price}. Depends
 * on the seat messages, limits and tables.
 */
@NullMarked
package dev.usher.seats.promo;

import org.jspecify.annotations.NullMarked;
