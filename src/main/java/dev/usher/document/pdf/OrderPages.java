package dev.usher.document.pdf;

import static dev.usher.document.pdf.TextPages.PLAIN;
import static dev.usher.document.pdf.TextPages.SMALL;
import static dev.usher.document.pdf.TextPages.STRONG;

import dev.usher.document.BookingPapers;
import dev.usher.document.OrderPapers;
import dev.usher.document.VoucherPaper;
import dev.usher.document.pdf.PdfSheet.Style;
import java.io.IOException;

/** The confirmation of an order, and a voucher on a roll. */
record OrderPages(TextPages pages) {
  void draw(OrderPapers papers) throws IOException {
    boolean isOpen = papers.order().isOpen();
    pages.begin(papers.house(), papers.title());
    pages.write(papers.date(), PLAIN, 14);
    var request = isOpen ? papers.paymentRequest() : papers.balance().request();
    pages.write(request, STRONG, request.isEmpty() ? 0 : 4);
    pages.write(papers.words().say(isOpen ? "order.open.note" : "order.note"), SMALL, 14);
    for (var part : papers.parts()) {
      pages.write(part.event().getDisplayName(), STRONG, 2);
      pages.write(BookingPapers.join("\n", papers.describe(part), papers.loss(part)), PLAIN, 14);
    }
    pages.writeSums(papers.sums(), PLAIN);
    pages.skip(14);
    if (!papers.summary().isEmpty()) {
      pages.write(papers.balance().heading(), STRONG, 2);
      pages.writeSums(papers.balance().sums(), PLAIN);
      pages.skip(14);
    }
    pages.write(String.join(", ", papers.house().seller()), SMALL, 0);
    pages.endPage();
  }

  void draw(VoucherPaper paper, String dedication) throws IOException {
    var words = paper.words();
    pages.begin(paper.house(), words.say("voucher.heading"));
    pages.writeLarge(paper.value(), 29, 10);
    pages.write(dedication, new Style(14, false, PdfSheet.INK), 6);
    pages.qrCode(paper.code(), words.say("voucher.qr"));
    pages.writeLarge(paper.code(), 13, 4);
    pages.write(paper.lastDay(), STRONG, 14);
    pages.write(words.say("voucher.use", paper.house().shopUrl()), PLAIN, 8);
    pages.write(
        BookingPapers.join(" · ", paper.title(), String.join(", ", paper.house().seller())),
        SMALL,
        0);
    pages.endPage();
  }
}
