/**
 * What the house issues from its records: buyers' papers, reports and bookkeeping. This package has
 * the content and wording of tickets, bills, vouchers and calendar files. Start with {@link
 * dev.usher.document.BookingPapers}.
 *
 * <p>{@code document.receipt} has receipts and the ledger's sums, {@code document.statement} the
 * bookkeeping rules, {@code document.sheet} the reports as CSV and xlsx, and {@code document.pdf}
 * prints the papers.
 *
 * <p>Reads the seat groups and the directory, and changes neither.
 */
@NullMarked
package dev.usher.document;

import org.jspecify.annotations.NullMarked;
