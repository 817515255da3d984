/** What a seat group knows of waiting rooms: {@link dev.usher.seats.room.TurnRule}. */
@NullMarked
package dev.usher.seats.room;

import org.jspecify.annotations.NullMarked;
