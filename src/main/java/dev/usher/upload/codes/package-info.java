/**
 * Reads lists of promo codes ({@link dev.usher.upload.codes.CodeFile}) and of vouchers.
 *
 * <p>Depends on {@code upload.table} and the limits of {@code seats}. Does no I/O.
 */
@NullMarked
package dev.usher.upload.codes;

import org.jspecify.annotations.NullMarked;
