/**
 * Plays an on-sale: strangers who make the requests of the shop's pages. Start with {@link
 * dev.usher.tools.onsale.Rush}.
 */
@NullMarked
package dev.usher.tools.onsale;

import org.jspecify.annotations.NullMarked;
