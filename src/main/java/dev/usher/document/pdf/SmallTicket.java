package dev.usher.document.pdf;

import static dev.usher.document.BookingPapers.join;
import static dev.usher.document.pdf.PdfSheet.ROLL_MARGIN;
import static dev.usher.document.pdf.PdfSheet.ROLL_WIDTH;

import dev.usher.document.BookingPapers;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import dev.usher.seats.proto.TicketLine;
import java.io.IOException;

/** One ticket for a thermal printer: only black, and without the logo and the notes. */
final class SmallTicket {
  private static final float CARD_WIDTH = 5.5f * 72;
  private static final float CARD_HEIGHT = 2 * 72;
  private static final float CARD_MARGIN = 10;
  private static final float QR_SIZE = CARD_HEIGHT - 2 * CARD_MARGIN;

  private static final Style TITLE = new Style(15, true, 0, "H1");
  private static final Style STRONG = new Style(11, true, 0);
  private static final Style PLAIN = new Style(8, false, 0);

  private final PdfSheet sheet;
  private final BookingPapers papers;
  private final TicketLine ticket;

  SmallTicket(PdfSheet sheet, BookingPapers papers, TicketLine ticket) {
    this.sheet = sheet;
    this.papers = papers;
    this.ticket = ticket;
  }

  void drawOnCard() throws IOException {
    sheet.newPage();
    float codeLeft = CARD_WIDTH - CARD_MARGIN - QR_SIZE;
    texts(CARD_MARGIN, codeLeft - CARD_MARGIN, 1);
    code(codeLeft, CARD_MARGIN);
    sheet.cut(CARD_WIDTH, CARD_HEIGHT);
  }

  void drawOnRoll() throws IOException {
    sheet.newPage();
    float y = texts(ROLL_MARGIN, ROLL_WIDTH - 2 * ROLL_MARGIN, 3);
    code((ROLL_WIDTH - QR_SIZE) / 2, y);
    // A page that is wider than long would be turned by the printer's driver.
    sheet.cut(ROLL_WIDTH, Math.max(ROLL_WIDTH, y + QR_SIZE) + ROLL_MARGIN);
  }

  /** Returns y below them. */
  private float texts(float margin, float width, int lines) throws IOException {
    var words = papers.words();
    var place = join(" · ", papers.house().name(), papers.event().getVenue().getDisplayName());
    var sale = join(" · ", papers.number(), papers.kind(ticket.getKindDisplayName()), price());
    var notes =
        join(
            " · ",
            papers.access(ticket.getSeatId()),
            ticket.getNeedsProof() ? words.say("ticket.proof") : "");
    float y = sheet.text(place, PLAIN, new Box(margin, margin, width), lines) + 2;
    y = sheet.text(papers.event().getDisplayName(), TITLE, new Box(margin, y, width), lines) + 2;
    y = sheet.text(words.dayAndTime(papers.start()), STRONG, new Box(margin, y, width), lines) + 4;
    y =
        sheet.text(
            papers.seatName(ticket.getSeatId()), STRONG, new Box(margin, y, width), lines + 1);
    return sheet.text(join("\n", sale, notes), PLAIN, new Box(margin, y + 4, width), lines + 3);
  }

  /** Somebody to whom a ticket was sent does not learn its price. */
  private String price() {
    if (papers.stored().isReceived()) {
      return "";
    }
    var words = papers.words();
    return join(
        " · ",
        ticket.getPriceMinor() == 0
            ? words.say("ticket.free")
            : papers.money(ticket.getPriceMinor()),
        ticket.getFeeMinor() == 0
            ? ""
            : words.say("ticket.fee", papers.money(ticket.getFeeMinor())));
  }

  private void code(float x, float y) throws IOException {
    sheet.qrCode(papers.code(ticket), papers.words().say("ticket.code"), new Box(x, y, QR_SIZE));
  }
}
