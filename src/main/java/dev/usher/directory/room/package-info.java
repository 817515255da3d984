/**
 * Waiting rooms in the replicated state of the system group.
 *
 * <p>Start with {@link dev.usher.directory.room.RoomTable}, which applies the commands of {@code
 * directory_room.proto}. Depends on {@code directory.draw}.
 */
@NullMarked
package dev.usher.directory.room;

import org.jspecify.annotations.NullMarked;
