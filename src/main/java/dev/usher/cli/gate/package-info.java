/**
 * The commands of the gate. Start with {@link dev.usher.cli.gate.GateCommands}.
 *
 * <p>Depends on the other parts of the command line, and on the public API.
 */
@NullMarked
package dev.usher.cli.gate;

import org.jspecify.annotations.NullMarked;
