/**
 * Sales at the counter in a seat group: their money, reservations, payouts, and the totals of
 * shifts. Start with {@link dev.usher.seats.counter.CounterMoney}; {@code CounterHandler} in {@code
 * seats.state} applies the commands. Depends on the seat messages and tables.
 */
@NullMarked
package dev.usher.seats.counter;

import org.jspecify.annotations.NullMarked;
