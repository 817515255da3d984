/** {@code usher ticket import}. */
@NullMarked
package dev.usher.cli.imports;

import org.jspecify.annotations.NullMarked;
