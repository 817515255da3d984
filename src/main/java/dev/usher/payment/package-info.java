/**
 * Payments. Start with {@link dev.usher.payment.PaymentProvider}: what a card acquirer does and the
 * outcomes it can have. The node calls it through {@code PaymentClient} and {@code PaymentActor};
 * {@code payment.stripe} implements it, and {@code payment.sandbox} is a local server with the same
 * API.
 *
 * <p>Depends on {@code environment.trace} only. Card numbers are never stored or logged.
 */
@NullMarked
package dev.usher.payment;

import org.jspecify.annotations.NullMarked;
