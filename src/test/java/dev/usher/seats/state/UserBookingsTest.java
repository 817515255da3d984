package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.event;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.storage.FaultyFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's bookings are read page by page, from the heap and from the archive. */
class UserBookingsTest {
  private static final List<String> OLDEST_FIRST = List.of("b9", "b2", "b7", "b1");

  private final FaultyFiles files = new FaultyFiles();

  /** Ann books on three days, twice in the same millisecond. */
  private SeatGroupStateFixture bookedOnThreeDays(int keptInHeap) {
    var group = new SeatGroupStateFixture(ClusterVersion.V4, files, keptInHeap).with(event(EVENT));
    group.confirmed("b9", "ann", "a-1");
    group.advanceTime(Duration.ofDays(1));
    group.confirmed("b7", "ann", "a-2");
    group.confirmed("b2", "ann", "a-3");
    group.advanceTime(Duration.ofDays(1));
    group.confirmed("b1", "ann", "a-4");
    group.advanceTime(Duration.ZERO);
    return group;
  }

  private static List<String> ids(SeatGroupStateFixture group, UserBookingsQuery query) {
    return group.view().bookingsOf(query).stream().map(BookingRecord::getBookingId).toList();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 2", "0, 3", "2, 1", "2, 3", "9, 2"})
  void pagesListEveryBookingOnceAndInOrder(int keptInHeap, int pageSize) {
    var group = bookedOnThreeDays(keptInHeap);
    var all = UserBookingsQuery.oldest("ann", pageSize);

    for (var first : List.of(all, all.atEvent(EVENT))) {
      var listed = new ArrayList<String>();
      for (var page = ids(group, first); !page.isEmpty() && listed.size() < 9; ) {
        assertThat(page).hasSizeLessThanOrEqualTo(pageSize);
        listed.addAll(page);
        var last = group.booking(page.getLast());
        page = ids(group, first.after(last.getCreateTimeMillis(), last.getBookingId()));
      }
      assertThat(listed).isEqualTo(OLDEST_FIRST);
    }
    assertThat(ids(group, UserBookingsQuery.newest("ann", pageSize)))
        .isEqualTo(OLDEST_FIRST.reversed().subList(0, pageSize));
    assertThat(ids(group, all.atEvent("another"))).isEmpty();
    assertThat(ids(group, UserBookingsQuery.oldest("bob", pageSize))).isEmpty();
  }

  @Test
  void aPageDoesNotReadTheBookingsOfOtherDays() throws IOException {
    var group = bookedOnThreeDays(0);
    long secondDayMs = group.booking("b2").getCreateTimeMillis();
    // Damages the block of the first day, so that reading it throws.
    files.overwrite(new byte[16]);

    assertThat(ids(group, UserBookingsQuery.newest("ann", 2))).containsExactly("b1", "b7");
    assertThat(ids(group, UserBookingsQuery.oldest("ann", 9).after(secondDayMs, "b2")))
        .containsExactly("b7", "b1");
    assertThatThrownBy(() -> ids(group, UserBookingsQuery.oldest("ann", 1)))
        .isInstanceOf(UncheckedIOException.class);
  }
}
