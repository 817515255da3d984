package dev.usher.document;

import dev.usher.seats.proto.LedgerRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A reader's tickets of a booking as an iCalendar file (RFC 5545 and 5546). A later file replaces
 * the entry, and cancels it if the reader has no ticket left.
 */
public record CalendarFile(String name, String mediaType, String content) {
  private static final int MAX_LINE_BYTES = 75;
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /**
   * @param path of the booking's page, without a token: calendars are often shared
   */
  public static CalendarFile of(BookingPapers papers, String path) {
    var method = papers.tickets().isEmpty() ? "CANCEL" : "PUBLISH";
    return new CalendarFile(
        papers.words().say("file.calendar") + ".ics",
        "text/calendar; charset=UTF-8; method=" + method,
        write(papers, method, papers.house().shopUrl() + path));
  }

  private static String write(BookingPapers papers, String method, String url) {
    var event = papers.event();
    var seats =
        papers.tickets().stream()
            .map(ticket -> papers.seatName(ticket.getSeatId()))
            .collect(Collectors.joining("\n"));
    var booking = papers.words().say("booking") + " " + papers.number();
    var lines = new ArrayList<String>();
    lines.add("BEGIN:VCALENDAR");
    lines.add("VERSION:2.0");
    lines.add("PRODID:-//Usher//Tickets//EN");
    lines.add("METHOD:" + method);
    lines.add("BEGIN:VEVENT");
    lines.add("UID:events." + event.getEventId() + ".bookings." + papers.booking().getBookingId());
    lines.add("SEQUENCE:" + sequence(papers));
    lines.add("STATUS:" + (papers.tickets().isEmpty() ? "CANCELLED" : "CONFIRMED"));
    lines.add(organizer(papers.house()));
    lines.add("DTSTAMP:" + time(papers.stored().timeMs()));
    lines.add("DTSTART:" + time(event.getStartTimeMillis()));
    if (event.getDurationMinutes() > 0) {
      lines.add("DTEND:" + time(event.getStartTimeMillis() + event.getDurationMinutes() * 60_000L));
    }
    lines.add("SUMMARY:" + text(event.getDisplayName()));
    lines.add(
        "LOCATION:"
            + text(
                BookingPapers.join(
                    ", ", event.getVenue().getDisplayName(), papers.venueAddress())));
    lines.add(
        "DESCRIPTION:"
            + text(BookingPapers.join("\n", seats, papers.doorsAndLength(), booking, url)));
    lines.add("URL:" + Wording.oneLine(url));

    lines.add("CLASS:PRIVATE");
    lines.add("END:VEVENT");
    lines.add("END:VCALENDAR");
    return lines.stream().map(CalendarFile::folded).collect(Collectors.joining());
  }

  /**
   * Grows with each change of the event or the booking. Files of earlier releases have either the
   * time of the move or a revision, and the sum replaces both.
   */
  private static long sequence(BookingPapers papers) {
    long revision =
        papers.stored().records().stream()
            .mapToLong(LedgerRecord::getRevision)
            .reduce(papers.event().getRevision(), Math::max);
    return Math.min(papers.event().getMoveTimeMillis() / 10_000 + revision, Integer.MAX_VALUE);
  }

  private static String organizer(Letterhead house) {
    var name = house.name().replace('"', '\'');
    return Wording.oneLine("ORGANIZER;CN=\"" + name + "\":mailto:" + house.sender());
  }

  private static String time(long timeMs) {
    return UTC.format(Instant.ofEpochMilli(timeMs));
  }

  private static String text(String text) {
    return Wording.oneLine(text.replaceAll("[\\\\;,]", "\\\\$0").replaceAll("\\R", "\\\\n"));
  }

  /** Breaks a line between characters, never within one. */
  private static String folded(String line) {
    var folded = new StringBuilder();
    int bytes = 0;
    for (int character : line.codePoints().toArray()) {
      int size = Character.toString(character).getBytes(StandardCharsets.UTF_8).length;
      if (bytes + size > MAX_LINE_BYTES) {
        folded.append("\r\n ");
        bytes = 1;
      }
      folded.appendCodePoint(character);
      bytes += size;
    }
    return folded.append("\r\n").toString();
  }
}
