/**
 * The ways to pay that need steps outside the booking's own log entry. Start with {@link
 * dev.usher.booking.tender.Tender}.
 */
@NullMarked
package dev.usher.booking.tender;

import org.jspecify.annotations.NullMarked;
