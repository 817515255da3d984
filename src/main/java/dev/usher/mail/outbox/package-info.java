/**
 * Sends the mail that the ledger calls for, at least once (G19). Start with {@link
 * dev.usher.mail.outbox.OutboxSender}.
 *
 * <p>A new kind of mail, such as a transfer or an offer, needs a {@code MailJob.Kind}, a case in
 * {@code MailRules} for its ledger record, and one in {@code BookingLetters} or {@code
 * OrderMailer}. {@code JobMailer.recipients} says who gets it.
 */
@NullMarked
package dev.usher.mail.outbox;

import org.jspecify.annotations.NullMarked;
