/**
 * Scans at the gate in a seat group: redemptions, conflicts and their undoing (G21). Start with
 * {@link dev.usher.seats.gate.ScanRules}.
 *
 * <p>Depends on the declared tables, and reaches bookings only through {@code ScanRules.Bookings}.
 */
@NullMarked
package dev.usher.seats.gate;

import org.jspecify.annotations.NullMarked;
