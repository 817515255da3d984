package dev.usher.cli.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.DurationOption;
import dev.usher.cli.command.UploadFiles;
import dev.usher.cli.term.Times;
import dev.usher.text.Names;
import dev.usher.text.TimeReader;
import dev.usher.upload.picture.PictureUse;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options that {@code event create} and {@code event update} share, apart from prices. */
final class EventOptions {
  /** Returns a field to its default. */
  static final String NONE = "none";

  @Option(
      names = "--description",
      paramLabel = "TEXT",
      description = "Description for buyers, as plain text.",
      order = 20)
  Optional<String> description = Optional.empty();

  @Option(
      names = "--picture",
      paramLabel = "FILE",
      description = "Picture as JPEG, PNG or WebP, or none. A large one is scaled down.",
      order = 21)
  Optional<String> picture = Optional.empty();

  @Option(
      names = "--doors",
      paramLabel = "TIME",
      description = "Time the doors open, such as 19:00 on the day of the start, or none.",
      order = 22)
  Optional<String> doors = Optional.empty();

  @Option(
      names = "--minutes",
      converter = DurationOption.Minutes.class,
      paramLabel = "N",
      description = "Length of the performance, including intervals, such as 150 or 2h30.",
      order = 23)
  Optional<Integer> minutes = Optional.empty();

  @Option(
      names = "--age",
      paramLabel = "YEARS",
      description = "Minimum age, shown to buyers; 0 for none.",
      order = 23)
  Optional<Integer> age = Optional.empty();

  @Option(
      names = "--sale-start",
      paramLabel = "TIME",
      description = "Start of the sale, or none to start at publication.",
      order = 24)
  Optional<String> saleStart = Optional.empty();

  @Option(
      names = "--sale-end",
      paramLabel = "TIME",
      description = "End of the sale, or none to sell until the event starts.",
      order = 25)
  Optional<String> saleEnd = Optional.empty();

  @Option(
      names = "--refund-end",
      paramLabel = "TIME",
      description = "Deadline for returns by buyers, or none for the event's start.",
      order = 26)
  Optional<String> refundEnd = Optional.empty();

  @Option(
      names = "--keep-fee",
      negatable = true,
      description = "Keep the fee when buyers return a ticket themselves.",
      order = 27)
  Optional<Boolean> keepFee = Optional.empty();

  @Option(
      names = "--seat-limit",
      paramLabel = "N",
      description = "Maximum number of seats per booking (default: 10).",
      order = 28)
  Optional<Integer> seatLimit = Optional.empty();

  @Option(
      names = "--seats-per-person",
      paramLabel = "N",
      description = "Maximum number of seats that one account can have.",
      order = 29)
  Optional<Integer> seatsPerPerson = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone such as Europe/Berlin, or none for the venue's.",
      order = 30)
  Optional<String> zone = Optional.empty();

  /** Whether a time is given that only fits one performance. */
  boolean hasTimeOfOnePerformance() {
    return List.of(doors, saleEnd, refundEnd).stream()
        .anyMatch(time -> time.filter(text -> !isNone(text)).isPresent());
  }

  /** The zone of the times that are given. */
  ZoneId zone(String current, Supplier<String> ofVenue) {
    return EventClock.zone(zone.map(name -> isNone(name) ? ofVenue.get() : name).orElse(current));
  }

  /**
   * Sets the fields that are given. The event must have its start.
   *
   * @return their paths
   * @throws IllegalArgumentException if an option is invalid
   */
  List<String> apply(Event.Builder event, ZoneId timeZone) {
    var start = Times.instant(event.getStartTime()).atZone(timeZone);
    var fields = new LinkedHashMap<String, Optional<?>>();
    fields.put("description", description.map(event::setDescription));
    fields.put("minimum_age", age.map(event::setMinimumAge));
    fields.put("seat_limit_per_booking", seatLimit.map(event::setSeatLimitPerBooking));
    fields.put("seat_limit_per_user", seatsPerPerson.map(event::setSeatLimitPerUser));
    fields.put("keep_fee_on_return", keepFee.map(event::setKeepFeeOnReturn));
    fields.put("time_zone", zone.map(name -> event.setTimeZone(isNone(name) ? "" : name)));
    fields.put(
        "duration",
        minutes.map(
            n -> n == 0 ? event.clearDuration() : event.setDuration(Durations.fromMinutes(n))));
    fields.put("doors_open_time", doors.map(t -> event.setDoorsOpenTime(nearStart(t, start))));
    fields.put("sale_start_time", saleStart.map(t -> event.setSaleStartTime(time(t, timeZone))));
    fields.put("sale_end_time", saleEnd.map(t -> event.setSaleEndTime(nearStart(t, start))));
    fields.put("refund_end_time", refundEnd.map(t -> event.setRefundEndTime(nearStart(t, start))));
    fields.values().removeIf(Optional::isEmpty);
    return List.copyOf(fields.keySet());
  }

  static boolean isNone(String text) {
    return Names.key(text).equals(NONE);
  }

  private static Timestamp nearStart(String text, ZonedDateTime start) {
    return isNone(text)
        ? Timestamp.getDefaultInstance()
        : Times.timestamp(TimeReader.readOnDayOf(text, start).toInstant());
  }

  static Timestamp time(String text, ZoneId zone) {
    return isNone(text) ? Timestamp.getDefaultInstance() : Times.parse(text, zone);
  }

  /** The checked content of the picture; empty content to remove it. */
  Optional<ByteString> readPicture() {
    return picture.map(
        file -> file.equals(NONE) ? ByteString.EMPTY : UploadFiles.picture(file, PictureUse.EVENT));
  }

  /** Reports an invalid option as wrong usage. */
  static <T> T parsed(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }
}
