/** How far each webhook endpoint has got in a seat group's ledger. */
@NullMarked
package dev.usher.seats.webhook;

import org.jspecify.annotations.NullMarked;
