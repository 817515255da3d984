/**
 * Reads uploaded pictures, seating plans and tables in a child process, so that no file can use up
 * a node's memory or time. Start with {@link dev.usher.upload.Uploads}.
 *
 * <p>Depends on the readers in {@code upload.picture} and {@code upload.planfile}.
 */
@NullMarked
package dev.usher.upload;

import org.jspecify.annotations.NullMarked;
