/**
 * The services for the house's own programs: API keys and webhook endpoints. Start with {@link
 * dev.usher.grpc.integration.ApiKeyGrpcService}.
 */
@NullMarked
package dev.usher.grpc.integration;

import org.jspecify.annotations.NullMarked;
