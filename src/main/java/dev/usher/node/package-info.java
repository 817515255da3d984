/**
 * The process of one node: it starts the parts in the packages below, and stops them in reverse.
 * Start with {@link dev.usher.node.Node}. May use every package; nothing but {@code Main}, {@code
 * setup} and the tools depends on it.
 *
 * <p>Logback configurations name {@link dev.usher.node.JsonLogEncoder}, so that class keeps its
 * name and package.
 */
@NullMarked
package dev.usher.node;

import org.jspecify.annotations.NullMarked;
