package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import com.google.protobuf.ByteString;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatCommand;
import java.util.List;

/** Commands that change and delete events and venues. */
public final class TestCatalog {
  private TestCatalog() {}

  static SeatCommand.Builder update(EventRecord.Builder values, String... fields) {
    var command = SeatCommand.newBuilder();
    command
        .getUpdateEventBuilder()
        .setEventId(EVENT)
        .setValues(values)
        .addAllFields(List.of(fields));
    return command;
  }

  static SeatCommand.Builder move(long startMs) {
    return update(EventRecord.newBuilder().setStartTimeMillis(startMs), "start_time");
  }

  static SeatCommand.Builder pause(boolean paused) {
    return update(EventRecord.newBuilder().setPaused(paused), "paused");
  }

  /** An empty id removes the picture. */
  static SeatCommand.Builder picture(String eventId, String pictureId, int bytes) {
    var command = SeatCommand.newBuilder();
    var set = command.getSetEventPictureBuilder().setEventId(eventId);
    set.getPictureBuilder()
        .setPictureId(pictureId)
        .setContent(ByteString.copyFrom(new byte[bytes]));
    return command;
  }

  static SeatCommand.Builder deleteEvent(String eventId) {
    var command = SeatCommand.newBuilder();
    command.getDeleteEventBuilder().setEventId(eventId);
    return command;
  }

  public static SeatCommand.Builder venue(String venueId) {
    var command = SeatCommand.newBuilder();
    command.getCreateVenueBuilder().setVenueId(venueId).setPlan(SeatGroupStateFixture.plan());
    return command;
  }

  static SeatCommand.Builder useVenue(String venueId) {
    var command = SeatCommand.newBuilder();
    command.getUseVenueBuilder().setVenueId(venueId);
    return command;
  }

  static SeatCommand.Builder deleteVenue(String venueId, long checkedRevision) {
    var command = SeatCommand.newBuilder();
    command.getDeleteVenueBuilder().setVenueId(venueId).setCheckedRevision(checkedRevision);
    return command;
  }

  /** Gives {@code EVENT} these seats, and takes those. */
  static SeatCommand.Builder correct(
      SeatGroupView view, List<PlanSeat.Builder> seats, String... removed) {
    var command = SeatCommand.newBuilder();
    var correction =
        command
            .getCorrectEventPlanBuilder()
            .setId(EVENT)
            .setPlanId(view.planOfEvent(EVENT).orElseThrow().id())
            .addAllRemovedSeatIds(List.of(removed));
    seats.forEach(correction::addSeats);
    return command;
  }
}
