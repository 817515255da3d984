/**
 * The command line {@code bin/usher}, and the commands of buyers, organizers and finance, one class
 * per subject. Start with {@link dev.usher.cli.UsherCli}.
 *
 * <p>{@code cli.operations} has the operator commands, {@code cli.command} the shared code, {@code
 * cli.client} the gRPC client, {@code cli.term} the terminal, and {@code cli.local} the processes
 * on this machine.
 *
 * <p>Commands use the public gRPC API only, except those of {@code cli.operations} that read files
 * of a node. {@code dev.usher.tools} adds commands through {@code UsherCli.run}; nothing here
 * depends on it.
 */
@NullMarked
package dev.usher.cli;

import org.jspecify.annotations.NullMarked;
