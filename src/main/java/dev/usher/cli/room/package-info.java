/**
 * {@code usher room} and {@code usher draw}.
 *
 * <p>Start with {@link dev.usher.cli.room.RoomCommands}. Depends on {@code directory.draw}, and on
 * no part of the server.
 */
@NullMarked
package dev.usher.cli.room;

import org.jspecify.annotations.NullMarked;
