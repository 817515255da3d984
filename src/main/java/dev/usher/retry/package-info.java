/**
 * How long to wait before another attempt: {@link dev.usher.retry.Backoff}.
 *
 * <p>Depends on no other package, and may be used by all.
 */
@NullMarked
package dev.usher.retry;

import org.jspecify.annotations.NullMarked;
