/**
 * Tickets and receipts as PDF. Start with {@link dev.usher.document.pdf.PdfPrinter}.
 *
 * <p>Depends on {@code document}, {@code document.receipt} and {@code ticket}.
 */
@NullMarked
package dev.usher.document.pdf;

import org.jspecify.annotations.NullMarked;
