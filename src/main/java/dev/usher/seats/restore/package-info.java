/**
 * Opens a seat group after a restore. Start with {@link dev.usher.seats.restore.RestoreModule}.
 * Depends on the core, holds and sales.
 */
@NullMarked
package dev.usher.seats.restore;

import org.jspecify.annotations.NullMarked;
