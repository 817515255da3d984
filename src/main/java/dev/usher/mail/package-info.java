/**
 * Mail to buyers. {@link dev.usher.mail.AccountMails} sends what a caller asks for at once; {@code
 * mail.outbox} sends what the ledger calls for.
 *
 * <p>Depends on {@code mail.letter}, {@code mail.transport} and {@code document}.
 */
@NullMarked
package dev.usher.mail;

import org.jspecify.annotations.NullMarked;
