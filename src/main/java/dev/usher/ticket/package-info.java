/**
 * The signed codes on tickets. Start with {@link dev.usher.ticket.TicketCode}. Used by nodes, which
 * sign them, and by the command line, which verifies them without a connection. Also the names of
 * bookings and of the ways to pay, and an event's default length, which every layer needs.
 *
 * <p>Depends on no other package.
 */
@NullMarked
package dev.usher.ticket;

import org.jspecify.annotations.NullMarked;
