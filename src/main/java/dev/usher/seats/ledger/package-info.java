/**
 * The ledger of a seat group, and the arithmetic of its lines. Start with {@link
 * dev.usher.seats.ledger.Ledger}. Depends on scratch files, prices and the state machine's digest.
 */
@NullMarked
package dev.usher.seats.ledger;

import org.jspecify.annotations.NullMarked;
