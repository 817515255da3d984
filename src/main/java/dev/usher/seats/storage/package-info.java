/**
 * Keeps the part of a seat group's state that grows with history outside the heap. Start with
 * {@link dev.usher.seats.storage.ScratchFile}. Knows nothing about seats or bookings.
 */
@NullMarked
package dev.usher.seats.storage;

import org.jspecify.annotations.NullMarked;
