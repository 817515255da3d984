/**
 * Gets a node's code compiled before its buyers come, by selling tickets in a throw-away cluster
 * inside its process. Start with {@link dev.usher.tools.rehearsal.RehearsalKeeper}.
 */
@NullMarked
package dev.usher.tools.rehearsal;

import org.jspecify.annotations.NullMarked;
