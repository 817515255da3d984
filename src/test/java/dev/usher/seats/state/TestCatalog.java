package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static dev.usher.seats.state.SeatGroupStateFixture.event;

import com.google.protobuf.ByteString;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VenueDetails;
import java.time.Duration;
import java.util.List;

/** Commands that change and delete events and venues. */
final class TestCatalog {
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

  static SeatCommand.Builder venue(String venueId) {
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

  /**
   * One of the commands, for random logs. Only a second event is deleted, and the first is seldom
   * paused.
   */
  static SeatCommand.Builder any(int choice, int value) {
    var city = VenueDetails.newBuilder().setCity("City " + value);
    var command = SeatCommand.newBuilder();
    return switch (choice) {
      case 0 -> pause(value == 0);
      case 1 -> move(SeatGroupStateFixture.START_MS + Duration.ofDays(20 + value).toMillis());
      case 2 -> update(EventRecord.newBuilder().setDescription("Act " + value), "description");
      case 3 -> picture(EVENT, value == 0 ? "" : value + ".png", 8);
      case 4 -> picture("side", value + ".png", 8);
      case 5 -> event("side");
      case 6 -> deleteEvent("side");
      case 7 -> venue("annex");
      case 8 -> useVenue("annex");
      case 9 -> deleteVenue("annex", 40L * value);
      case 10 -> {
        command.getUpdateVenueBuilder().setVenueId("annex").addFields("city").setValues(city);
        yield command;
      }
      default -> {
        command
            .getCopyVenueDetailsBuilder()
            .setVenueId(event(EVENT).getCreateEvent().getVenueId())
            .setDetails(city.setRevision(value));
        yield command;
      }
    };
  }
}
