/**
 * The checks of {@code usher doctor} and the office. Start with {@link
 * dev.usher.grpc.setup.Diagnosis}, which lists all that can be found. {@link
 * dev.usher.grpc.setup.FaultWatch} runs them unasked.
 *
 * <p>Depends on {@code grpc}, {@code mail}, {@code backup}, {@code seats}, {@code directory} and
 * {@code replica}.
 */
@NullMarked
package dev.usher.grpc.setup;

import org.jspecify.annotations.NullMarked;
