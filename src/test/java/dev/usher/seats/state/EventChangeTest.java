package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.cancel;
import static dev.usher.seats.state.SeatGroupStateFixture.commit;
import static dev.usher.seats.state.SeatGroupStateFixture.commitHold;
import static dev.usher.seats.state.SeatGroupStateFixture.deleteHold;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static dev.usher.seats.state.SeatGroupStateFixture.hold;
import static dev.usher.seats.state.TestCatalog.deleteEvent;
import static dev.usher.seats.state.TestCatalog.deleteVenue;
import static dev.usher.seats.state.TestCatalog.move;
import static dev.usher.seats.state.TestCatalog.pause;
import static dev.usher.seats.state.TestCatalog.picture;
import static dev.usher.seats.state.TestCatalog.update;
import static dev.usher.seats.state.TestCatalog.useVenue;
import static dev.usher.seats.state.TestCatalog.venue;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.LedgerRecord;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EventChangeTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  private final SeatGroupStateFixture group = SeatGroupStateFixture.withEvent();
  private final long startMs = row().getStartTimeMillis();

  private EventRecord row() {
    return group.view().event(EVENT).orElseThrow().row();
  }

  private void assertSurvivesRestart() {
    var events = group.view().events();
    var digest = group.model.digest();
    group.restart();
    assertThat(group.view().events()).isEqualTo(events);
    assertThat(group.model.digest()).isEqualTo(digest);
  }

  @Test
  void aPauseStopsNewOrdersButLetsAHoldBePaid() {
    group.done(hold("h1", "ann", "a-1"));
    group.done(pause(true));

    group.refused(ErrorReason.SALE_PAUSED, hold("h2", "bob", "a-2"));
    group.refused(ErrorReason.SALE_PAUSED, commit("b2", "bob", 2500, "a-2"));
    group.done(commitHold("b1", "ann", 2500, "h1"));

    group.done(pause(false));
    group.done(hold("h3", "bob", "a-2"));
  }

  @Test
  void nothingIsSoldBeforeTheSaleStarts() {
    var later = EventRecord.newBuilder().setSaleStartTimeMillis(group.timeMs() + DAY_MS);
    group.done(update(later, "sale_start_time"));

    group.refused(ErrorReason.SALE_NOT_STARTED, hold("h1", "ann", "a-1"));
    group.after(Duration.ofDays(1)).done(hold("h1", "ann", "a-1"));
  }

  @Test
  void aMoveTakesTheOtherTimesAlongAndOffersReturns() {
    var times =
        EventRecord.newBuilder()
            .setDoorsOpenTimeMillis(startMs - 1000)
            .setRefundEndTimeMillis(startMs - DAY_MS);
    group.done(update(times, "doors_open_time", "refund_end_time"));
    var booking = group.confirmed("b1", "ann", "a-1");
    long movedMs = startMs + 90 * DAY_MS;

    group.done(move(movedMs));

    assertThat(row().getDoorsOpenTimeMillis()).isEqualTo(movedMs - 1000);
    assertThat(EventRows.refundEndMs(row())).isEqualTo(movedMs - DAY_MS);
    assertThat(EventRows.saleEndMs(row())).isEqualTo(movedMs);
    assertThat(row().getMovedFromTimeMillis()).isEqualTo(startMs);
    assertThat(row().getMoveReturnEndTimeMillis()).isEqualTo(group.timeMs() + 14 * DAY_MS);
    assertThat(group.booking("b1")).isEqualTo(booking);
    long last = group.view().ledger().lastNumber();
    var record = group.view().ledger().range(last, last).findFirst().orElseThrow();
    assertThat(record.getType()).isEqualTo(LedgerRecord.Type.TYPE_EVENT_MOVED);
    assertThat(record.getChange().getPreviousStartTimeMillis()).isEqualTo(startMs);
    assertSurvivesRestart();
  }

  @Test
  void aMovedEventIsArchivedAfterItsNewStart() {
    group.confirmed("b1", "ann", "a-1");
    group.done(move(startMs + 45 * DAY_MS));

    group.archive();
    assertThat(group.view().tableSizes()).containsEntry("archived_bookings", 0);
    group.done(hold("h1", "bob", "a-2"));

    group.archive();
    assertThat(group.view().tableSizes()).containsEntry("archived_bookings", 1);
    group.refused(ErrorReason.EVENT_CLOSED, move(group.timeMs() + DAY_MS));
  }

  @Test
  void aNewStartWithoutTicketsIsNoMove() {
    group.done(move(startMs + DAY_MS));

    assertThat(row().getMovedFromTimeMillis()).isZero();
    assertThat(row().getMoveReturnEndTimeMillis()).isZero();
  }

  @Test
  void anImpossibleUpdateChangesNothing() {
    var before = row();
    var values = EventRecord.newBuilder().setDisplayName("New").setDoorsOpenTimeMillis(startMs + 1);

    var refusal =
        group.refused(ErrorReason.FIELD_INVALID, update(values, "display_name", "doors_open_time"));
    group.refused(ErrorReason.FIELD_INVALID, move(group.timeMs() - DAY_MS));
    group.refused(ErrorReason.MALFORMED_COMMAND, update(values, "currency"));

    assertThat(SeatGroupStateFixture.details(refusal))
        .containsEntry("field", "event.doors_open_time");
    assertThat(row()).isEqualTo(before);
  }

  @Test
  void aRepeatedCreateKeepsTheChanges() {
    group.done(update(EventRecord.newBuilder().setDisplayName("New"), "display_name"));
    group.restart();

    group.done(event(EVENT));

    assertThat(row().getDisplayName()).isEqualTo("New");
  }

  @Test
  void aPictureIsKeptOnceAndOnlyWhileAnEventHasIt() {
    group.done(event("other"));
    group.done(picture(EVENT, "a.png", 10));
    group.done(picture("other", "a.png", 0));
    assertSurvivesRestart();

    group.done(deleteEvent("other"));
    assertThat(group.view().picture("a.png")).contains(ByteString.copyFrom(new byte[10]));
    group.done(picture(EVENT, "b.png", 10));
    assertThat(group.view().picture("a.png")).isEmpty();
    group.archive();
    assertThat(group.view().picture("b.png")).isEmpty();
    assertThat(row().getPictureId()).isEmpty();
  }

  @Test
  void picturesAreBoundedEachAndTogether() {
    int most = SeatLimits.MAX_PICTURE_BYTES;
    group.refused(ErrorReason.MALFORMED_COMMAND, picture(EVENT, "a.png", most + 1));
    for (int i = 1; i < SeatLimits.MAX_PICTURES_BYTES / most; i++) {
      group.done(event("e" + i));
      group.done(picture("e" + i, i + ".png", most));
    }

    group.refused(ErrorReason.GROUP_FULL, picture(EVENT, "a.png", most));
  }

  @Test
  void anEventWithHoldsOrBookingsIsNotDeleted() {
    group.done(hold("h1", "ann", "a-1"));
    group.refused(ErrorReason.RESOURCE_IN_USE, deleteEvent(EVENT));
    group.done(deleteHold("h1", "ann"));
    group.confirmed("b1", "ann", "a-1");
    group.done(cancel("b1", "ann"));

    group.refused(ErrorReason.RESOURCE_IN_USE, deleteEvent(EVENT));
  }

  @Test
  void aDeletedEventEndsItsWatchesAndFreesItsIdAndPlan() {
    group.done(hold("h1", "ann", "a-1"));
    group.done(deleteHold("h1", "ann"));
    group.done(SeatGroupStateFixture.fence("b1"));
    var reprice = update(EventRecord.newBuilder());
    reprice
        .getUpdateEventBuilder()
        .getPricesBuilder()
        .addFields("fee")
        .getValuesBuilder()
        .setFeeMinor(50);
    group.done(reprice);
    var planId = group.view().seatMap(EVENT).orElseThrow().planId();
    var seen = new ArrayList<SeatGroupView.SeatChanges>();
    group.view().watch(EVENT, group.index(), seen::add);

    group.done(deleteEvent(EVENT));

    assertThat(seen)
        .singleElement()
        .matches(last -> last.end() == SeatGroupView.WatchEnd.EVENT_DELETED);
    assertThat(group.view().seatingPlan(planId)).isEmpty();
    assertSurvivesRestart();
    group.with(event(EVENT)).done(hold("h2", "ann", "a-1"));
    assertThat(seen).hasSize(1);
    assertSurvivesRestart();
  }

  @Test
  void aSnapshotEndsTheWatchesOfAnEventThatWasDeletedMeanwhile() {
    var lagging = group.restored(group.model.snapshot());
    var seen = new ArrayList<SeatGroupView.SeatChanges>();
    lagging.view().watch(EVENT, group.index(), seen::add);
    group.done(deleteEvent(EVENT));
    group.done(event(EVENT));

    lagging.model.restore(group.model.snapshot());
    lagging.model.publishChanges();

    assertThat(seen)
        .singleElement()
        .matches(last -> last.end() == SeatGroupView.WatchEnd.EVENT_DELETED);
  }

  @Test
  void aVenueThatGotAnEventElsewhereAfterTheCheckIsNotDeleted() {
    group.done(venue("annex"));
    long checked = group.index();
    group.done(useVenue("annex"));
    assertSurvivesRestart();

    group.refused(ErrorReason.RESOURCE_IN_USE, deleteVenue("annex", checked));
    group.done(deleteVenue("annex", group.index()));

    assertThat(group.view().venue("annex")).isEmpty();
    assertThat(group.view().seatingPlan(group.view().seatMap(EVENT).orElseThrow().planId()))
        .isPresent();
  }
}
