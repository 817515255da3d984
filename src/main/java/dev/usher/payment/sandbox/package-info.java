/**
 * The payment sandbox: a local server with the part of Stripe's API that Usher needs, for
 * development and tests. Start with {@link dev.usher.payment.sandbox.PaymentSandbox}. A request
 * goes through {@code SandboxApi} to {@code PostRequestHandler} or {@code GetRequestHandler}, and
 * {@code SandboxLedger} writes its result to disk before it is answered.
 *
 * <p>Depends on {@code payment.stripe} for webhook signatures and currencies. Card numbers are
 * never written to disk or logged.
 */
@NullMarked
package dev.usher.payment.sandbox;

import org.jspecify.annotations.NullMarked;
