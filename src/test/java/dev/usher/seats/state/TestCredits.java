package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.StaffAction;
import java.util.List;

/** Returns and credits, for a {@link SeatGroupStateFixture}. */
final class TestCredits {
  static final StaffAction STAFF =
      StaffAction.newBuilder().setUserId("clerk").setReason("goodwill").build();

  private TestCredits() {}

  static SeatCommand.Builder giveBack(String bookingId, String userId, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getReturnTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setUserId(userId)
        .addAllSeatIds(List.of(seatIds));
    return command;
  }

  static SeatCommand.Builder takeBack(String bookingId, boolean keepFee, String... seatIds) {
    var command = giveBack(bookingId, "", seatIds);
    command.getReturnTicketsBuilder().setStaff(STAFF).setKeepFee(keepFee);
    return command;
  }

  /**
   * @param minor for each ticket; 0 for all that is left
   */
  static SeatCommand.Builder credit(String bookingId, long minor, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getCreditTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaff(STAFF)
        .setAmountMinor(minor)
        .setCurrency(SeatGroupStateFixture.EUR)
        .addAllSeatIds(List.of(seatIds));
    return command;
  }

  static SeatCommand.Builder keepingFees() {
    var command = SeatCommand.newBuilder();
    command
        .getUpdateEventBuilder()
        .setEventId(EVENT)
        .addFields("keep_fee_on_return")
        .getValuesBuilder()
        .setKeepFeeOnReturn(true);
    return command;
  }
}
