/**
 * Events with their seats, bookings and their ledger records. Start with {@link
 * dev.usher.seats.core.SeatCore}. Each feature is a module in a package of its own, which declares
 * its commands and deadlines to {@link dev.usher.seats.core.EntryHandlers}. The core knows none of
 * them.
 */
@NullMarked
package dev.usher.seats.core;

import org.jspecify.annotations.NullMarked;
