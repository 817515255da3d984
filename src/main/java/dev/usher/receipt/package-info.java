/**
 * Receipts and credit notes as documents, and sums of the ledger. Pure values. Start with {@link
 * dev.usher.receipt.ReceiptDocument}. Depends on the ledger's records and the house's settings.
 */
@NullMarked
package dev.usher.receipt;

import org.jspecify.annotations.NullMarked;
