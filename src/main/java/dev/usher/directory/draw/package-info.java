/**
 * The draw of a waiting room as anybody can recompute it: lots, their order, and the signed texts.
 *
 * <p>Start with {@link dev.usher.directory.draw.Lots}. Used by nodes and the command line; depends
 * on nothing.
 */
@NullMarked
package dev.usher.directory.draw;

import org.jspecify.annotations.NullMarked;
