/**
 * How far mail and webhooks have got. Start with {@link dev.usher.seats.outbox.OutboxModule}. The
 * senders are in {@code mail.outbox} and {@code webhook}.
 */
@NullMarked
package dev.usher.seats.outbox;

import org.jspecify.annotations.NullMarked;
