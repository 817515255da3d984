/**
 * Reads the tables of tickets that other systems export. Start with {@link
 * dev.usher.upload.tickets.TicketFile}.
 */
@NullMarked
package dev.usher.upload.tickets;

import org.jspecify.annotations.NullMarked;
