/**
 * Imports customers from a file. Start with {@link dev.usher.cli.customer.ImportCustomersCommand}.
 *
 * <p>Depends on the other parts of the command line, the reader of tables, and the public API.
 */
@NullMarked
package dev.usher.cli.customer;

import org.jspecify.annotations.NullMarked;
