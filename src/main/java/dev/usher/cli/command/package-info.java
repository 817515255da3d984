/**
 * Code shared by all commands: context, common options, session, errors and exit codes. Start with
 * {@link dev.usher.cli.command.ApiCommand}, the base of every command that calls the cluster.
 *
 * <p>Depends on {@code cli.client} and {@code cli.term}.
 */
@NullMarked
package dev.usher.cli.command;

import org.jspecify.annotations.NullMarked;
