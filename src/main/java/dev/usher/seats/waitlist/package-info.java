/**
 * The wishes on waiting lists, and their offers. Start with {@link
 * dev.usher.seats.waitlist.WaitlistModule}.
 */
@NullMarked
package dev.usher.seats.waitlist;

import org.jspecify.annotations.NullMarked;
