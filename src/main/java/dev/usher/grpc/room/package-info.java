/**
 * RoomService: the public API of waiting rooms.
 *
 * <p>Start with {@link dev.usher.grpc.room.RoomGrpcService}. Depends on {@code room} and {@code
 * grpc}.
 */
@NullMarked
package dev.usher.grpc.room;

import org.jspecify.annotations.NullMarked;
