/**
 * The client port: routing, authorization, deadlines and errors, shared by all gRPC services. Start
 * with {@link dev.usher.grpc.RpcRegistry} and {@link dev.usher.grpc.CallContext}. The services are
 * in the packages below, which depend on this one and never the other way round. Translates between
 * the public API and the actors; business rules belong in the actors.
 *
 * <p>Depends on {@code auth}, {@code directory}, {@code payment}, {@code replica} and {@code
 * seats}.
 */
@NullMarked
package dev.usher.grpc;

import org.jspecify.annotations.NullMarked;
