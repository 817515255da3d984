/**
 * {@code usher setup}: turns a machine with the Debian package into a shop with one node, joins it
 * to a house, or rebuilds a house from the continuous copy. Start with {@link
 * dev.usher.setup.SetupCommand}. The other commands for root are {@link
 * dev.usher.setup.InviteCommand} and {@link dev.usher.setup.RecoverOperatorCommand}.
 *
 * <p>The set-up tests each answer with the node's own code, so this package depends on {@code node}
 * and {@code cli}.
 */
@NullMarked
package dev.usher.setup;

import org.jspecify.annotations.NullMarked;
