/**
 * Commands that give sold tickets other seats. Start with {@link
 * dev.usher.cli.exchange.MoveTicketCommand}.
 *
 * <p>Depends on {@code cli.client}, {@code cli.command} and {@code cli.term}.
 */
@NullMarked
package dev.usher.cli.exchange;

import org.jspecify.annotations.NullMarked;
