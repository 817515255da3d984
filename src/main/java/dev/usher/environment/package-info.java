/**
 * Time, timers, threads and randomness of a node's application: {@link
 * dev.usher.environment.Environment}. {@link dev.usher.environment.Backoff} says how long to wait
 * before another attempt, and {@link dev.usher.environment.Directories} deletes a directory. {@link
 * dev.usher.environment.Supervision} decides what happens when an actor fails.
 *
 * <p>Depends on no other package, and may be used by all but the state machines.
 */
@NullMarked
package dev.usher.environment;

import org.jspecify.annotations.NullMarked;
