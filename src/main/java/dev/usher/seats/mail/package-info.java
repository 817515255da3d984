/**
 * How far the mail of a seat group has got, as replicated state. Start with {@link
 * dev.usher.seats.mail.MailTables}. The sender is in {@code mail.outbox}.
 *
 * <p>Depends on {@code seats.table} and {@code seats.ledger}.
 */
@NullMarked
package dev.usher.seats.mail;

import org.jspecify.annotations.NullMarked;
