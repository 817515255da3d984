/**
 * What follows from a booking's record, as pure functions that the state and the rest share. Start
 * with {@link dev.usher.seats.booking.BookingMoney}.
 */
@NullMarked
package dev.usher.seats.booking;

import org.jspecify.annotations.NullMarked;
