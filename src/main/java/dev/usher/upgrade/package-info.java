/**
 * What earlier releases stored and offered, and how it maps to this one. No other package knows an
 * old format or an old name; each calls one class here at the place where it reads or prints.
 *
 * <p>The releases are the commits 390c0d1, the "first release", and 93086102. Stored data is
 * converted message by message while it is read, and never rewritten in place. Start with {@link
 * dev.usher.upgrade.FirstReleaseSnapshots}.
 *
 * <p>Depends on the stored messages, not on the tables that are made of them.
 */
@NullMarked
package dev.usher.upgrade;

import org.jspecify.annotations.NullMarked;
