/**
 * The continuous copy: each node sends its committed entries, encrypted, to a bucket or a directory
 * (docs/internals/continuous-copy.md).
 *
 * <p>Start with {@link dev.usher.backup.copy.ContinuousCopy}, which writes it. {@link
 * dev.usher.backup.copy.CopyReader} reads it. Depends on {@code backup} and {@code replica}, and on
 * {@code seats} to tell a restored cluster.
 */
@NullMarked
package dev.usher.backup.copy;

import org.jspecify.annotations.NullMarked;
