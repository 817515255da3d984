/**
 * Ticket codes, and the few values of a sale that every layer needs.
 *
 * <p>Start with {@link dev.usher.ticket.TicketCode}: nodes sign these codes, and the command line
 * verifies them without a connection. {@link dev.usher.ticket.OldCode} is the barcode of an
 * imported ticket. The shared values are a booking's name and number, the ways to pay, and an
 * event's default length.
 *
 * <p>Depends on no other package.
 */
@NullMarked
package dev.usher.ticket;

import org.jspecify.annotations.NullMarked;
