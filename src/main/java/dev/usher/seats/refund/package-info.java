/**
 * Returned tickets, credits, and cancelled bookings and events. Start with {@link
 * dev.usher.seats.refund.RefundModule}.
 */
@NullMarked
package dev.usher.seats.refund;

import org.jspecify.annotations.NullMarked;
