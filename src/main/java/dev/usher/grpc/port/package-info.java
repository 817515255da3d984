/**
 * The client port's sockets, TLS and HTTP, on Vert.x and Netty. Requests leave this package, and
 * responses enter it, in Pekko's HTTP model, which Pekko gRPC's endpoints take.
 *
 * <p>Start with {@link dev.usher.grpc.port.ClientPort}. It knows no method and no page.
 */
@NullMarked
package dev.usher.grpc.port;

import org.jspecify.annotations.NullMarked;
