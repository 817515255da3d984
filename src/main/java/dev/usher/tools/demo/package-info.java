/**
 * {@code usher demo}: 30 buyers compete for one seat, and the leader is killed while buyers book.
 * Start with {@link dev.usher.tools.demo.Demo}.
 *
 * <p>Depends on {@code cli}, {@code tools.scenario} and {@code tools.onsale}.
 */
@NullMarked
package dev.usher.tools.demo;

import org.jspecify.annotations.NullMarked;
