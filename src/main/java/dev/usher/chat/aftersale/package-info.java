/**
 * Requests about a booking that exists. Start with {@link dev.usher.chat.aftersale.AfterSaleTopic}.
 */
@NullMarked
package dev.usher.chat.aftersale;

import org.jspecify.annotations.NullMarked;
