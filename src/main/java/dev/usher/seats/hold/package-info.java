/**
 * Holds, blocks, and the limits on a buyer's seats. Start with {@link
 * dev.usher.seats.hold.HoldModule}.
 */
@NullMarked
package dev.usher.seats.hold;

import org.jspecify.annotations.NullMarked;
