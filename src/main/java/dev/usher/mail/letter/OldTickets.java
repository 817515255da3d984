package dev.usher.mail.letter;

import com.google.protobuf.ByteString;
import dev.usher.auth.link.BookingLink;
import dev.usher.document.BookingPapers;
import dev.usher.document.CalendarFile;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.mail.letter.Letter.Fact;
import dev.usher.seats.proto.LedgerRecord;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What the mail of an exchange says about the tickets that were given up, at the counter or for an
 * order.
 *
 * @param returned the record of their return
 */
public record OldTickets(BookingPapers papers, LedgerRecord returned, RefundParagraphs refunds) {
  /** Names the seats. A reader who may open their booking also gets its files. */
  Letter addTo(Letter letter, PdfPrinter printer) {
    var words = papers.words();
    boolean isOwn = refunds.links().apply(papers.booking()).isPresent();
    var gone = returned.getLinesList().stream().map(line -> papers.seatName(line.getSeatId()));
    var kept = papers.tickets().stream().map(line -> papers.seatName(line.getSeatId()));
    letter
        .subheading(words.say("exchanged.old", papers.event().getDisplayName()))
        .paragraph(words.dayAndTime(papers.start()))
        .quote(isOwn ? returned.getReason() : "")
        .facts(
            List.of(
                new Fact(words.say("returned.seats"), gone.collect(Collectors.joining("\n"))),
                new Fact(
                    words.say("refund.valid"),
                    isOwn ? kept.collect(Collectors.joining("\n")) : "")));
    if (!isOwn) {
      return letter;
    }
    addCalendar(letter, papers);
    for (var note : papers.receipts()) {
      if (note.record().getNumber() == returned.getNumber()) {
        letter.attach(
            words.say("file.credit-note", note.number()) + ".pdf",
            BookingLetters.PDF,
            printer.printReceipts(papers, List.of(note)));
      }
    }
    return letter;
  }

  Letter addRefund(Letter letter) {
    return refunds.addTo(letter, papers.words(), returned);
  }

  /** For a mail about several bookings, so the file's name has the booking's number. */
  static void addCalendar(Letter letter, BookingPapers papers) {
    var booking = papers.booking();
    var file =
        CalendarFile.of(papers, BookingLink.path(booking.getEventId(), booking.getBookingId()));
    letter.attach(
        papers.number() + "-" + file.name(),
        file.mediaType(),
        ByteString.copyFromUtf8(file.content()));
  }
}
