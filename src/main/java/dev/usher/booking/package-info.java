/**
 * Bookings as sagas: authorize the payment, commit the seats, capture. Start with {@link
 * dev.usher.booking.BookingSteps}, which has the four steps; {@code BookingSaga} executes them, and
 * {@code PersistentSaga} keeps those that cannot finish immediately. {@code booking.recovery}
 * resumes work that a crash interrupted, and {@code booking.audit} compares payments with bookings
 * and seats.
 *
 * <p>Depends on {@code auth}, {@code directory}, {@code journal}, {@code payment}, {@code raft},
 * {@code replica}, {@code seats} and {@code sharding}. It never decides who gets a seat: the seat
 * log does.
 */
@NullMarked
package dev.usher.booking;

import org.jspecify.annotations.NullMarked;
