package dev.usher.document;

import dev.usher.directory.HouseTranslations;
import dev.usher.document.receipt.ReceiptDocument;
import dev.usher.seats.booking.ReturnRight;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.plan.PlanHistory;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Balance;
import dev.usher.ticket.BookingNumber;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that mails and documents say about one booking, as it is now, and in the reader's words. Get
 * one from {@link PapersReader}. Texts are empty where there is nothing to say.
 *
 * @param zone the event's
 * @param codes of the reader's tickets that admit, by seat id
 * @param receipts the receipt, then the credit notes
 */
public record BookingPapers(
    Letterhead house,
    Wording words,
    Stored stored,
    ZoneId zone,
    Map<String, String> codes,
    List<ReceiptDocument> receipts) {

  /**
   * What the seat group knows.
   *
   * @param records the booking's in the ledger, oldest first
   * @param series the group's current series of receipts
   * @param timeMs log time of the read
   * @param readerId the buyer, or somebody to whom tickets were sent
   */
  public record Stored(
      EventRecord event,
      BookingRecord booking,
      PlanHistory seats,
      List<LedgerRecord> records,
      String series,
      long timeMs,
      String readerId) {
    public Stored readBy(String userId) {
      return new Stored(event, booking, seats, records, series, timeMs, userId);
    }

    /** Such a reader learns nothing about money, or about the other tickets. */
    public boolean isReceived() {
      return !readerId.equals(booking.getUserId());
    }
  }

  /**
   * A part of a seat's name, such as "Row" and "F".
   *
   * @param label empty if the value says it all
   */
  public record SeatPart(String label, String value) {}

  /** With its texts in the reader's language. */
  public EventRecord event() {
    var event = stored.event().toBuilder();
    event.setDisplayName(words.translated(event.getDisplayName()));
    var venue = event.getVenueBuilder();
    venue
        .setDisplayName(words.translated(venue.getDisplayName()))
        .setAccessibility(words.translated(venue.getAccessibility()))
        .setParking(words.translated(venue.getParking()));
    if (event.hasCancellation()) {
      event
          .getCancellationBuilder()
          .setReason(words.translated(event.getCancellation().getReason()));
    }
    return event.build();
  }

  /** For receipts, which stay as they were issued. */
  public BookingPapers untranslated() {
    return new BookingPapers(
        house, words.with(HouseTranslations.NONE), stored, zone, codes, receipts);
  }

  public BookingRecord booking() {
    return stored.booking();
  }

  public String number() {
    return BookingNumber.of(booking().getEventId(), booking().getBookingId());
  }

  /** The tickets that admit. */
  public List<TicketLine> tickets() {
    return booking().getLinesList().stream()
        .filter(line -> !line.getReturned() && codes.containsKey(line.getSeatId()))
        .toList();
  }

  public String code(TicketLine ticket) {
    return Objects.requireNonNull(codes.get(ticket.getSeatId()));
  }

  public ZonedDateTime at(long timeMs) {
    return Instant.ofEpochMilli(timeMs).atZone(zone);
  }

  public ZonedDateTime start() {
    return at(event().getStartTimeMillis());
  }

  public String money(long minor) {
    return words.money(minor, booking().getCurrency());
  }

  /** When the doors open, and how long it takes. */
  public String doorsAndLength() {
    long doorsMs = event().getDoorsOpenTimeMillis();
    var doors = at(doorsMs);
    boolean isSameDay = doors.toLocalDate().equals(start().toLocalDate());
    var length = Duration.ofMinutes(event().getDurationMinutes());
    return join(
        " · ",
        doorsMs == 0
            ? ""
            : words.say("event.doors", isSameDay ? words.time(doors) : words.dayAndTime(doors)),
        length.isZero() ? "" : words.say("event.length", words.duration(length)));
  }

  /** Street and city on one line. */
  public String venueAddress() {
    var venue = event().getVenue();
    var address = String.join(", ", venue.getAddress().lines().toList());
    return address.contains(venue.getCity()) ? address : join(", ", address, venue.getCity());
  }

  public PlanSeat seat(String seatId) {
    return seatAt(Long.MAX_VALUE, seatId);
  }

  private PlanSeat seatAt(long revision, String seatId) {
    return stored
        .seats()
        .at(stored.event(), revision, seatId)
        .orElseGet(() -> PlanSeat.newBuilder().setNumber(seatId).build());
  }

  /** As it was called after a log entry. */
  public String seatNameAt(long revision, String seatId) {
    return new SeatWording(words, seatAt(revision, seatId)).name();
  }

  public List<SeatPart> seatParts(String seatId) {
    return new SeatWording(words, seat(seatId)).parts();
  }

  public String seatName(String seatId) {
    return new SeatWording(words, seat(seatId)).name();
  }

  public String access(String seatId) {
    return new SeatWording(words, seat(seatId)).access();
  }

  public String kind(String displayName) {
    return displayName.isEmpty() ? words.say("ticket.full") : words.translated(displayName);
  }

  /** What an open reservation costs, and until when it is kept. */
  public String reservationTerms() {
    return BalanceWording.ofReservation(words, Balance.ofReserved(booking()), zone);
  }

  /** Returns a receipt's kind and number, such as "Credit note A-000128". */
  public String titleOf(ReceiptDocument receipt) {
    var sale = receipt.isInvoice() ? "invoice" : "receipt";
    return words.say(receipt.isCreditNote() ? "credit-note" : sale, receipt.number());
  }

  /** Whether the receipts follow the letter of an invoice. */
  public boolean needsInvoice(BalanceWording balance) {
    return balance.showsSums() && (balance.isUnpaid() || isInvoiced());
  }

  /** Whether one of the receipts is an invoice. */
  public boolean isInvoiced() {
    return receipts.stream().anyMatch(ReceiptDocument::isInvoice);
  }

  /** For a file with tickets, which an invoice is no part of. */
  public BookingPapers withoutInvoice() {
    return isInvoiced() ? withoutReceipts() : this;
  }

  public BookingPapers withoutReceipts() {
    return new BookingPapers(house, words, stored, zone, codes, List.of());
  }

  /** Says that a move of their mail has replaced the tickets' codes. Empty if it has not. */
  public String newCodesNotice() {
    boolean areReplaced =
        tickets().stream()
            .flatMap(ticket -> TicketHolders.history(booking(), ticket.getSeatId()).stream())
            .anyMatch(issue -> issue.getAddressVersion() > 0);
    return areReplaced ? words.say("tickets.new-codes") : "";
  }

  /** Until when the buyer can return tickets. */
  public String returnRule() {
    if (stored.isReceived()) {
      return words.say("return.received");
    }
    var right = ReturnRight.of(booking(), stored.event(), stored.timeMs());
    var key =
        switch (right.rule()) {
          case RULE_OPEN -> right.losesFee() ? "return.without-fee" : "return.open";
          case RULE_MOVED -> "return.moved";
          case RULE_EXCHANGE_ONLY -> "return.exchange-only";
          case RULE_CLOSED, RULE_UNSPECIFIED, UNRECOGNIZED -> "return.closed";
        };
    return words.say(key, words.dayAndTime(at(right.endMs())));
  }

  /** Joins the parts that are not empty. */
  public static String join(String separator, String... parts) {
    return Stream.of(parts).filter(part -> !part.isBlank()).collect(Collectors.joining(separator));
  }

  /** Without the codes, which admit. */
  @Override
  public String toString() {
    return "BookingPapers[" + number() + "]";
  }
}
