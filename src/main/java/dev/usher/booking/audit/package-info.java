/**
 * Compares payments, bookings and seats. Start with {@link
 * dev.usher.booking.audit.BookingInvariantChecker}, the comparison as a pure function; {@code
 * PaymentReconciliation} reads its input.
 *
 * <p>Depends on {@code booking}, {@code booking.recovery}, {@code payment}, {@code replica} and
 * {@code seats}. Changes nothing, except that a repair voids authorizations that no booking will
 * use.
 */
@NullMarked
package dev.usher.booking.audit;

import org.jspecify.annotations.NullMarked;
