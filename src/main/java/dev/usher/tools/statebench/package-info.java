/**
 * {@code usher bench-state}: memory and cost of a venue after years of sales. Start with {@link
 * dev.usher.tools.statebench.Workload}, which makes the log.
 *
 * <p>Depends on {@code seats} and {@code replica} for the state, and on {@code cli}.
 */
@NullMarked
package dev.usher.tools.statebench;

import org.jspecify.annotations.NullMarked;
