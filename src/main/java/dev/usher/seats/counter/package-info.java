/**
 * Sales at the counter: reservations, payouts, and the totals of shifts. Start with {@link
 * dev.usher.seats.counter.CounterModule}.
 */
@NullMarked
package dev.usher.seats.counter;

import org.jspecify.annotations.NullMarked;
