/**
 * Client of the public gRPC API with failover between nodes. Start with {@link
 * dev.usher.cli.client.UsherClient}. {@link dev.usher.cli.client.ClusterDiagnosis} says why a call
 * has no success.
 *
 * <p>Depends on the generated messages, gRPC, {@code tls} and {@code retry}. Commands, tools and
 * end-to-end tests use it.
 */
@NullMarked
package dev.usher.cli.client;

import org.jspecify.annotations.NullMarked;
