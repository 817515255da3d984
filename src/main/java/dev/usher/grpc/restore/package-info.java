/**
 * Opens a restored cluster, and serves its lost payments. Start with {@link
 * dev.usher.grpc.restore.RestoreGrpcService}. Depends on {@code backup} and {@code booking}.
 */
@NullMarked
package dev.usher.grpc.restore;

import org.jspecify.annotations.NullMarked;
