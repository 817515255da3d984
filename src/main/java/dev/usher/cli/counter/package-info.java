/**
 * {@code usher counter} and {@code usher shift}. Start with {@link
 * dev.usher.cli.counter.CounterCommands}.
 */
@NullMarked
package dev.usher.cli.counter;

import org.jspecify.annotations.NullMarked;
