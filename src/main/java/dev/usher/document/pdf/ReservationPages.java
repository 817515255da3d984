package dev.usher.document.pdf;

import static dev.usher.document.BookingPapers.join;
import static dev.usher.document.pdf.TextPages.PLAIN;
import static dev.usher.document.pdf.TextPages.SMALL;
import static dev.usher.document.pdf.TextPages.STRONG;

import dev.usher.document.BookingPapers;
import dev.usher.seats.booking.Reservations;
import java.io.IOException;

/** The confirmation of a reservation, on as many pages as its seats need. */
record ReservationPages(PdfSheet sheet, BookingPapers papers, boolean isOnRoll) {
  void draw(String customer) throws IOException {
    var words = papers.words();
    var pages = new TextPages(sheet, isOnRoll);
    pages.begin(papers.house(), words.say("reservation", papers.number()));
    pages.write(customer, PLAIN, 14);
    pages.write(papers.event().getDisplayName(), STRONG, 2);
    pages.write(
        join(
            "\n",
            words.dayAndTime(papers.start()),
            papers.event().getVenue().getDisplayName(),
            papers.venueAddress()),
        PLAIN,
        14);
    pages.write(papers.reservationTerms(), STRONG, 4);
    pages.write(words.say("reservation.note"), SMALL, 14);
    var lines = Reservations.lines(papers.booking());
    pages.write(words.count("reservation.seats", lines.size()), STRONG, 4);
    for (var line : lines) {
      var price =
          papers.kind(line.getKindDisplayName()) + " · " + papers.money(line.getPriceMinor());
      pages.write(papers.seatName(line.getSeatId()) + (isOnRoll ? "\n" : " · ") + price, PLAIN, 2);
    }
    pages.endPage();
  }
}
