package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.SeatCommand;
import java.util.List;

/** Transfers, reissues and scans of their codes, for a {@link SeatGroupStateFixture}. */
public final class TestTransfers {
  private TestTransfers() {}

  public static SeatCommand.Builder transfer(
      String bookingId, String from, String to, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getTransferTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setUserId(from)
        .setHolderId(to)
        .addAllSeatIds(List.of(seatIds));
    return command;
  }

  static SeatCommand.Builder reissue(String bookingId, boolean toBuyer, String... seatIds) {
    var command = SeatCommand.newBuilder();
    command
        .getReissueTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId("clerk")
        .setToBuyer(toBuyer)
        .addAllSeatIds(List.of(seatIds));
    return command;
  }

  /** The seats are separated by commas. */
  static SeatCommand.Builder move(String bookingId, String from, String to) {
    var command = SeatCommand.newBuilder();
    command
        .getMoveTicketsBuilder()
        .setEventId(EVENT)
        .setBookingId(bookingId)
        .setStaffUserId("clerk")
        .addAllSeatIds(List.of(from.split(",", -1)))
        .addAllNewSeatIds(List.of(to.split(",", -1)));
    return command;
  }

  static SeatCommand.Builder scan(String bookingId, String seatId, int issue) {
    var command = SeatGroupStateFixture.redeem(bookingId, seatId, "scan-" + issue);
    command.getRedeemTicketBuilder().setIssue(issue);
    return command;
  }
}
