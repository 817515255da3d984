package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import dev.usher.seats.proto.WishTerms;
import java.util.List;

/** Commands for the waiting list. */
public final class TestWishes {
  private TestWishes() {}

  public static WishTerms.Builder seats(int count) {
    return WishTerms.newBuilder().setCount(count);
  }

  /** The wish, and so its offer, has the id "w-" + user id. */
  public static SeatCommand.Builder join(String userId, WishTerms.Builder terms) {
    var command = SeatCommand.newBuilder();
    command
        .getJoinWaitlistBuilder()
        .setEventId(EVENT)
        .setWishId("w-" + userId)
        .setUserId(userId)
        .setTerms(terms);
    return command;
  }

  static SeatCommand.Builder leave(String userId) {
    var command = SeatCommand.newBuilder();
    command.getLeaveWaitlistBuilder().setEventId(EVENT).setWishId("w-" + userId).setUserId(userId);
    return command;
  }

  static SeatCommand.Builder saleStart(long timeMs) {
    return TestCatalog.update(
        EventRecord.newBuilder().setSaleStartTimeMillis(timeMs), "sale_start_time");
  }

  /** Selects every seat of the usual categories that is free. */
  static void blockAll(SeatGroupStateFixture group, String label) {
    for (var category : List.of("Stalls", "Balcony")) {
      group.propose(TestSeats.block(label, SeatSelection.newBuilder().setCategory(category)));
    }
  }
}
