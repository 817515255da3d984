package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.START_MS;
import static dev.usher.seats.state.SeatGroupStateFixture.best;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.captured;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestPrices.ofKinds;
import static dev.usher.seats.state.TestPrices.updateHold;
import static dev.usher.seats.state.TestPromoCodes.code;
import static dev.usher.seats.state.TestPromoCodes.create;
import static dev.usher.seats.state.TestPromoCodes.delete;
import static dev.usher.seats.state.TestPromoCodes.replace;
import static dev.usher.seats.state.TestPromoCodes.with;
import static dev.usher.seats.state.TestSeats.block;
import static dev.usher.seats.state.TestSeats.named;
import static dev.usher.seats.state.TestSeats.places;
import static dev.usher.seats.state.TestSeats.standing;
import static dev.usher.seats.state.TestSeats.withYard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.promo.PromoCodeTable;
import dev.usher.seats.proto.BestSeats;
import dev.usher.seats.proto.PromoCodeRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.storage.ScratchFile;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stalls cost 2500 with a fee of 150, and 1500 reduced. */
class PromoCodeHandlerTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final SeatGroupStateFixture group =
      new SeatGroupStateFixture(
              ClusterVersion.NEWEST, ScratchFile.Factory.inTemporaryDirectory(), 1)
          .with(TestPrices.event());

  /** Sold, then held. */
  private List<Integer> uses(String key) {
    var status = group.view().promoCode(EVENT, key).orElseThrow();
    return List.of(status.getCode().getSoldCount(), status.getHeldCount());
  }

  private static PromoCodeRecord.Builder opening(String key, boolean presale, String block) {
    var code = code(key, 0, 0);
    code.getTermsBuilder().setOpensPresale(presale).setBlock(block);
    return code;
  }

  private static SeatGroupStateFixture beforeTheSale(SeatCommand.Builder event) {
    event
        .getCreateEventBuilder()
        .getOtherFieldsBuilder()
        .setSaleStartTimeMillis(START_MS + 2 * DAY_MS);
    return SeatGroupStateFixture.withEvent(event);
  }

  @ParameterizedTest
  @CsvSource({"1250,0,2206", "100,0,2476", "1,0,2500", "10000,0,150", "0,500,2000", "0,9999,150"})
  void theDiscountIsRoundedHalfUpAndLeavesTheFee(int rate, long amount, long price) {
    var code = code("X", rate, 0);
    code.getTermsBuilder().setDiscountMinor(amount);
    group.done(create(code));

    var line = group.done(with("X", hold("h", "ann", "a-1"))).getHold().getLines(0);

    assertThat(List.of(line.getPriceMinor(), line.getDiscountMinor(), line.getFeeMinor()))
        .containsExactly(price, 2500 - price, 150L);
    group.done(with("X", commit("b", "bob", price, "a-2")));
  }

  @Test
  void holdsReserveUsesAndAReturnGivesNoneBack() {
    group.done(create(code("TEN", 1000, 3)));
    group.done(with("TEN", hold("h1", "ann", "a-1", "a-2")));
    group.restart();

    var refusal =
        group.refused(ErrorReason.PROMO_CODE_USED_UP, with("TEN", hold("h2", "bob", "a-3", "a-4")));
    assertThat(details(refusal)).containsEntry("left", "1");
    group.refused(
        ErrorReason.PROMO_CODE_USED_UP, with("TEN", commit("b0", "bob", 4530, "a-3", "a-4")));
    group.done(deleteHold("h1", "ann"));
    group.done(with("TEN", hold("h3", "bob", "a-3", "a-4")));
    group.advanceTime(SeatLimits.DEFAULT_HOLD_TTL);
    assertThat(uses("TEN")).containsExactly(0, 0);

    group.done(with("TEN", hold("h4", "bob", "a-3", "a-4")));
    group.done(commitHold("b1", "bob", 4530, "h4"));
    group.done(captured("b1", 4530));
    group.done(cancel("b1", "bob"));
    assertThat(uses("TEN")).containsExactly(2, 0);
    group.refused(ErrorReason.FIELD_INVALID, replace(code("TEN", 1000, 1)));
  }

  @Test
  void aHoldKeepsItsDiscountWhenItsCodeChangesOrGoes() {
    group.done(create(code("TEN", 1000, 2)));
    group.done(with("TEN", hold("h", "ann", "a-1", "a-2")));
    group.refused(ErrorReason.PROMO_CODE_EXISTS, create(code("TEN", 5000, 2)));
    group.done(replace(code("TEN", 5000, 2)));
    assertThat(uses("TEN")).containsExactly(0, 2);
    group.done(delete("TEN"));
    group.done(create(code("TEN", 2000, 1)));

    var changed = group.done(with("TEN", updateHold("h", "ann", "", "reduced"))).getHold();
    assertThat(changed.getLinesList()).map(TicketLine::getPriceMinor).containsExactly(2265L, 1365L);
    group.done(commitHold("b", "ann", 3630, "h"));
    assertThat(uses("TEN")).containsExactly(0, 0);
  }

  @Test
  void aHoldGetsAndLosesACodeAndARefusalChangesNothing() {
    group.done(create(code("TEN", 1000, 0)));
    group.done(ofKinds(hold("h", "ann", "a-1"), "reduced"));

    assertThat(group.done(with("TEN", updateHold("h", "ann", "reduced"))).getHold().getTotalMinor())
        .isEqualTo(1365);
    group.refused(ErrorReason.PROMO_CODE_UNKNOWN, with("NONE", updateHold("h", "ann")));
    assertThat(group.view().hold(EVENT, "h").orElseThrow().getTotalMinor()).isEqualTo(1365);
    assertThat(group.done(updateHold("h", "ann")).getHold().getTotalMinor()).isEqualTo(2265);
    assertThat(group.done(with("", updateHold("h", "ann"))).getHold().getTotalMinor())
        .isEqualTo(2500);
    assertThat(uses("TEN")).containsExactly(0, 0);
  }

  @Test
  void theLedgerAndTheArchiveKeepTheDiscountAndVatFollowsIt() {
    group.done(create(code("TEN", 1000, 0)));
    group.done(with("TEN", commit("b", "ann", 2265, "a-1")));
    var booking = group.done(captured("b", 2265)).getBooking();
    group.confirmed("b2", "bob", "a-2");
    group.archive();
    group.restart();

    assertThat(group.booking("b").getLinesList()).isEqualTo(booking.getLinesList());
    assertThat(group.booking("b").getPromoSpelling()).isEqualTo("TEN");
    var line = group.view().ledger().range(1, 1).findFirst().orElseThrow().getLines(0);
    assertThat(
            List.of(
                line.getDiscountMinor(),
                line.getTicket().getGrossMinor(),
                line.getTicket().getVatMinor()))
        .containsExactly(235L, 2115L, 138L);
    assertThat(line.getPromoSpelling()).isEqualTo("TEN");
    assertThat(group.view().promoCodes(EVENT)).isEmpty();
  }

  @Test
  void aPresaleOpensWithItsCodeAndTheHoldOutlivesTheCode() {
    var early = beforeTheSale(SeatGroupStateFixture.event(EVENT));
    var startMs = START_MS + DAY_MS;
    early.done(
        create(
            opening("FRIEND", true, "")
                .setStartTimeMillis(startMs)
                .setEndTimeMillis(startMs + 60_000)));
    early.done(create(code("TEN", 1000, 0)));
    var tooEarly =
        early.refused(
            ErrorReason.PROMO_CODE_NOT_VALID_NOW, with("FRIEND", hold("h", "ann", "a-1")));
    assertThat(details(tooEarly)).containsEntry("startTime", "2026-01-02T00:00:00Z");
    var order = with("FRIEND", commit("b0", "ann", 0, "a-1")).getCommitBooking();
    assertThat(early.view().quote(order, startMs)).isInstanceOf(SeatGroupView.Offer.class);
    early.advanceTime(Duration.ofDays(1));

    early.refused(ErrorReason.SALE_NOT_STARTED, with("TEN", hold("h", "ann", "a-1")));
    early.done(with("FRIEND", hold("h", "ann", "a-1")));
    early.refused(ErrorReason.PROMO_CODE_NEEDED, with("", updateHold("h", "ann")));
    early.refused(ErrorReason.PROMO_CODE_NEEDED, with("TEN", updateHold("h", "ann")));
    early.advanceTime(Duration.ofMinutes(1));
    early.refused(ErrorReason.PROMO_CODE_NOT_VALID_NOW, with("FRIEND", hold("h2", "bob", "a-2")));
    early.done(commitHold("b", "ann", 2500, "h"));
  }

  @Test
  void theRulesForGuestsAndDraftsHoldInThePresale() {
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().setSeatLimitPerUser(4);
    var early = beforeTheSale(event);
    early.done(create(opening("FRIEND", true, "")));
    early.refused(
        ErrorReason.ACCOUNT_REQUIRED,
        GuestHoldsTest.asGuest(with("FRIEND", hold("h", "guest", "a-1"))));

    var draft = new SeatGroupStateFixture();
    draft.done(event);
    draft.done(create(opening("FRIEND", true, "")));
    draft.refused(ErrorReason.SALE_NOT_STARTED, with("FRIEND", hold("h", "ann", "a-1")));
  }

  @Test
  void aCodeOpensItsOwnBlockOnlyAndItsSeatsComeFirst() {
    var hall = SeatGroupStateFixture.withEvent(withYard(5));
    hall.refused(ErrorReason.RESOURCE_NOT_FOUND, create(opening("PRESS", false, "press")));
    hall.done(block("press", named("b-1", "b-2", "b-3")));
    hall.done(block("press", SeatSelection.newBuilder().setStanding(places(1))));
    hall.done(block("house", named("a-1")));
    hall.done(create(opening("PRESS", false, "press")));

    hall.refused(ErrorReason.SEAT_UNAVAILABLE, with("PRESS", hold("h0", "ann", "a-1")));
    hall.done(with("PRESS", commit("b", "ann", 1000, "b-1")));
    assertThat(
            hall.done(with("PRESS", best("h1", "bob", BestSeats.newBuilder().setCount(2))))
                .getHold()
                .getSeatIdsList())
        .containsExactly("b-2", "b-3");
    assertThat(
            hall.done(with("PRESS", standing(hold("h2", "cy"), places(2))))
                .getHold()
                .getSeatIdsList())
        .containsExactly("yard-standing-1", "yard-standing-2");
    hall.refused(ErrorReason.SEAT_UNAVAILABLE, with("PRESS", hold("h3", "cy", "b-2")));
    hall.refused(ErrorReason.PROMO_CODE_NEEDED, with("", updateHold("h1", "bob")));
    hall.done(deleteHold("h1", "bob"));
    hall.refused(ErrorReason.SEAT_UNAVAILABLE, hold("h4", "bob", "b-2"));
  }

  @Test
  void anEventHasAThousandCodesAndLosesThemWhenItIsDeleted() {
    IntStream.range(0, PromoCodeTable.MAX_CODES_PER_EVENT)
        .forEach(i -> group.done(create(code("C" + i, 1000, 1))));

    group.refused(ErrorReason.PROMO_CODE_LIMIT, create(code("MORE", 1000, 1)));
    group.done(replace(code("C1", 1000, 2)));
    var deletion = SeatCommand.newBuilder();
    deletion.getDeleteEventBuilder().setEventId(EVENT);
    group.done(deletion);
    assertThat(group.view().tableSizes()).containsEntry("promo_codes", 0);
  }

  @Test
  void aCodeIsFoundByALikeSpellingFromVersion6OnUnlessTwoAreAlike() {
    var old =
        new SeatGroupStateFixture(ClusterVersion.V5, ScratchFile.Factory.inTemporaryDirectory(), 1)
            .with(TestPrices.event());
    old.done(create(code("GRÜN", 1000, 0)));
    group.done(create(code("GRÜN", 1000, 0)));

    assertThat(old.view().promoCode(EVENT, "GRUEN")).isEmpty();
    assertThat(group.view().promoCodesWithKey("GRUEN.")).hasSize(1);

    group.done(create(code("GRUEN", 2000, 0)));

    assertThat(group.view().promoCodesWithKey("GRUEN.")).isEmpty();
    assertThat(group.view().promoCodesWithKey("GRÜN"))
        .map(found -> found.getCode().getTerms().getDiscountRate())
        .containsExactly(1000);
  }
}
