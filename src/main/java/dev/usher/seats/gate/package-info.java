/**
 * Scans at the gate: redemptions, conflicts and their undoing (G21). Start with {@link
 * dev.usher.seats.gate.GateModule}.
 */
@NullMarked
package dev.usher.seats.gate;

import org.jspecify.annotations.NullMarked;
