/**
 * The wishes on the waiting lists of events. Start with {@link dev.usher.seats.waitlist.WishTable};
 * {@code seats.state.WaitlistHandler} makes the offers. Depends on the seat messages and tables.
 */
@NullMarked
package dev.usher.seats.waitlist;

import org.jspecify.annotations.NullMarked;
