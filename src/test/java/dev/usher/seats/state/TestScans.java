package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.ScanOrigin;
import dev.usher.seats.proto.ScanRecord;
import dev.usher.seats.proto.SeatCommand;
import java.util.List;

/** Commands of the gate, for a {@link SeatGroupStateFixture}. */
public final class TestScans {
  private TestScans() {}

  public static ScanRecord scan(String id, String bookingId, String seatId, boolean isOffline) {
    return ScanRecord.newBuilder()
        .setScanId(id)
        .setBookingId(bookingId)
        .setSeatId(seatId)
        .setOrigin(ScanOrigin.newBuilder().setGate("Door " + id).setOffline(isOffline))
        .build();
  }

  public static SeatCommand.Builder apply(ScanRecord... scans) {
    var command = SeatCommand.newBuilder();
    command.getApplyScansBuilder().setEventId(EVENT).addAllScans(List.of(scans));
    return command;
  }

  static SeatCommand.Builder undo(String bookingId, String seatId) {
    var command = SeatCommand.newBuilder();
    command
        .getUndoRedemptionBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setSeatId(seatId)
        .setStaffUserId("clerk");
    return command;
  }
}
