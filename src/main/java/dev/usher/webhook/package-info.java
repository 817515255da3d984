/**
 * Delivers the ledger's records to webhook endpoints, at least once and in order (G23). The
 * endpoints are in the system group, their cursors in the seat groups. Start with {@link
 * dev.usher.webhook.WebhookDispatcher}.
 */
@NullMarked
package dev.usher.webhook;

import org.jspecify.annotations.NullMarked;
