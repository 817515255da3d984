/**
 * Creates and connects everything between the groups and the client port: actors, mail and the
 * payment provider's client. A node and the simulator of the house run the same code. Start with
 * {@link dev.usher.node.application.ApplicationActors}.
 */
@NullMarked
package dev.usher.node.application;

import org.jspecify.annotations.NullMarked;
