/**
 * {@code usher bench-state}: memory and cost of a venue after years of sales. Start with {@link
 * dev.usher.tools.statebench.VenueHistory}, which makes the log.
 *
 * <p>Depends on {@code seats} and {@code replica} for the state, on {@code booking} for the sagas,
 * and on {@code cli}.
 */
@NullMarked
package dev.usher.tools.statebench;

import org.jspecify.annotations.NullMarked;
