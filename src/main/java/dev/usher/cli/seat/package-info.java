/** The options by which holds, bookings and sales at the counter name seats and their kinds. */
@NullMarked
package dev.usher.cli.seat;

import org.jspecify.annotations.NullMarked;
