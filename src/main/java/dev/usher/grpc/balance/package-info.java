/**
 * Puts the balances of purchases and subscriptions into responses. Start with {@link
 * dev.usher.grpc.balance.BalanceMessages}.
 *
 * <p>Depends on {@code grpc} and {@code seats}, and on no service.
 */
@NullMarked
package dev.usher.grpc.balance;

import org.jspecify.annotations.NullMarked;
