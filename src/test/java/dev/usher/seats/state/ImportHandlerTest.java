package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.document.receipt.LedgerSums;
import dev.usher.error.ErrorReason;
import dev.usher.seats.ImportView;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.ImportBookings;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OldBooking;
import dev.usher.seats.proto.OldTicket;
import dev.usher.seats.proto.OldTicket.Fate;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TakeBackImport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ImportHandlerTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();

  static OldTicket ticket(String key, String seatId, long price) {
    return OldTicket.newBuilder()
        .setKey(key)
        .setCoded(true)
        .setPlaceId(seatId)
        .setPriceMinor(price)
        .build();
  }

  private static OldBooking booking(String id, OldTicket... tickets) {
    return OldBooking.newBuilder()
        .setBookingId(id)
        .setUserId("u" + id)
        .addAllTickets(List.of(tickets))
        .build();
  }

  static SeatCommand.Builder importing(OldBooking... bookings) {
    return SeatCommand.newBuilder()
        .setImportBookings(
            ImportBookings.newBuilder()
                .setEventId(EVENT)
                .setStaffUserId("olga")
                .addAllBookings(List.of(bookings)));
  }

  private List<Fate> preview(OldTicket... tickets) {
    return group
        .view()
        .imports()
        .preview(importing(booking("b9", tickets)).getImportBookings(), group.timeMs())
        .getDone()
        .getFatesList();
  }

  private List<LedgerRecord> ledger() {
    var ledger = group.view().ledger();
    return ledger
        .range(1, ledger.lastNumber())
        .filter(record -> !record.getBookingId().isEmpty())
        .toList();
  }

  @Test
  void oneSeatThatWasTakenMeanwhileStopsAllTickets() {
    group.done(SeatGroupStateFixture.hold("h1", "ann", "a-2"));

    group.refused(
        ErrorReason.ETAG_MISMATCH,
        importing(
            booking("b1", ticket("k1", "a-1", 900)), booking("b2", ticket("k2", "a-2", 900))));

    assertThat(group.state("a-1")).isEqualTo(SeatGroupView.SeatState.FREE);
    assertThat(group.view().imports().find("k1")).isEmpty();
    assertThat(ledger()).isEmpty();
  }

  @Test
  void aKnownTicketIsPassedOverAlsoAfterItsReturnAndARestart() {
    var first = importing(booking("b1", ticket("k1", "a-1", 900)));
    group.done(first);
    group.done(SeatGroupStateFixture.cancel("b1", "ub1"));
    group.restart();

    group.done(first);
    group.done(importing(booking("b2", ticket("k1", "a-1", 900), ticket("k2", "a-2", 0))));

    assertThat(group.state("a-1")).isEqualTo(SeatGroupView.SeatState.FREE);
    assertThat(group.booking("b2").getSeatIdsList()).containsExactly("a-2");
  }

  @Test
  void aTicketWithAnotherSeatOrPriceComesAnewOnlyOnceItIsReturned() {
    group.done(importing(booking("b1", ticket("k1", "a-1", 900), ticket("k2", "a-2", 900))));
    var changed = new OldTicket[] {ticket("k1", "a-3", 900), ticket("k2", "a-2", 950)};
    assertThat(preview(changed)).containsExactly(Fate.FATE_CHANGED, Fate.FATE_CHANGED);

    group.done(SeatGroupStateFixture.cancel("b1", "ub1"));
    group.done(importing(booking("b2", changed)));

    assertThat(group.view().imports().find("k1"))
        .containsExactly(new ImportView.Found(EVENT, "b2", "a-3", false));
  }

  private static SeatCommand.Builder named(String importId, OldBooking... bookings) {
    var command = importing(bookings);
    command.getImportBookingsBuilder().setImportId(importId);
    return command;
  }

  private SeatCommand.Builder takingBack(String importId) {
    var command = TakeBackImport.newBuilder().setImportId(importId).setEventId(EVENT);
    return SeatCommand.newBuilder()
        .setTakeBackTickets(command.setStaffUserId("olga").setUntilMillis(group.timeMs()));
  }

  @Test
  void anImportThatIsTakenBackOwesNothingAndLeavesTheOtherImports() {
    group.done(named("t1", booking("b1", ticket("k1", "a-1", 900), ticket("k2", "a-2", 0))));
    group.done(named("t2", booking("b2", ticket("k3", "a-3", 700))));
    group.restart();

    group.done(takingBack("t1"));
    group.done(takingBack("t1"));

    assertThat(List.of("a-1", "a-2", "a-3"))
        .map(group::state)
        .containsExactly(
            SeatGroupView.SeatState.FREE,
            SeatGroupView.SeatState.FREE,
            SeatGroupView.SeatState.BOOKED);
    assertThat(group.view().imports().find("k1")).isEmpty();
    assertThat(BookingMoney.owed(group.booking("b1"))).isZero();
    assertThat(BookingMoney.kept(group.booking("b1"))).isZero();
    var sums = new LedgerSums();
    ledger().forEach(sums::add);
    assertThat(List.of(sums.importedCount(), sums.importedMinor(), sums.returnedCount()))
        .containsExactly(1L, 700L, 0L);
    assertThat(ledger())
        .hasSize(3)
        .allMatch(record -> MailRules.job(record).isEmpty() && !record.hasReceipt());
  }

  @Test
  void oneChangedBookingKeepsAllOfItsImport() {
    group.done(
        named(
            "t1",
            booking("b1", ticket("k1", "a-1", 900)),
            booking("b2", ticket("k2", "a-2", 900))));
    var decidedBefore = takingBack("t1");
    group.done(SeatGroupStateFixture.cancel("b2", "ub2"));

    assertThat(group.refused(ErrorReason.IMPORT_IN_USE, decidedBefore).getMessage())
        .endsWith(" was returned.");
    assertThat(group.state("a-1")).isEqualTo(SeatGroupView.SeatState.BOOKED);
  }

  @Test
  void aLateRepetitionSparesTheNextImportOfTheSameFile() {
    group.done(named("t1", booking("b1", ticket("k1", "a-1", 900))));
    var first = takingBack("t1");
    group.done(first);
    group.advanceTime(Duration.ofSeconds(1));
    group.done(named("t1", booking("b2", ticket("k1", "a-1", 450))));

    group.done(first);

    assertThat(group.view().imports().find("k1"))
        .containsExactly(new ImportView.Found(EVENT, "b2", "a-1", false));
  }

  @Test
  void aPlanThatWasStoredWithoutItsOldIdsCanBeImportedAgain() {
    var venue = TestCatalog.venue("annex");
    group.done(venue);
    venue.getCreateVenueBuilder().getPlanBuilder().getSeatsBuilder(0).setOldId("4711");

    group.done(venue);

    assertThat(group.view().plan("annex").orElseThrow().getSeats(0).getOldId()).isEmpty();
  }

  @Test
  void aBlockedSeatCanBeImported() {
    group.done(TestSeats.block("old system", TestSeats.named("a-1")));

    assertThat(preview(ticket("k1", "a-1", 900))).containsExactly(Fate.FATE_NEW);
  }

  @Test
  void aCancelledShowOwesWhatWasPaidElsewhereAndNothingHasAReceipt() {
    group.done(importing(booking("b1", ticket("k1", "a-1", 900), ticket("k2", "a-2", 450))));
    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.idle();
    assertThat(CounterMoney.payoutDue(group.booking("b1"))).isEqualTo(1350);

    group.done(paidBackElsewhere("b1"));

    assertThat(CounterMoney.payoutDue(group.booking("b1"))).isZero();
    assertThat(ledger())
        .allMatch(record -> record.getImported() && !record.hasReceipt())
        .flatMap(LedgerRecord::getMoneyList)
        .map(money -> money.getMethod() + " " + money.getAmountMinor())
        .containsExactly("METHOD_ELSEWHERE 1350", "METHOD_ELSEWHERE -1350");
    group.refused(ErrorReason.EVENT_CANCELLED, importing(booking("b2", ticket("k3", "a-3", 900))));
  }

  @Test
  void cashThatTheTillTookCannotBePaidBackElsewhere() {
    group.done(TestCounter.cash("b1", "a-1"));
    group.done(SeatGroupStateFixture.cancel("b1", "customer"));

    group.refused(ErrorReason.FIELD_INVALID, paidBackElsewhere("b1"));
  }

  private static SeatCommand.Builder paidBackElsewhere(String bookingId) {
    var payout = TestCounter.payOut(bookingId, "r1", 1);
    payout
        .getRecordPayoutBuilder()
        .clearShift()
        .setMoney(TestCounter.money(MoneyMovement.Method.METHOD_ELSEWHERE, 0));
    return payout;
  }

  @Test
  void ticketsAreMailedOnlyOnRequest() {
    var withMail = importing(booking("b2", ticket("k2", "a-2", 900)));
    withMail.getImportBookingsBuilder().setMailsTickets(true);
    group.done(importing(booking("b1", ticket("k1", "a-1", 900))));
    group.done(withMail);

    assertThat(ledger().stream().flatMap(record -> MailRules.job(record).stream()))
        .map(MailJob::getBookingId)
        .containsExactly("b2");
  }

  @Test
  void theArchiveKeepsTheBookingAndForgetsItsKeys() {
    group.done(importing(booking("b1", ticket("k1", "a-1", 900))));
    var booking = group.booking("b1");

    group.archive();
    group.restart();

    assertThat(group.booking("b1")).isEqualTo(booking);
    assertThat(group.view().imports().find("k1")).isEmpty();
    group.refused(ErrorReason.EVENT_CLOSED, importing(booking("b2", ticket("k1", "a-2", 900))));
  }

  @Test
  @Tag("release-long")
  void aGroupTakes150000Tickets() {
    var plan =
        StandingAreas.add(Plan.getDefaultInstance(), "Yard", "Stalls", 15_000, List.of())
            .toBuilder()
            .addCategories("Balcony");
    for (int event = 0; event < 10; event++) {
      group.done(
          SeatCommand.newBuilder()
              .setCreateEvent(SeatGroupStateFixture.eventOf("e" + event).setPlan(plan)));
      var command = importing();
      for (int i = 0; i < 150; i++) {
        var booking = booking("b" + i).toBuilder();
        for (int n = 0; n < 100; n++) {
          booking.addTickets(ticket(i + "-" + n, "yard", 900).toBuilder().setStanding(true));
        }
        command.getImportBookingsBuilder().setEventId("e" + event).addBookings(booking);
      }
      group.done(command);
    }

    group.refused(ErrorReason.GROUP_FULL, importing(booking("b1", ticket("k1", "a-1", 900))));
    assertThat(group.view().imports().find("7-7")).hasSize(10);
  }
}
