package dev.usher.mail.letter;

import dev.usher.document.BalanceWording;
import dev.usher.document.InvoicePapers;
import dev.usher.document.Letterhead;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.document.pdf.PdfPrinter.Paper;

/**
 * Writes the mail that sends an invoice again. It has no link and no ticket, so that its reader can
 * pass it on to those who pay.
 */
public final class InvoiceLetter {
  private InvoiceLetter() {}

  public static Letter write(InvoicePapers invoice, PdfPrinter printer) {
    var words = invoice.words();
    var balance = invoice.balance();
    var letter = begin(invoice.house(), balance, invoice.title());
    for (var entry : invoice.entries()) {
      letter.subheading(entry.title()).paragraph(entry.text());
    }
    letter.paragraph(balance.summary()).note(words.say("invoice.attached"));
    return attach(letter, invoice, printer);
  }

  /** For a reader who may not see the sums, since a part of the purchase has another address. */
  public static Letter withoutSums(Letterhead house, BalanceWording balance) {
    return begin(house, balance, balance.words().say("invoice", balance.reference()));
  }

  private static Letter begin(Letterhead house, BalanceWording balance, String title) {
    var words = balance.words();
    var subject = balance.isOverdue() ? words.say("invoice.overdue.subject", title) : title;
    return new Letter(house, words, subject)
        .heading(subject)
        .paragraph(balance.outcome())
        .paragraph(balance.isUnpaid() ? words.say("invoice.crossed") : "");
  }

  /** An invoice is always a file of its own, with the receipts that belong to it. */
  public static Letter attach(Letter letter, InvoicePapers invoice, PdfPrinter printer) {
    return letter.attach(
        invoice.fileName(), BookingLetters.PDF, printer.printInvoice(invoice, Paper.A4));
  }
}
