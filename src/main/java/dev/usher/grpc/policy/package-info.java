/**
 * Who may call each method of the API, and at what cost, read from the protos. Start with {@link
 * dev.usher.grpc.policy.MethodPolicy}. Depends on the roles of {@code auth}.
 */
@NullMarked
package dev.usher.grpc.policy;

import org.jspecify.annotations.NullMarked;
