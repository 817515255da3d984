/**
 * Per-caller limits of a node. Start with {@link dev.usher.grpc.limit.CallLimiter}. Each node
 * counts separately, so a caller's total limit grows with the number of nodes it uses.
 *
 * <p>Depends on no other package.
 */
@NullMarked
package dev.usher.grpc.limit;

import org.jspecify.annotations.NullMarked;
