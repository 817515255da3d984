/**
 * Hands a finished mail to an SMTP relay, or writes it to a directory. Start with {@link
 * dev.usher.mail.transport.MailTransport}.
 *
 * <p>Depends only on {@code text}.
 */
@NullMarked
package dev.usher.mail.transport;

import org.jspecify.annotations.NullMarked;
