/**
 * Accounts, guests, passwords, sessions and roles.
 *
 * <p>Start with {@link dev.usher.auth.AuthActor} and its {@link dev.usher.auth.AuthActorMessages}.
 *
 * <p>Depends on {@code raft}, {@code replica} and {@code directory}. Passwords and tokens must
 * never be logged.
 */
@NullMarked
package dev.usher.auth;

import org.jspecify.annotations.NullMarked;
