/**
 * What a buyer keeps: tickets, receipts and the calendar file. Start with {@link
 * dev.usher.document.BookingPapers}; {@code document.pdf} prints them.
 *
 * <p>Reads the seat groups and the directory, and changes neither.
 */
@NullMarked
package dev.usher.document;

import org.jspecify.annotations.NullMarked;
