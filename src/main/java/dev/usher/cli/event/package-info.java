/**
 * Commands for events and venues. Start with {@link dev.usher.cli.event.CatalogCommands}. Depends
 * on the client, the terminal and the base classes of commands.
 */
@NullMarked
package dev.usher.cli.event;

import org.jspecify.annotations.NullMarked;
