/**
 * Backups: saving the snapshots of running groups or of a stopped node, checking them, and
 * restoring the data directory of a new cluster's nodes from them.
 *
 * <p>Start with {@link dev.usher.backup.SavedSnapshot}, which says what a backup is.
 *
 * <p>Depends on {@code raft}, {@code raft.log} and {@code replica}, and on {@code seats} and {@code
 * directory} for the content of their snapshots.
 */
@NullMarked
package dev.usher.backup;

import org.jspecify.annotations.NullMarked;
