/**
 * Reads a list of promo codes: {@link dev.usher.upload.codes.CodeFile}.
 *
 * <p>Depends on {@code upload.table} and the limits of {@code seats.promo}. Does no I/O.
 */
@NullMarked
package dev.usher.upload.codes;

import org.jspecify.annotations.NullMarked;
