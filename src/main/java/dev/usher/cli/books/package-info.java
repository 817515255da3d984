/**
 * {@code usher house}, {@code document.receipt} and {@code ledger}. Start with {@link
 * dev.usher.cli.books.LedgerCommand}. Depends on the public API and the other parts of {@code cli}.
 */
@NullMarked
package dev.usher.cli.books;

import org.jspecify.annotations.NullMarked;
