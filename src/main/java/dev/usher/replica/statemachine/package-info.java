/**
 * The state machine that a group replicates. Start reading with {@link
 * dev.usher.replica.statemachine.StateMachine}. {@link
 * dev.usher.replica.statemachine.StateMachineHost} applies log entries to one, and {@link
 * dev.usher.replica.statemachine.SnapshotContent} is its snapshot format.
 *
 * <p>May depend on {@code raft} and {@code replica}. No actors, no I/O, no clocks.
 */
@NullMarked
package dev.usher.replica.statemachine;

import org.jspecify.annotations.NullMarked;
