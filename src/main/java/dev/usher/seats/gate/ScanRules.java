package dev.usher.seats.gate;

import dev.usher.seats.booking.ScannedTickets;
import dev.usher.seats.proto.ApplyScans;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerScanNote;
import dev.usher.seats.proto.RedeemTicket;
import dev.usher.seats.proto.ScanEnd;
import dev.usher.seats.proto.ScanEnd.Kind;
import dev.usher.seats.proto.ScanEntry;
import dev.usher.seats.proto.ScanRecord;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.TicketRedemption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends each scan once (G21). A scan that admitted is found again by the id of its ticket's
 * redemption, and any other that has ended by the {@link ScanTable}. Whether a ticket admits is
 * decided by the rules of {@code RedeemTicket}.
 */
public final class ScanRules {
  /** Limits the work for one log entry. */
  public static final int MAX_SCANS_PER_ENTRY = 32;

  /** In UTF-16 units. */
  public static final int MAX_GATE_LENGTH = 40;

  /** The bookings and the ledger of the group, during one log entry. */
  public interface Bookings {
    Optional<BookingRecord> find(String eventId, String bookingId);

    SeatResult redeem(RedeemTicket command);

    /** Stores a change of a booking with its record, and returns the record's number. */
    long put(BookingRecord before, BookingRecord.Builder changed, LedgerRecord.Builder record);

    /** Appends a record that changes no booking, and returns its number. */
    long append(String eventId, LedgerRecord.Builder record);
  }

  private final ScanTable table;
  private final Bookings bookings;
  private final ScanEntry now;

  /** For the log entry with this index and time. */
  public ScanRules(ScanTable table, Bookings bookings, long index, long timeMs) {
    this.table = table;
    this.bookings = bookings;
    this.now = ScanEntry.newBuilder().setRevision(index).setTimeMillis(timeMs).build();
  }

  public static boolean isWellFormed(ApplyScans command, int maxIdLength) {
    return command.getScansCount() <= MAX_SCANS_PER_ENTRY
        && command.getScansList().stream().allMatch(scan -> isWellFormed(scan, maxIdLength));
  }

  private static boolean isWellFormed(ScanRecord scan, int maxIdLength) {
    return !scan.getScanId().isEmpty()
        && scan.getOrigin().getGate().length() <= MAX_GATE_LENGTH
        && Stream.of(scan.getScanId(), scan.getBookingId(), scan.getSeatId(), scan.getCodeProblem())
            .allMatch(text -> text.length() <= maxIdLength);
  }

  /** For an event that exists. Returns one end for each scan. */
  public List<ScanEnd> apply(ApplyScans command) {
    var ends = new ArrayList<ScanEnd>();
    for (var scan : command.getScansList()) {
      ends.add(
          table
              .find(command.getEventId(), scan.getScanId())
              .map(KeptScan::getEnd)
              .orElseGet(() -> decide(command.getEventId(), scan)));
    }
    return ends;
  }

  private ScanEnd decide(String eventId, ScanRecord scan) {
    var end = ScanEnd.newBuilder().setReason(scan.getCodeProblem());
    if (end.getReason().isEmpty()) {
      // The ticket may have been returned since this scan admitted it.
      if (!isRedemption(booking(eventId, scan), scan)) {
        end.setReason(bookings.redeem(redeeming(eventId, scan)).getRefusal().getReason());
      }
      end.setTicket(ScannedTickets.of(booking(eventId, scan), scan.getSeatId()));
    }
    if (end.getReason().isEmpty()) {
      return end.setKind(Kind.KIND_ADMITTED).build();
    }
    if (!scan.getOrigin().getOffline()) {
      return end.setKind(Kind.KIND_REFUSED).build();
    }
    if (table.isFull(eventId)) {
      table.countUnlisted(eventId, now.getTimeMillis());
      return end.setKind(Kind.KIND_UNLISTED).build();
    }
    return list(eventId, scan, end.setKind(Kind.KIND_CONFLICT).build());
  }

  /** One without tickets if there is none. */
  private BookingRecord booking(String eventId, ScanRecord scan) {
    return bookings
        .find(eventId, scan.getBookingId())
        .orElseGet(() -> BookingRecord.newBuilder().setBookingId(scan.getBookingId()).build());
  }

  private static boolean isRedemption(BookingRecord booking, ScanRecord scan) {
    return ScannedTickets.redemption(booking, scan.getSeatId())
        .filter(redemption -> redemption.getRedemptionId().equals(scan.getScanId()))
        .isPresent();
  }

  private static RedeemTicket redeeming(String eventId, ScanRecord scan) {
    return RedeemTicket.newBuilder()
        .setEventId(eventId)
        .setBookingId(scan.getBookingId())
        .setSeatId(scan.getSeatId())
        .setIssue(scan.getIssue())
        .setByName(scan.getByName())
        .setRedemptionId(scan.getScanId())
        .setOrigin(scan.getOrigin())
        .build();
  }

  private ScanEnd list(String eventId, ScanRecord scan, ScanEnd conflict) {
    var record =
        LedgerRecord.newBuilder()
            .setType(LedgerRecord.Type.TYPE_SCAN_CONFLICT)
            .setActor(LedgerRecord.Actor.ACTOR_STAFF)
            // The first record of a booking must be its sale or opening.
            .setBookingId(booking(eventId, scan).getInLedger() ? scan.getBookingId() : "")
            .setIssue(scan.getIssue())
            .setReason(conflict.getReason())
            .setScan(
                LedgerScanNote.newBuilder()
                    .setScanId(scan.getScanId())
                    .setOrigin(scan.getOrigin())
                    .setSeatId(scan.getSeatId()));
    table.put(
        KeptScan.newBuilder()
            .setEventId(eventId)
            .setScanId(scan.getScanId())
            .setEnd(conflict)
            .setEntry(now.toBuilder().setOrigin(scan.getOrigin()))
            .setRecordNumber(bookings.append(eventId, record))
            .build());
    return conflict;
  }

  /** Takes one of a booking's redemptions back. The table must not be full. */
  public void undo(BookingRecord booking, TicketRedemption redemption, String staffUserId) {
    var changed = booking.toBuilder();
    changed.removeRedemptions(booking.getRedemptionsList().indexOf(redemption));
    var end =
        ScanEnd.newBuilder()
            .setKind(Kind.KIND_UNDONE)
            .setTicket(ScannedTickets.of(changed.build(), redemption.getSeatId()));
    var record =
        LedgerRecord.newBuilder()
            .setType(LedgerRecord.Type.TYPE_REDEMPTION_UNDONE)
            .setActor(LedgerRecord.Actor.ACTOR_STAFF)
            .setStaffUserId(staffUserId)
            .addLines(LedgerLine.newBuilder().setSeatId(redemption.getSeatId()))
            .setScan(LedgerScanNote.newBuilder().setUndoneRevision(redemption.getRevision()));
    table.put(
        KeptScan.newBuilder()
            .setEventId(booking.getEventId())
            .setScanId(redemption.getRedemptionId())
            .setEnd(end)
            .setEntry(now)
            .setRecordNumber(bookings.put(booking, changed, record))
            .build());
  }
}
