/**
 * The replicated state of the system group: accounts, guests, sessions, payment methods, the house,
 * tills, waiting rooms, keys, webhook endpoints and the journal of persistent actors.
 *
 * <p>Start with {@link dev.usher.directory.AccountDirectoryState}, which applies the commands of
 * {@code directory_command.proto}. Other packages use {@link
 * dev.usher.directory.AccountDirectoryClient}.
 *
 * <p>Depends on {@code raft} and {@code replica}. The state depends on the log alone: no clocks,
 * random numbers or password hashing here; the results come with the commands.
 */
@NullMarked
package dev.usher.directory;

import org.jspecify.annotations.NullMarked;
