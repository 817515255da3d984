/**
 * Orders by card: their attempts, commits and refusals, and what the provider has settled. Start
 * with {@link dev.usher.seats.sale.SaleModule}.
 */
@NullMarked
package dev.usher.seats.sale;

import org.jspecify.annotations.NullMarked;
