/** {@code usher venue import}. Start with {@link dev.usher.cli.venue.ImportVenueCommand}. */
@NullMarked
package dev.usher.cli.venue;

import org.jspecify.annotations.NullMarked;
