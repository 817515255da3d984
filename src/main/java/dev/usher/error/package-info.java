/**
 * The reasons of errors, for all layers: {@link dev.usher.error.ErrorReason}. {@link
 * dev.usher.error.FailureText} words an exception for an operator. Depends on nothing.
 */
@NullMarked
package dev.usher.error;

import org.jspecify.annotations.NullMarked;
