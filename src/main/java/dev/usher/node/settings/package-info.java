/**
 * Reads and checks a node's configuration before anything is started. Start with {@link
 * dev.usher.node.settings.NodeSettings}. Uses no other package of {@code node}.
 */
@NullMarked
package dev.usher.node.settings;

import org.jspecify.annotations.NullMarked;
