/**
 * The words and the layout of mails. Start with {@link dev.usher.mail.letter.Letter}.
 *
 * <p>Depends on {@code document} and {@code mail.transport}.
 */
@NullMarked
package dev.usher.mail.letter;

import org.jspecify.annotations.NullMarked;
