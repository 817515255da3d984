/**
 * The words and the layout of mails. Start with {@link dev.usher.mail.letter.Letter}, and then read
 * {@link dev.usher.mail.letter.BookingLetters}.
 *
 * <p>Depends on {@code document}, {@code seats} and {@code mail.transport}.
 */
@NullMarked
package dev.usher.mail.letter;

import org.jspecify.annotations.NullMarked;
