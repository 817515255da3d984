/**
 * What a house needs before its first sale, for {@code usher doctor} and the office. Start with
 * {@link dev.usher.grpc.setup.Diagnosis}, which lists all that can be found.
 *
 * <p>Depends on {@code grpc}, {@code directory} and {@code replica}.
 */
@NullMarked
package dev.usher.grpc.setup;

import org.jspecify.annotations.NullMarked;
