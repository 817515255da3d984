/**
 * The reasons of errors, for all layers: {@link dev.usher.error.ErrorReason}. Depends on nothing.
 */
@NullMarked
package dev.usher.error;

import org.jspecify.annotations.NullMarked;
