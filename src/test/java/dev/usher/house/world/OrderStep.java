package dev.usher.house.world;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.replica.Proposal;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.SeatCommand;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The log entries of an order, as steps at which a node can crash. */
public enum OrderStep {
  OPEN,
  LOCK,
  COMMIT,
  CAPTURE,
  PAY,
  END_LOCK,
  RECORD_DELIVERY;

  /** Empty for any other proposal to a seat group. */
  static Optional<OrderStep> of(Proposal proposal) {
    SeatCommand command;
    try {
      command = SeatCommand.parseFrom(proposal.command().toArray());
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
    if (Orders.isOrder(command.getCommitBooking().getEventId())) {
      return Optional.of(COMMIT);
    }
    if (Stream.concat(
            Stream.of(command.getRecordCapture()),
            command.getRecordCaptures().getCapturesList().stream())
        .anyMatch(capture -> Orders.isOrder(capture.getEventId()))) {
      return Optional.of(CAPTURE);
    }
    return Stream.of(values())
        .filter(step -> step.name().equals(command.getOrder().getCommandCase().name()))
        .findAny();
  }

  @Override
  public String toString() {
    return "an order's " + name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
