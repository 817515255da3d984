/**
 * What a buyer has and owes, as every reader prints it. Start with {@link
 * dev.usher.seats.purchase.Purchase}. Nothing here is stored, and no state machine depends on it.
 */
@NullMarked
package dev.usher.seats.purchase;

import org.jspecify.annotations.NullMarked;
