/**
 * Prices an order, and takes it across the seat groups. Start with {@link
 * dev.usher.booking.order.OrderSaga}.
 */
@NullMarked
package dev.usher.booking.order;

import org.jspecify.annotations.NullMarked;
