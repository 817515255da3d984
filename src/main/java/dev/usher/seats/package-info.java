/**
 * Venues, events, seats, holds, bookings and tickets, as other packages see them. They propose
 * commands through {@link dev.usher.seats.SeatGroups} and read {@link
 * dev.usher.seats.SeatGroupView}.
 *
 * <p>{@code seats.state} has the replicated state behind it, and {@code seats.plan} the geometry of
 * seating plans. Nothing here reads a clock or random numbers: times and ids come with the
 * commands.
 *
 * <p>Depends on {@code raft} and {@code replica}.
 */
@NullMarked
package dev.usher.seats;

import org.jspecify.annotations.NullMarked;
