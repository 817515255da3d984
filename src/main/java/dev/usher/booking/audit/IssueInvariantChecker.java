package dev.usher.booking.audit;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks that each ticket was let in by its newest code, and that each code is on record (G11). */
final class IssueInvariantChecker {
  private static final Set<Type> ISSUING =
      Set.of(Type.TYPE_TRANSFER, Type.TYPE_REISSUE, Type.TYPE_SEAT_MOVE);

  private IssueInvariantChecker() {}

  private static List<String> issuedSeats(LedgerRecord record) {
    return record.getLinesList().stream()
        .filter(line -> record.getType() != Type.TYPE_SEAT_MOVE || line.getCount() > 0)
        .map(LedgerLine::getSeatId)
        .toList();
  }

  /** Whether {@link #check} needs this record of a redemption. */
  static boolean hasLaterIssue(LedgerRecord redemption) {
    return redemption.getIssue() > 0;
  }

  /**
   * Checks one booking.
   *
   * @param records the booking's records, without the redemptions of issue 0
   */
  static List<Difference> check(BookingRecord booking, List<LedgerRecord> records) {
    var problems = new ArrayList<String>();
    var issued =
        records.stream()
            .filter(each -> ISSUING.contains(each.getType()))
            .map(IssueInvariantChecker::issuedSeats)
            .toList();
    var stated = booking.getIssuesList().stream().map(each -> List.copyOf(each.getSeatIdsList()));
    if (!issued.equals(stated.toList())) {
      problems.add("its transfers and reissues are not those in the ledger");
    }
    for (var redemption : booking.getRedemptionsList()) {
      var seatId = redemption.getSeatId();
      int admitted =
          records.stream()
              .filter(each -> each.getType() == Type.TYPE_REDEMPTION)
              .filter(each -> each.getRevision() == redemption.getRevision())
              .filter(each -> each.getLines(0).getSeatId().equals(seatId))
              .mapToInt(LedgerRecord::getIssue)
              .findFirst()
              .orElse(0);
      int newest = TicketHolders.issueOf(booking, seatId);
      if (admitted != newest) {
        problems.add(
            "redeemed: issue %s of seat %s, but its newest is %s"
                .formatted(admitted, seatId, newest));
      }
    }
    var name = BookingInvariantChecker.bookingName(booking);
    return problems.stream()
        .map(problem -> new Difference(Promise.NEWEST_CODE_ADMITS, name, problem))
        .toList();
  }
}
