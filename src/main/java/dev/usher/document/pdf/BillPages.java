package dev.usher.document.pdf;

import static dev.usher.document.pdf.TextPages.PLAIN;

import dev.usher.document.BillPapers;
import dev.usher.document.InvoicePapers;
import dev.usher.document.OrderPapers.Sum;
import dev.usher.document.pdf.PdfSheet.Style;
import java.io.IOException;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The letters: a bill, an invoice, and the cover page of posted tickets. */
record BillPages(TextPages pages) {
  /** A letter has the first of these sizes at which it fits one page, or else the first. */
  private static final List<Integer> FONT_SIZES = List.of(10, 9, 8, 7);

  /** A subscription with more dates has them in two columns. */
  private static final int MAX_DATES_IN_ONE_COLUMN = 12;

  /**
   * @param columns 1 for lines that wrap
   * @param sums the rows below the lines
   */
  private record Paragraph(
      List<String> lines, int columns, List<Sum> sums, Style style, float gap) {
    Paragraph(List<String> lines, int columns, Style style, float gap) {
      this(lines, columns, List.of(), style, gap);
    }

    Paragraph(List<Sum> sums, Style style, float gap) {
      this(List.of(), 1, sums, style, gap);
    }

    Paragraph(String text, Style style, float gap) {
      this(text.lines().toList(), 1, style, text.isEmpty() ? 0 : gap);
    }
  }

  void draw(PdfPrinter.AddressedBill letter, ZonedDateTime now) throws IOException {
    var papers = letter.papers();
    var link = papers.house().shopUrl() + letter.link();
    var caption = papers.words().say("bill.qr");
    pages.beginLetter(papers.house(), letter.addressee(), papers.words().date(now), papers.title());
    if (!letter.link().isEmpty() && !pages.isOnRoll()) {
      pages.codeBesideAddress(link, caption);
    }
    write(size -> body(papers, size));
    if (!letter.link().isEmpty() && pages.isOnRoll()) {
      pages.qrCode(link, caption, caption);
    }
    pages.endPage();
  }

  void draw(InvoicePapers invoice) throws IOException {
    var date = invoice.words().date(invoice.date());
    pages.beginLetter(invoice.house(), invoice.addressee(), date, invoice.title());
    if (pages.isOnRoll()) {
      pages.write(date, PLAIN, 6);
    }
    write(size -> body(invoice, size));
    pages.endPage();
  }

  private void write(Function<Integer, List<Paragraph>> bodyOfSize) throws IOException {
    var body =
        FONT_SIZES.stream()
            .map(bodyOfSize)
            .filter(each -> pages.isOnRoll() || height(each) <= pages.room())
            .findFirst()
            .orElseGet(() -> bodyOfSize.apply(FONT_SIZES.getFirst()));
    for (var each : body) {
      if (each.columns() > 1) {
        pages.writeColumns(each.lines(), each.columns(), each.style());
      } else {
        for (var line : each.lines()) {
          pages.write(line, each.style(), 0);
        }
      }
      pages.writeSums(each.sums(), each.style());
      pages.skip(each.gap());
    }
  }

  private static List<Paragraph> body(InvoicePapers invoice, float size) {
    var plain = new Style(size, false, PdfSheet.INK);
    var small = new Style(Math.max(7, size - 1), false, PdfSheet.MUTED);
    float gap = 0.7f * size;
    var body = new ArrayList<Paragraph>();
    body.add(new Paragraph(invoice.orderNumbers(), plain, gap));
    body.add(
        new Paragraph(
            invoice.balance().outcome(), new Style(size + 1, true, PdfSheet.INK), 2 * gap));
    for (var entry : invoice.entries()) {
      body.add(new Paragraph(entry.title(), new Style(size, true, PdfSheet.INK), 1));
      body.add(new Paragraph(entry.text(), plain, gap));
    }
    body.add(new Paragraph(invoice.earlierReceipts(), small, gap));
    body.add(new Paragraph(invoice.balance().sums(), plain, 2 * gap));
    body.add(new Paragraph(invoice.severalInvoices(), plain, gap));
    body.add(new Paragraph(invoice.words().say("order.invoice.note"), small, gap));
    return body;
  }

  private List<Paragraph> body(BillPapers papers, float size) {
    var plain = new Style(size, false, PdfSheet.INK);
    var strong = new Style(size + 1, true, PdfSheet.INK);
    var small = new Style(Math.max(7, size - 1), false, PdfSheet.MUTED);
    float gap = 0.7f * size;
    var body = new ArrayList<Paragraph>();
    body.add(new Paragraph(papers.introduction(), plain, gap));
    body.add(new Paragraph(papers.ownWords(), plain, gap));
    body.add(new Paragraph(papers.request(), strong, gap));
    for (var entry : papers.entries()) {
      body.add(new Paragraph(entry.title(), strong, 2));
      var lines = entry.lines();
      int dates = entry.shortDates().size();
      if (dates > MAX_DATES_IN_ONE_COLUMN && !pages.isOnRoll()) {
        body.add(
            new Paragraph(entry.shortDates(), 2, new Style(small.size(), false, PdfSheet.INK), 2));
        var seats = String.join("; ", lines.subList(dates, lines.size() - 1));
        lines = List.of(seats, lines.getLast());
      }
      body.add(new Paragraph(lines, 1, plain, gap));
    }
    body.add(new Paragraph(papers.sums(), plain, gap));
    body.add(new Paragraph(papers.transfer(), plain, gap));
    body.add(new Paragraph(papers.words().say("bill.note"), small, gap));
    return body;
  }

  private float height(List<Paragraph> body) {
    float height = 0;
    for (var each : body) {
      height +=
          each.gap()
              + each.sums().size() * each.style().lineHeight()
              + (each.columns() > 1
                  ? Math.ceilDiv(each.lines().size(), each.columns()) * each.style().lineHeight()
                  : pages.height(String.join("\n", each.lines()), each.style()));
    }
    return height;
  }

  void drawCover(PdfPrinter.AddressedTickets post, ZonedDateTime now) throws IOException {
    var first = post.bookings().getFirst();
    var words = first.words();
    pages.beginLetter(first.house(), post.addressee(), words.date(now), words.say("post.subject"));
    int count = post.bookings().stream().mapToInt(each -> each.tickets().size()).sum();
    pages.write(words.count("post.text", count), PLAIN, 0);
  }
}
