package dev.usher.document.pdf;

import static dev.usher.document.pdf.TextPages.PLAIN;
import static dev.usher.document.pdf.TextPages.SMALL;
import static dev.usher.document.pdf.TextPages.STRONG;

import dev.usher.document.BookingPapers;
import dev.usher.seats.booking.Invoices;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A bill as a letter, and the page that adds up several invoices. */
record BillPages(TextPages pages) {
  void draw(PdfPrinter.AddressedBill letter) throws IOException {
    var papers = letter.papers();
    pages.begin(papers.house(), letter.addressee(), papers.title());
    pages.write(papers.introduction(), PLAIN, 6);
    pages.write(papers.request(), STRONG, 12);
    for (var entry : papers.entries()) {
      pages.write(entry.title(), STRONG, 2);
      for (var line : entry.lines()) {
        pages.write(line, PLAIN, 0);
      }
      pages.write("", PLAIN, 10);
    }
    for (var sum : papers.sums()) {
      pages.write(sum.label() + ": " + sum.amount(), PLAIN, 2);
    }
    pages.write("", PLAIN, 8);
    pages.write(papers.transfer(), PLAIN, 4);
    pages.write(papers.words().say("bill.note"), SMALL, 8);
    if (!letter.link().isEmpty()) {
      pages.qrCode(
          papers.house().shopUrl() + letter.link(),
          papers.words().say("bill.qr"),
          papers.words().say("bill.qr"));
    }
    pages.endPage();
  }

  /**
   * @param open bookings with an open invoice
   */
  void drawTotal(List<BookingPapers> open) throws IOException {
    var first = open.getFirst();
    var words = first.words();
    var buyer = first.receipts().getFirst().buyer();
    pages.begin(
        first.house(),
        BookingPapers.join("\n", buyer.getDisplayName(), buyer.getPostalAddress()),
        words.say("invoices"));
    var total = new TreeMap<String, Long>();
    for (var each : open) {
      var invoice = each.receipts().getFirst();
      long minor = Invoices.open(each.booking());
      total.merge(invoice.currency(), minor, Long::sum);
      pages.write(words.say("invoice", invoice.number()), STRONG, 2);
      pages.write(
          each.event().getDisplayName()
              + " · "
              + words.dayAndTime(each.start())
              + "\n"
              + words.say("invoice.open", each.money(minor), words.date(invoice.dueTime())),
          PLAIN,
          10);
    }
    pages.write(words.say("total") + ": " + words.money(total), STRONG, 6);
    var numbers =
        open.stream()
            .map(each -> each.receipts().getFirst().number())
            .collect(Collectors.joining(", "));
    pages.write(
        words.say("invoice.to", numbers, first.receipts().getFirst().seller().getBankAccount()),
        PLAIN,
        4);
    pages.write(words.say("invoices.note"), SMALL, 0);
    pages.endPage();
  }
}
