/**
 * Who holds the tickets of a booking, and which of their codes admit. Start with {@link
 * dev.usher.seats.holder.TicketHolders}.
 *
 * <p>Depends only on {@code seats.proto}.
 */
@NullMarked
package dev.usher.seats.holder;

import org.jspecify.annotations.NullMarked;
