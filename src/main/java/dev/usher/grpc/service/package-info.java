/**
 * Makes and connects all services of the client port, and has those for accounts, the assistant and
 * health. Start with {@link dev.usher.grpc.service.EdgeServices}.
 *
 * <p>Depends on all packages of {@code grpc}, and on the applications that they serve.
 */
@NullMarked
package dev.usher.grpc.service;

import org.jspecify.annotations.NullMarked;
