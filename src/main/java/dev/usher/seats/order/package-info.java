/**
 * Orders and vouchers, in the first group, and the locks of their holds, in any. Start with {@link
 * dev.usher.seats.order.OrderModule}.
 */
@NullMarked
package dev.usher.seats.order;

import org.jspecify.annotations.NullMarked;
