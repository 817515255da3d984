/** CounterService. Start with {@link dev.usher.grpc.counter.CounterGrpcService}. */
@NullMarked
package dev.usher.grpc.counter;

import org.jspecify.annotations.NullMarked;
