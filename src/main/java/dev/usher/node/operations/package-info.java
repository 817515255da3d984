/**
 * The operations port, with a node's readiness and metrics. Start with {@link
 * dev.usher.node.operations.OperationsServer}.
 */
@NullMarked
package dev.usher.node.operations;

import org.jspecify.annotations.NullMarked;
