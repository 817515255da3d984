/** {@code usher waitlist}. Start with {@link dev.usher.cli.waitlist.WaitlistCommands}. */
@NullMarked
package dev.usher.cli.waitlist;

import org.jspecify.annotations.NullMarked;
