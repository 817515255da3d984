/**
 * {@code usher bench}: throughput and latency of bookings. Start with {@link
 * dev.usher.tools.bench.BookingBench}.
 *
 * <p>Depends on {@code cli} and {@code tools.scenario}. {@link
 * dev.usher.tools.bench.AotTrainingRun} runs the same load inside one JVM for the build's AOT
 * cache, and is the only class here that may use {@code dev.usher.node}. {@link
 * dev.usher.tools.bench.CommandTrainingRun} fills the command line's cache.
 */
@NullMarked
package dev.usher.tools.bench;

import org.jspecify.annotations.NullMarked;
