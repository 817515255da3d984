/**
 * Operator commands: members, certificates, snapshots, audit log, node configuration, and payment
 * sandbox faults. Each class is one group of {@code bin/usher}. Start with {@link
 * dev.usher.cli.operations.ClusterCommands}.
 */
@NullMarked
package dev.usher.cli.operations;

import org.jspecify.annotations.NullMarked;
