package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.attempt;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.details;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestPrices.reprice;
import static dev.usher.seats.state.TestPrices.terms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.PriceList;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class PriceListTableTest {
  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent(TestPrices.event());

  private SeatGroupView.Event event() {
    return group.view().event(EVENT).orElseThrow();
  }

  @Test
  void onlyAChangeMakesAList() {
    var before = event();
    var reordered = reprice(2500, terms());
    var values = reordered.getUpdateEventBuilder().getPricesBuilder().getValuesBuilder();
    values.addPrices(values.getPrices(0)).removePrices(0);

    group.done(reordered);
    assertThat(event()).isEqualTo(before);

    group.done(reprice(2500, terms().setVatRate(0)));
    group.done(reprice(2500, terms().clearVatRate()));
    assertThat(event().priceList().getNumber()).isEqualTo(2);
    assertThat(event().revision()).isEqualTo(group.index());
  }

  @Test
  void aHoldChangesItsKindsAtThePricesOfItsOwnList() {
    group.done(hold("h", "ann", "a-1"));
    group.done(reprice(3000, PriceList.newBuilder()));
    group.restart();

    group.done(TestPrices.updateHold("h", "ann", "reduced"));

    assertThat(group.done(commitHold("b", "ann", 1500, "h")).getBooking().getPriceList()).isZero();
  }

  @Test
  void withoutAHoldOnlyARecordedPaymentKeepsItsPrice() {
    group.done(attempt(commit("b", "ann", 2500, "a-1"), Duration.ofMinutes(5)));
    group.done(reprice(3000, terms()));
    group.restart();

    group.done(commit("b", "ann", 2500, "a-1"));
    group.refused(ErrorReason.PRICE_CHANGED, commit("c", "bob", 2500, "a-2"));

    assertThat(group.booking("c").getVoidPending()).isTrue();
    assertThat(group.done(commit("d", "bob", 3000, "a-2")).getBooking().getPriceList()).isOne();
  }

  @Test
  void seatsAndWatchesShowTheNewFullPrice() {
    var seen = new ArrayList<SeatGroupView.Seat>();
    long before = group.index();
    group.view().watch(EVENT, before, changes -> seen.addAll(changes.seats()));
    var readBefore = group.view().seats(EVENT);

    group.done(reprice(3000, terms()));

    assertThat(readBefore.getFirst().priceMinor()).isEqualTo(2500);
    assertThat(seen).isEqualTo(group.view().seats(EVENT));
    assertThat(seen.getFirst().priceMinor()).isEqualTo(3000);
    var resumed = new ArrayList<SeatGroupView.Seat>();
    group
        .restored(group.model.snapshot())
        .view()
        .watch(EVENT, before, changes -> resumed.addAll(changes.seats()));
    assertThat(resumed).isEqualTo(seen);
  }

  @Test
  void aRefusedListLeavesTheOtherFieldsAsTheyAre() {
    var before = event();
    var update = reprice(149, terms());
    update.getUpdateEventBuilder().addFields("display_name").getValuesBuilder().setDisplayName("X");

    var refusal = group.refused(ErrorReason.FIELD_INVALID, update);

    assertThat(details(refusal)).containsEntry("field", "event.fee");
    assertThat(refusal.getMessage()).contains("full price in Stalls");
    assertThat(event()).isEqualTo(before);
  }

  @Test
  void anEventHasAtMostAHundredLists() {
    for (int number = 1; number < SeatLimits.MAX_PRICE_LISTS; number++) {
      group.done(reprice(3000 + number, terms()));
    }
    group.restart();

    group.done(reprice(3099, terms()));

    assertThat(group.refused(ErrorReason.FIELD_INVALID, reprice(5000, terms())).getMessage())
        .contains("100 price lists");
  }
}
