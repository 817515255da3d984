/**
 * Tickets that are sent on, moved or reissued. Start with {@link
 * dev.usher.seats.ticket.TicketModule}.
 */
@NullMarked
package dev.usher.seats.ticket;

import org.jspecify.annotations.NullMarked;
