/** {@code usher ticket import} and {@code usher import}. */
@NullMarked
package dev.usher.cli.imports;

import org.jspecify.annotations.NullMarked;
