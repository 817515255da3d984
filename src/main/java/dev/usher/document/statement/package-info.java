/**
 * The ledger in debit and credit (docs/guides/statement.md). Start with {@link
 * dev.usher.document.statement.PostingRules}. It reads only ledger records, and stores nothing.
 */
@NullMarked
package dev.usher.document.statement;

import org.jspecify.annotations.NullMarked;
