package dev.usher.seats.state;

import dev.usher.seats.mail.TestMailCommands;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.ReversalRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WebhookCursor;
import dev.usher.seats.proto.WebhookCursorCommand;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/**
 * A random log entry with one of three users, four holds, five bookings and the seats a-1 to a-5.
 * About half of the amounts are correct.
 *
 * @param delay log time since the previous entry
 */
record RandomLogEntry(SeatCommand command, Duration delay) {
  private enum Kind {
    HOLD,
    HOLD_KINDS,
    GUEST_HOLD,
    ADOPT_HOLDS,
    UPDATE_HOLD,
    COMMIT_KINDS,
    REPRICE,
    EXTEND_HOLD,
    SHORTEN_HOLD,
    HOLD_BEST,
    DELETE_HOLD,
    COMMIT_SEATS,
    COMMIT_HOLD,
    CAPTURED,
    VOIDED,
    CANCEL,
    REFUNDED,
    ATTEMPT_SEATS,
    ATTEMPT_HOLD,
    REFUSE,
    CANCEL_UNFINISHED,
    CANCEL_EVENT,
    REVERSED,
    WRITTEN_OFF,
    RETURN,
    CREDIT,
    CATALOG,
    ROOM,
    WITH_TURN,
    MAIL,
    WEBHOOK_CURSOR,
    BLOCK,
    UNBLOCK,
    WISH,
    PROMO_CODE,
    WITH_PROMO_CODE,
    FENCE,
    RELEASE,
    MOVE,
    EXCHANGE,
    SCAN,
    UNDO_SCAN,
    TRANSFER,
    REISSUE,
    REDEEM
  }

  static Arbitrary<List<RandomLogEntry>> logs() {
    return logs(Arbitraries.of(Kind.class));
  }

  /** Half of the entries are about promo codes. */
  static Arbitrary<List<RandomLogEntry>> logsWithPromoCodes() {
    return logs(
        Arbitraries.oneOf(
            Arbitraries.of(Kind.class),
            Arbitraries.of(
                Kind.PROMO_CODE, Kind.WITH_PROMO_CODE, Kind.WITH_PROMO_CODE, Kind.COMMIT_HOLD)));
  }

  /** Every other entry is from the counter. */
  static Arbitrary<List<RandomLogEntry>> logsWithCounter() {
    return Combinators.combine(logs(), Arbitraries.longs())
        .as(
            (log, seed) -> {
              var random = new Random(seed);
              return log.stream()
                  .flatMap(
                      entry ->
                          Stream.of(
                              new RandomLogEntry(TestCounter.any(random).build(), Duration.ZERO),
                              entry))
                  .toList();
            });
  }

  private static Arbitrary<List<RandomLogEntry>> logs(Arbitrary<Kind> kinds) {
    return Combinators.combine(
            kinds,
            Arbitraries.integers().between(0, 2),
            Arbitraries.integers().between(0, 3),
            Arbitraries.integers().between(0, 4),
            Arbitraries.integers().between(1, 31),
            Arbitraries.integers().between(0, 11),
            Arbitraries.integers().between(0, 90))
        .as(RandomLogEntry::of)
        .list()
        .ofMinSize(1)
        .ofMaxSize(120);
  }

  private static RandomLogEntry of(
      Kind kind, int user, int hold, int booking, int seatBits, int amount, int seconds) {
    var userId = "user-" + user;
    var holdId = "h" + hold;
    var bookingId = "b" + booking;
    var seats =
        IntStream.range(0, 5)
            .filter(i -> (seatBits >> i & 1) == 1)
            .mapToObj(i -> "a-" + (i + 1))
            .toArray(String[]::new);
    long seatsTotal = SeatGroupStateFixture.total(seats);
    long money = amount < 6 ? seatsTotal : amount * (SeatGroupStateFixture.STALLS_PRICE / 2);
    var kindIds = new String[seats.length];
    Arrays.setAll(kindIds, i -> (amount >> i & 1) == 1 ? "reduced" : "");
    long half = SeatGroupStateFixture.STALLS_PRICE / 2;
    var command =
        switch (kind) {
          case HOLD_KINDS ->
              TestPrices.ofKinds(SeatGroupStateFixture.hold(holdId, userId, seats), kindIds);
          case GUEST_HOLD ->
              GuestHoldsTest.asGuest(SeatGroupStateFixture.hold(holdId, userId, seats));
          case ADOPT_HOLDS -> GuestHoldsTest.adopt(userId, "user-" + amount % 3);
          case UPDATE_HOLD -> TestPrices.updateHold(holdId, userId, kindIds);
          case COMMIT_KINDS ->
              TestPrices.ofKinds(
                  SeatGroupStateFixture.commit(
                      bookingId,
                      userId,
                      seatsTotal - half * Collections.frequency(List.of(kindIds), "reduced"),
                      seats),
                  kindIds);
          case REPRICE -> {
            var terms = PriceList.newBuilder().setFeeMinor(50L * hold).setVatRate(700 * user);
            if (booking > 0) {
              terms.addKinds(TestPrices.kind("reduced", booking < 4 ? half : 0));
            }
            yield TestPrices.reprice(amount < 9 ? 2 * half : 3 * half, terms);
          }
          case HOLD ->
              SeatGroupStateFixture.hold(
                  holdId, userId, Duration.ofSeconds(30L + amount * 20L), seats);
          case EXTEND_HOLD ->
              SeatGroupStateFixture.extendHold(holdId, userId, Duration.ofMinutes(amount * 12L));
          case SHORTEN_HOLD -> SeatGroupStateFixture.shortenHold(holdId, userId, amount * 60_000L);
          case HOLD_BEST ->
              SeatGroupStateFixture.best(
                  holdId,
                  userId,
                  BestSeats.newBuilder()
                      .setCount(seats.length)
                      .setCategory("Stalls")
                      .setAllowSplit(amount % 2 == 0));
          case DELETE_HOLD -> SeatGroupStateFixture.deleteHold(holdId, userId);
          case COMMIT_SEATS -> SeatGroupStateFixture.commit(bookingId, userId, money, seats);
          case COMMIT_HOLD -> SeatGroupStateFixture.commitHold(bookingId, userId, money, holdId);
          case CAPTURED -> SeatGroupStateFixture.captured(bookingId, money);
          case VOIDED -> SeatGroupStateFixture.voided(bookingId);
          case CANCEL -> SeatGroupStateFixture.cancel(bookingId, userId);
          case REFUNDED -> SeatGroupStateFixture.refunded(bookingId, money);
          case ATTEMPT_SEATS ->
              SeatGroupStateFixture.attempt(
                  SeatGroupStateFixture.commit(bookingId, userId, money, seats),
                  Duration.ofMinutes(1 + amount));
          case ATTEMPT_HOLD ->
              SeatGroupStateFixture.attempt(
                  SeatGroupStateFixture.commitHold(bookingId, userId, money, holdId),
                  Duration.ofMinutes(1 + amount));
          case REFUSE ->
              SeatGroupStateFixture.refuse(
                  SeatGroupStateFixture.commit(bookingId, userId, money, seats),
                  "PAYMENT_DECLINED");
          case CANCEL_UNFINISHED -> SeatGroupStateFixture.cancelUnfinished(bookingId, userId);
          case CANCEL_EVENT -> {
            // It ends the sale, so most are refused for their revision.
            var cancel = SeatGroupStateFixture.cancelEvent(SeatGroupStateFixture.EVENT);
            cancel.getCancelEventBuilder().setRevision(amount == 11 ? 0 : Long.MAX_VALUE);
            yield cancel;
          }
          case REVERSED -> {
            int state = 1 + amount % 6;
            var id = (state <= 3 ? "re_" : "du_") + hold;
            var reversal =
                SeatGroupStateFixture.reversal(
                    id,
                    ReversalRecord.State.forNumber(state),
                    (1 + hold) * SeatGroupStateFixture.STALLS_PRICE / 2);
            yield SeatGroupStateFixture.reversed(
                bookingId, reversal.toBuilder().setNumber(user * (1 + amount / 6)).build());
          }
          case WRITTEN_OFF -> SeatGroupStateFixture.writtenOff(bookingId);
          case RETURN ->
              amount < 9
                  ? TestCredits.giveBack(bookingId, userId, seats[0])
                  : TestCredits.takeBack(bookingId, amount == 9, seats);
          case CREDIT -> TestCredits.credit(bookingId, amount * 250L, seats[0]);
          case ROOM -> TurnRuleTest.setRoom("room-" + hold % 2, amount > 3);
          case WITH_TURN ->
              TurnRuleTest.withTurn(
                  amount % 2 == 0
                      ? SeatGroupStateFixture.hold(holdId, userId, seats)
                      : SeatGroupStateFixture.commit(bookingId, userId, seatsTotal, seats));
          case CATALOG -> TestCatalog.any(amount, hold);
          case BLOCK ->
              TestSeats.until(
                  TestSeats.block("block-" + user, TestSeats.named(seats[0])),
                  amount < 4 ? 0 : SeatGroupStateFixture.START_MS + amount * 600_000L);
          case PROMO_CODE -> TestPromoCodes.any("CODE" + hold % 2, amount, 2 * booking);
          case WITH_PROMO_CODE ->
              TestPromoCodes.with(
                  amount == 11 ? "" : "CODE" + booking % 2,
                  switch (amount % 3) {
                    case 0 -> SeatGroupStateFixture.hold(holdId, userId, seats);
                    case 1 ->
                        SeatGroupStateFixture.commit(bookingId, userId, seatsTotal * 9 / 10, seats);
                    default -> TestPrices.updateHold(holdId, userId);
                  });
          case UNBLOCK -> TestSeats.unblock("", TestSeats.named(seats));
          case WISH ->
              amount < 10
                  ? TestWishes.join(userId, TestWishes.seats(seats.length).setCategory("Stalls"))
                  : TestWishes.leave(userId);
          case WEBHOOK_CURSOR ->
              SeatCommand.newBuilder()
                  .setWebhookCursor(
                      WebhookCursorCommand.newBuilder()
                          .setPut(
                              WebhookCursor.newBuilder()
                                  .setEndpointId(bookingId)
                                  .setRun(amount % 2)
                                  .setStep(amount % 3)
                                  .setLedgerNumber(amount % 5)));
          case MAIL -> TestMailCommands.any(amount, hold, SeatGroupStateFixture.EVENT, bookingId);
          case FENCE -> SeatGroupStateFixture.fence(bookingId);
          case SCAN ->
              TestScans.apply(
                  TestScans.scan(
                      "s" + hold + bookingId + seats[0], bookingId, seats[0], amount < 6));
          case UNDO_SCAN -> TestScans.undo(bookingId, seats[0]);
          case RELEASE -> SeatGroupStateFixture.release(bookingId);
          case EXCHANGE ->
              amount < 5
                  ? ExchangeHandlerTest.lock(bookingId, seats[0], "x" + user)
                  : ExchangeHandlerTest.unlock(bookingId, "x" + user);
          case MOVE -> TestTransfers.move(bookingId, seats[0], "a-" + (1 + amount % 5));
          case TRANSFER ->
              TestTransfers.transfer(
                  bookingId, amount < 9 ? userId : "friend-" + user, "friend-" + hold, seats[0]);
          case REISSUE -> TestTransfers.reissue(bookingId, amount < 6, seats[0]);
          case REDEEM -> SeatGroupStateFixture.redeem(bookingId, seats[0], "r" + hold);
        };
    return new RandomLogEntry(command.build(), Duration.ofSeconds(seconds));
  }
}
