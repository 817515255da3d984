/**
 * The promo codes of events, and who may use one. Start with {@link
 * dev.usher.seats.promo.PromoModule}; the discount is computed in {@code seats.price}.
 */
@NullMarked
package dev.usher.seats.promo;

import org.jspecify.annotations.NullMarked;
