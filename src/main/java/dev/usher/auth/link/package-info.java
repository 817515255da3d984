/**
 * The tokens of mailed links: to open a booking, confirm an address or choose a new password. Each
 * is an HMAC with one replicated secret, so making a link writes nothing.
 *
 * <p>Start with {@link dev.usher.auth.link.LinkKind}.
 *
 * <p>Depends on {@code raft}, {@code replica} and {@code directory}. Tokens must never be logged.
 */
@NullMarked
package dev.usher.auth.link;

import org.jspecify.annotations.NullMarked;
