package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.STALLS_PRICE;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.best;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.extendHold;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.SeatGroupStateFixture.withEvent;
import static dev.usher.seats.state.TestSeats.named;
import static dev.usher.seats.state.TestSeats.unblock;
import static dev.usher.seats.state.TestWishes.join;
import static dev.usher.seats.state.TestWishes.leave;
import static dev.usher.seats.state.TestWishes.seats;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.exchange.TestExchanges;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WishRecord;
import dev.usher.seats.waitlist.WishTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sam has all seats: the row a in the booking "a", and b in "b". */
class WaitlistTest {
  private static final Duration OFFER = SeatLimits.MAX_OFFER_TTL;

  private SeatGroupStateFixture group = withEvent();

  @BeforeEach
  void sellOut() {
    group.confirmed("a", "sam", "a-1", "a-2", "a-3", "a-4", "a-5");
    group.confirmed("b", "sam", "b-1", "b-2", "b-3", "b-4", "b-5");
  }

  private void takeBack(String... seatIds) {
    group.done(TestCredits.takeBack(seatIds[0].substring(0, 1), false, seatIds));
  }

  private HoldRecord offer(String userId) {
    return group.view().hold(EVENT, "w-" + userId).orElse(HoldRecord.getDefaultInstance());
  }

  private List<String> offered(String userId) {
    return offer(userId).getSeatIdsList();
  }

  private WishRecord wish(String userId) {
    return group.view().waitlist().find(EVENT, "w-" + userId).orElseThrow();
  }

  private int waiting() {
    return group.view().waitlist().waitingCount(EVENT);
  }

  @Test
  void aSingleSeatPassesThePairWhichKeepsItsPlace() {
    group.done(join("pair", seats(2).setCategory("Stalls")));
    group.done(join("single", seats(1).setCategory("Stalls")));
    assertThat(group.view().waitlist().placeOf(wish("single"))).isEqualTo(2);

    takeBack("a-1");
    assertThat(offered("single")).containsExactly("a-1");
    takeBack("a-2");
    assertThat(group.state("a-2")).isEqualTo(SeatState.FREE);
    assertThat(group.view().waitlist().placeOf(wish("pair"))).isEqualTo(1);
    takeBack("a-4", "a-5");

    assertThat(offered("pair")).containsExactly("a-4", "a-5");
    assertThat(offer("pair").getRevision()).isEqualTo(group.index());
    var record = group.view().ledger().range(1, Long.MAX_VALUE).toList().getLast();
    assertThat(record.getType()).isEqualTo(LedgerRecord.Type.TYPE_OFFER);
    assertThat(record.getHoldId()).isEqualTo("w-pair");
    assertThat(
            group
                .done(commitHold("c", "pair", 2 * STALLS_PRICE, "w-pair"))
                .getBooking()
                .getSeatIdsList())
        .containsExactly("a-4", "a-5");
  }

  @Test
  void aLapsedOfferGoesToTheNextBeforeTheEntrysOwnCommandAndThenOnSale() {
    group.done(join("ann", seats(1)));
    group.done(join("bob", seats(1)));
    takeBack("a-1");
    assertThat(group.model.nextDeadlineMs()).hasValue(group.timeMs() + OFFER.toMillis());

    group.after(OFFER).refused(ErrorReason.SEAT_UNAVAILABLE, hold("h", "eve", "a-1"));
    assertThat(offered("bob")).containsExactly("a-1");
    group.advanceTime(OFFER);

    assertThat(group.state("a-1")).isEqualTo(SeatState.FREE);
    group.advanceTime(WishTable.RETENTION);
    assertThat(group.view().waitlist().userIds()).isEmpty();
  }

  @Test
  void theSeatThatAMovedTicketLeavesIsOffered() {
    takeBack("b-1");
    group.done(join("ann", seats(1).setCategory("Stalls")));

    group.done(TestTransfers.move("a", "a-3", "b-1"));

    assertThat(offered("ann")).containsExactly("a-3");
    group.refused(ErrorReason.SEAT_UNAVAILABLE, TestTransfers.move("a", "b-1", "a-3"));
  }

  @Test
  void anExchangedSeatIsOfferedOnlyWhenTheExchangeHasEnded() {
    takeBack("b-1");
    group.done(join("ann", seats(1).setCategory("Stalls")));
    var order =
        TestExchanges.order(
            BookingRefs.of(EVENT, "a"),
            List.of("a-3"),
            BookingRefs.of(EVENT, "new"),
            List.of("b-1"));
    var locked = group.done(SeatCommand.newBuilder().setExchange(order.lock())).getBooking();
    var sold = group.done(SeatCommand.newBuilder().setSellTickets(order.sale(locked))).getBooking();
    assertThat(offered("ann")).isEmpty();

    var end = ExchangeHandlerTest.unlock("a", "new");
    end.getExchangeBuilder().getEndLockBuilder().setCarriedMinor(Exchanges.carriedIn(sold));
    group.done(end);

    assertThat(offered("ann")).containsExactly("a-3");
  }

  @Test
  void theSeatsOfALapsedReservationAreOfferedBeforeAnybodyCanHoldThem() {
    takeBack("a-1", "a-2");
    group.done(TestCounter.reserve("r", group.timeMs() + 60_000, "a-1", "a-2"));
    group.done(join("ann", seats(2)));

    group
        .after(Duration.ofMinutes(1))
        .refused(ErrorReason.SEAT_UNAVAILABLE, hold("h", "eve", "a-1"));

    assertThat(offered("ann")).containsExactly("a-1", "a-2");
  }

  @Test
  void anOfferDoesNotCountAsAnUnusedHold() {
    group.done(join("ann", seats(5)));
    takeBack("a-1", "a-2", "a-3", "a-4", "a-5");

    group.after(OFFER).done(hold("h", "ann", "a-1"));
  }

  @Test
  void nearTheEndOfTheSaleAnOfferHasHalfTheTimeAndAPaymentExtendsIt() {
    group.done(join("ann", seats(1)));
    group.after(Duration.ofDays(30).minusHours(8));
    takeBack("a-1");
    long endMs = group.timeMs() + Duration.ofHours(4).toMillis();
    assertThat(offer("ann").getExpireTimeMillis()).isEqualTo(endMs);

    group.after(Duration.ofMinutes(239));
    group.done(attempt(commitHold("c", "ann", STALLS_PRICE, "w-ann"), Duration.ofMinutes(11)));
    assertThat(offer("ann").getExpireTimeMillis()).isEqualTo(endMs + 600_000);
    group.done(extendHold("w-ann", "ann", Duration.ofHours(2)));
    assertThat(offer("ann").getExpireTimeMillis())
        .isEqualTo(endMs + SeatLimits.MAX_OFFER_EXTENSION.toMillis());
  }

  @Test
  void leavingDeclinesTheOfferAndOnlyItsOwnerOrStaffCan() {
    group.done(join("ann", seats(1)));
    group.done(join("bob", seats(1)));
    takeBack("a-1");
    group.refused(ErrorReason.WISH_EXISTS, join("ann", seats(2)));
    var byBob = leave("ann");
    byBob.getLeaveWaitlistBuilder().setUserId("bob");
    group.refused(ErrorReason.RESOURCE_NOT_FOUND, byBob);

    group.done(leave("ann"));

    assertThat(offered("bob")).containsExactly("a-1");
    group.done(join("ann", seats(1)));
  }

  @Test
  void aWishIsRefusedIfItsSeatsAreFreeOrDoNotExist() {
    takeBack("b-1", "b-3");

    group.refused(ErrorReason.SEATS_AVAILABLE, join("ann", seats(2).setAllowSplit(true)));
    group.refused(ErrorReason.WISH_IMPOSSIBLE, join("ann", seats(6)));
    group.refused(ErrorReason.WISH_IMPOSSIBLE, join("ann", seats(1).setAccessible(true)));
    group.refused(ErrorReason.WISH_IMPOSSIBLE, join("ann", seats(1).setStandingAreaId("pit")));
    group.refused(ErrorReason.SEAT_LIMIT_PER_BOOKING, join("ann", seats(11)));
    group.refused(ErrorReason.MALFORMED_COMMAND, join("ann", seats(0)));
    group.done(join("ann", seats(2)));
    group.refused(ErrorReason.WISH_EXISTS, join("ann", seats(3)));
    new SeatGroupStateFixture(ClusterVersion.V4)
        .with(SeatGroupStateFixture.event(EVENT))
        .refused(ErrorReason.NOT_READY, join("ann", seats(1)));
  }

  @Test
  void seatsFreedInAPauseAreOfferedWhenTheSaleGoesOn() {
    group.done(join("ann", seats(1)));
    group.done(TestCatalog.pause(true));
    takeBack("a-1");
    group.refused(ErrorReason.SALE_PAUSED, join("bob", seats(2)));
    assertThat(offered("ann")).isEmpty();

    group.done(TestCatalog.pause(false));

    assertThat(offered("ann")).containsExactly("a-1");
  }

  @Test
  void aSaleThatStartsAgainByTheClockServesTheListFirst() {
    group.done(join("ann", seats(1)));
    long startMs = group.timeMs() + 60_000;
    group.done(TestWishes.saleStart(startMs));
    takeBack("a-1");
    group.restart();
    assertThat(group.model.nextDeadlineMs()).hasValue(startMs);

    group
        .after(Duration.ofMinutes(1))
        .refused(ErrorReason.SEAT_UNAVAILABLE, hold("h", "eve", "a-1"));
    assertThat(offered("ann")).containsExactly("a-1");
  }

  @Test
  void aCancelledEventOffersNothingAndItsWishesGoWithTheArchive() {
    group.done(join("ann", seats(1)));
    group.done(join("bob", seats(1)));
    takeBack("a-1");

    group.done(SeatGroupStateFixture.cancelEvent(EVENT));
    group.idle();

    assertThat(group.free()).isEqualTo(10);
    assertThat(waiting()).isEqualTo(1);
    group.archive();
    assertThat(group.view().waitlist().userIds()).isEmpty();
  }

  @Test
  void aDeletedEventTakesItsWishesAlong() {
    group = withEvent();
    TestWishes.blockAll(group, "later");
    group.done(join("ann", seats(1)));
    group.done(TestCatalog.pause(true));
    group.done(unblock("later", named()));

    group.done(TestCatalog.deleteEvent(EVENT));

    assertThat(group.view().waitlist().userIds()).isEmpty();
  }

  @Test
  void aUserWhoHasReachedTheLimitSinceDoesNotStopTheQueue() {
    group.done(join("sam", seats(1)));
    group.done(join("ann", seats(1)));
    group.done(
        TestCatalog.update(EventRecord.newBuilder().setSeatLimitPerUser(4), "seat_limit_per_user"));

    takeBack("a-1");

    assertThat(wish("sam").getState()).isEqualTo(WishRecord.State.STATE_OVER_LIMIT);
    assertThat(offered("ann")).containsExactly("a-1");
    group.refused(ErrorReason.SEAT_LIMIT_PER_USER, join("sam", seats(1)));
  }

  @Test
  void accessibleSeatsGoOnlyToThoseWhoAskAndACompanionSeatOnlyWithItsSpace() {
    group = withEvent(TestSeats.event(TestSeats.accessiblePlan()));
    group.confirmed("a", "sam", "a-1", "a-2");
    TestWishes.blockAll(group, "later");
    group.done(join("ann", seats(1).setCategory("Stalls")));
    group.done(join("bob", seats(2).setAccessible(true)));

    takeBack("a-2");
    assertThat(waiting()).isEqualTo(2);
    takeBack("a-1");

    assertThat(offered("bob")).containsExactly("a-1", "a-2");
    assertThat(waiting()).isEqualTo(1);
  }

  @Test
  void standingPlacesFitTheirAreaOrCategoryWhereverTheyAre() {
    group = withEvent(TestSeats.withYard(9));
    TestWishes.blockAll(group, "later");
    group.done(join("any", seats(1)));
    group.done(join("area", seats(2).setStandingAreaId("yard")));
    group.done(join("category", seats(1).setCategory("Balcony")));

    group.done(unblock("later", named("yard-standing-2", "yard-standing-5", "yard-standing-9")));

    assertThat(offered("any")).isEmpty();
    assertThat(offered("area")).containsExactly("yard-standing-2", "yard-standing-5");
    assertThat(offered("category")).containsExactly("yard-standing-9");
  }

  @Test
  void aFullListIsServedInOrderAHundredSeatsAnEntryAndNobodyBuysInBetween() {
    int full = WishTable.MAX_WAITING_PER_EVENT;
    var rows = Collections.nCopies(52, "s".repeat(100)).toArray(String[]::new);
    group = SeatPlanFixture.of(rows).group;
    TestWishes.blockAll(group, "later");
    IntStream.range(0, full).forEach(i -> group.done(join("u" + i, seats(1))));
    group.refused(ErrorReason.WAITLIST_FULL, join("late", seats(1)));
    assertThat(group.view().waitlist().placeOf(wish("u" + (full - 1)))).isEqualTo(full);

    group.done(unblock("later", named()));
    group.restart();
    for (int served = 100; served < full - 100; served += 100) {
      assertThat(waiting()).isEqualTo(full - served);
      assertThat(offered("u" + (served - 1))).hasSize(1);
      assertThat(group.model.nextDeadlineMs()).hasValue(group.timeMs());
      group.refused(ErrorReason.SOLD_OUT, best("h", "eve", SeatPlanFixture.request(1)));
    }
    group.idle();

    assertThat(waiting()).isZero();
    assertThat(group.free()).isEqualTo(200);
    assertThat(group.view().blocks(EVENT)).isEmpty();
  }

  @Test
  void aTimedReleaseOffersSeatsBeyondItsFirstHundredBeforeAnyGoesOnSale() {
    group = SeatPlanFixture.of("s".repeat(99), "b".repeat(4)).group;
    TestWishes.blockAll(group, "later");
    group.done(TestSeats.until(TestSeats.block("later", named()), group.timeMs() + 1_000));
    group.done(join("four", seats(4).setCategory("Balcony")));
    group.done(join("one", seats(1).setCategory("Balcony")));

    group.advanceTime(Duration.ofSeconds(1));

    assertThat(offered("four")).hasSize(4);
    assertThat(group.free()).isEqualTo(99);
  }
}
