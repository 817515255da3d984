/**
 * Reads what people type, paste and save: names, email addresses, amounts, times and text files.
 * Start with {@link dev.usher.text.Names}. Input with one meaning is accepted; anything else throws
 * {@link dev.usher.text.InvalidTextException}.
 *
 * <p>Depends only on {@code error}, and may be used by all. Results depend on the JDK's Unicode and
 * zone tables, so a state machine must not call it while it applies an entry.
 */
@NullMarked
package dev.usher.text;

import org.jspecify.annotations.NullMarked;
