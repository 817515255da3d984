/**
 * Completes work left unfinished by a crash or failure. Start with {@link
 * dev.usher.booking.recovery.RecoveryActor}; each kind of unfinished work is a {@code
 * RecoveryTask}.
 *
 * <p>Depends on {@code booking}, {@code payment}, {@code seats} and {@code sharding}.
 */
@NullMarked
package dev.usher.booking.recovery;

import org.jspecify.annotations.NullMarked;
