package dev.usher.booking.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerLine;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.TicketIssue;
import dev.usher.seats.proto.TicketRedemption;
import java.util.List;
import org.junit.jupiter.api.Test;

class IssueInvariantCheckerTest {
  /** Both seats were let in, a-1 after a transfer. */
  private static final BookingRecord BOOKING =
      BookingRecord.newBuilder()
          .setEventId("show")
          .setBookingId("b")
          .addIssues(TicketIssue.newBuilder().addSeatIds("a-1").setHolderId("sam"))
          .addRedemptions(TicketRedemption.newBuilder().setSeatId("a-1"))
          .addRedemptions(TicketRedemption.newBuilder().setSeatId("a-2"))
          .build();

  private static LedgerRecord record(Type type) {
    return LedgerRecord.newBuilder()
        .setType(type)
        .setIssue(1)
        .addLines(LedgerLine.newBuilder().setSeatId("a-1"))
        .build();
  }

  private static List<String> problems(LedgerRecord... records) {
    return IssueInvariantChecker.check(BOOKING, List.of(records)).stream()
        .map(Difference::description)
        .toList();
  }

  @Test
  void ticketsThatCameInByTheirNewestCodesAreRight() {
    assertThat(problems(record(Type.TYPE_TRANSFER), record(Type.TYPE_REDEMPTION))).isEmpty();
  }

  @Test
  void aTicketThatCameInByItsOldCodeBreaksG11() {
    assertThat(problems(record(Type.TYPE_TRANSFER)))
        .containsExactly("redeemed: issue 0 of seat a-1, but its newest is 1");
  }

  @Test
  void aTransferWithoutARecordBreaksG11() {
    assertThat(problems(record(Type.TYPE_REDEMPTION)))
        .containsExactly("its transfers and reissues are not those in the ledger");
  }
}
