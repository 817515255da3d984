/**
 * Starts a node's Raft groups, and reports their status. Start with {@link
 * dev.usher.node.groups.ReplicatedGroups}.
 */
@NullMarked
package dev.usher.node.groups;

import org.jspecify.annotations.NullMarked;
