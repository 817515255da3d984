/**
 * The application layer. This package has what all services share: routing, authorization,
 * deadlines and errors. Start with {@link dev.usher.grpc.RpcRegistry} and {@link
 * dev.usher.grpc.CallContext}. The services are in the packages below, which depend on this one and
 * never the other way round.
 *
 * <p>A handler runs on a virtual thread: it checks its request, reads, proposes and answers. Rules
 * that need several groups, or the caller's role or network, belong in a handler. A rule that must
 * hold against concurrent calls belongs in a group's state machine.
 *
 * <p>Depends on {@code auth}, {@code directory}, {@code payment}, {@code replica} and {@code
 * seats}.
 */
@NullMarked
package dev.usher.grpc;

import org.jspecify.annotations.NullMarked;
