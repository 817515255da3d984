/**
 * Runs waiting rooms: announces them, enters buyers, fetches the beacon and paces the turns.
 *
 * <p>Start with {@link dev.usher.room.WaitingRooms}. Depends on {@code directory}, {@code seats}
 * and {@code directory.draw}. Turns are checked by {@code booking.TurnCheck}.
 */
@NullMarked
package dev.usher.room;

import org.jspecify.annotations.NullMarked;
