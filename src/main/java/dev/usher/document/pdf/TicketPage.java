package dev.usher.document.pdf;

import static dev.usher.document.BookingPapers.join;
import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.MUTED;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.BookingPapers;
import dev.usher.document.Wording;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import dev.usher.seats.proto.TicketLine;
import java.io.IOException;
import java.util.List;

/** One ticket on a page of its own, so that each visitor can carry one and a scanner sees one. */
final class TicketPage {
  private static final float INSIDE = LEFT + 24;
  private static final float WIDTH = RIGHT - 24 - INSIDE;
  private static final float QR_SIZE = 176;
  private static final float SEAT_WIDTH = WIDTH - QR_SIZE;

  private static final Style LABEL = new Style(8.5f, false, MUTED);
  private static final Style PLAIN = new Style(11, false, MUTED);
  private static final Style STRONG = new Style(12, true, INK);

  private final PdfSheet sheet;
  private final BookingPapers papers;
  private final Wording words;
  private final TicketLine ticket;

  TicketPage(PdfSheet sheet, BookingPapers papers, TicketLine ticket) {
    this.sheet = sheet;
    this.papers = papers;
    this.words = papers.words();
    this.ticket = ticket;
  }

  void draw(int number, int count) throws IOException {
    sheet.newPage();
    sheet.house(papers.house(), papers.house().name(), new Box(INSIDE, TOP + 22, WIDTH - 90));
    sheet.rightAligned(words.say("ticket.of", number, count), PLAIN, INSIDE + WIDTH, TOP + 33);
    float y = event(TOP + 72) + 18;
    sheet.perforation(y);

    float bottom = Math.max(seat(y + 20) + 16, y + QR_SIZE + 16);
    sheet.qrCode(
        papers.code(ticket),
        words.say("ticket.code"),
        new Box(RIGHT - QR_SIZE - 10, y + 8, QR_SIZE));
    sheet.frame(new Box(LEFT, TOP, RIGHT - LEFT), bottom - TOP);
    sheet.fill(new Box(LEFT - 0.4f, TOP - 0.4f, RIGHT - LEFT + 0.8f), 8, papers.house().color());
    notes(bottom + 22);
  }

  private float event(float top) throws IOException {
    float y = line(papers.event().getDisplayName(), new Style(28, true, INK, "H1"), top, 2) + 6;
    y = line(words.dayAndTime(papers.start()), new Style(15, true, INK), y, 1) + 2;
    y = line(papers.doorsAndLength(), PLAIN, y, 1) + 10;
    y = line(papers.event().getVenue().getDisplayName(), STRONG, y, 2) + 1;
    return line(papers.venueAddress(), PLAIN, y, 2);
  }

  private float line(String text, Style style, float y, int maxLines) throws IOException {
    return sheet.text(text, style, new Box(INSIDE, y, WIDTH), maxLines);
  }

  private float seat(float top) throws IOException {
    var parts = papers.seatParts(ticket.getSeatId());
    boolean hasLongName = parts.stream().skip(1).anyMatch(part -> part.value().length() > 4);
    float firstWidth = SEAT_WIDTH * (parts.size() == 3 && !hasLongName ? 0.5f : 1f / parts.size());
    float y = cells(parts, firstWidth, new Style(20, true, INK), top) + 14;
    boolean isReceived = papers.stored().isReceived();
    var kind = papers.kind(ticket.getKindDisplayName());
    var price =
        ticket.getPriceMinor() == 0
            ? words.say("ticket.free")
            : papers.money(ticket.getPriceMinor());
    y =
        cells(
            List.of(
                isReceived
                    ? new BookingPapers.SeatPart(words.say("tickets.one"), kind)
                    : new BookingPapers.SeatPart(kind, price),
                new BookingPapers.SeatPart(words.say("booking"), papers.number())),
            SEAT_WIDTH / 2,
            STRONG,
            y);
    var fee =
        ticket.getFeeMinor() == 0 || isReceived
            ? ""
            : words.say("ticket.fee", papers.money(ticket.getFeeMinor()));
    y = sheet.text(fee, LABEL, new Box(INSIDE, y + 1, SEAT_WIDTH), 1);
    var proof = ticket.getNeedsProof() ? words.say("ticket.proof") : "";
    return sheet.text(
        join("\n", papers.access(ticket.getSeatId()), proof),
        new Style(11, true, INK),
        new Box(INSIDE, y + 12, SEAT_WIDTH),
        3);
  }

  /** Side by side, each with its label above. */
  private float cells(List<BookingPapers.SeatPart> cells, float firstWidth, Style style, float top)
      throws IOException {
    float otherWidth = (SEAT_WIDTH - firstWidth) / Math.max(1, cells.size() - 1);
    float valueTop = top + LABEL.lineHeight();
    float bottom = top;
    var pairs = cells.stream().map(cell -> sheet.tags().add("Div")).toList();
    for (int pass = 0; pass < 2; pass++) {
      for (int i = 0; i < cells.size(); i++) {
        float x = INSIDE + (i == 0 ? 0 : firstWidth + (i - 1) * otherWidth);
        float width = (i == 0 ? firstWidth : otherWidth) - 8;
        var cell = cells.get(i);
        sheet.tags().enter(pairs.get(i));
        if (pass == 0) {
          valueTop = Math.max(valueTop, sheet.text(cell.label(), LABEL, new Box(x, top, width), 3));
        } else {
          int lines = cell.value().length() > 24 ? 2 : 1;
          bottom =
              Math.max(
                  bottom, sheet.text(cell.value(), style, new Box(x, valueTop + 1, width), lines));
        }
        sheet.tags().leave();
      }
    }
    return bottom;
  }

  private void notes(float top) throws IOException {
    var venue = papers.event().getVenue();
    var house = papers.house();
    var seller = house.seller().isEmpty() ? house.name() : String.join(", ", house.seller());
    float y = note("note.door", words.say("note.door.text"), top);
    y = note("note.returns", papers.returnRule(), y);
    y = note("note.access", venue.getAccessibility(), y);
    y = note("note.parking", venue.getParking(), y);
    note("note.seller", join("\n", seller, String.join(" · ", house.contact())), y);
  }

  private float note(String key, String text, float y) throws IOException {
    if (text.isBlank()) {
      return y;
    }
    sheet.text(words.say(key), new Style(9.5f, true, INK, "H2"), new Box(INSIDE, y, 84), 1);
    return sheet.text(text, new Style(9.5f, false, MUTED), new Box(INSIDE + 92, y, WIDTH - 92), 4)
        + 8;
  }
}
