/**
 * Receipts and credit notes as documents, and sums of the ledger. Pure values. Start with {@link
 * dev.usher.document.receipt.ReceiptDocument}. Depends on the ledger's records and the house's
 * settings.
 */
@NullMarked
package dev.usher.document.receipt;

import org.jspecify.annotations.NullMarked;
