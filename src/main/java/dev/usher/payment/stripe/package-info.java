/**
 * Client of Stripe's API, which the payment sandbox speaks as well. Start with {@link
 * dev.usher.payment.stripe.StripeProvider}.
 *
 * <p>Depends on {@code payment}. A missing response is never treated as a decline, and messages
 * never contain the secret key or a card number.
 */
@NullMarked
package dev.usher.payment.stripe;

import org.jspecify.annotations.NullMarked;
