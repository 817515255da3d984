package dev.usher.document.pdf;

import static dev.usher.document.BookingPapers.join;
import static dev.usher.document.pdf.PdfSheet.BOTTOM;
import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.MUTED;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.ROLL_MARGIN;
import static dev.usher.document.pdf.PdfSheet.ROLL_WIDTH;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.BookingPapers;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import dev.usher.seats.booking.Reservations;
import java.io.IOException;

/** The confirmation of a reservation, on as many pages as its seats need. */
final class ReservationPages {
  private static final Style SMALL = new Style(9, false, MUTED);
  private static final Style PLAIN = new Style(10, false, INK);
  private static final Style STRONG = new Style(12, true, INK);
  private static final int MAX_LINES = 8;

  private final PdfSheet sheet;
  private final BookingPapers papers;
  private final boolean isOnRoll;
  private float y;

  ReservationPages(PdfSheet sheet, BookingPapers papers, boolean isOnRoll) {
    this.sheet = sheet;
    this.papers = papers;
    this.isOnRoll = isOnRoll;
  }

  void draw(String customer) throws IOException {
    var words = papers.words();
    beginPage();
    if (isOnRoll) {
      write(papers.house().name(), STRONG, 4);
    } else {
      sheet.house(papers.house(), papers.house().name(), box());
      y += 44;
    }
    write(String.join(" · ", papers.house().contact()), SMALL, 20);
    write(
        words.say("reservation", papers.number()),
        new Style(isOnRoll ? 14 : 22, true, INK, "H1"),
        4);
    write(customer, PLAIN, 14);
    write(papers.event().getDisplayName(), STRONG, 2);
    write(
        join(
            "\n",
            words.dayAndTime(papers.start()),
            papers.event().getVenue().getDisplayName(),
            papers.venueAddress()),
        PLAIN,
        14);
    write(papers.reservationTerms(), STRONG, 4);
    write(words.say("reservation.note"), SMALL, 14);
    var lines = Reservations.lines(papers.booking());
    write(words.count("reservation.seats", lines.size()), STRONG, 4);
    for (var line : lines) {
      var price =
          papers.kind(line.getKindDisplayName()) + " · " + papers.money(line.getPriceMinor());
      write(papers.seatName(line.getSeatId()) + (isOnRoll ? "\n" : " · ") + price, PLAIN, 2);
    }
    endPage();
  }

  private void write(String text, Style style, float gap) throws IOException {
    if (y > BOTTOM - 2 * style.lineHeight()) {
      endPage();
      beginPage();
    }
    y = (text.isEmpty() ? y : sheet.text(text, style, box(), MAX_LINES)) + gap;
  }

  private Box box() {
    return isOnRoll
        ? new Box(ROLL_MARGIN, y, ROLL_WIDTH - 2 * ROLL_MARGIN)
        : new Box(LEFT, y, RIGHT - LEFT);
  }

  private void beginPage() throws IOException {
    sheet.newPage();
    y = isOnRoll ? ROLL_MARGIN : TOP;
  }

  private void endPage() {
    if (isOnRoll) {
      sheet.cut(ROLL_WIDTH, y + ROLL_MARGIN);
    }
  }
}
