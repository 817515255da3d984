/**
 * Plays the life of a cluster on real replicas, disks and links in one JVM: growth, replacements,
 * restores, faults and an operator's mistakes. Start with {@link dev.usher.life.Life}.
 */
@NullMarked
package dev.usher.life;

import org.jspecify.annotations.NullMarked;
