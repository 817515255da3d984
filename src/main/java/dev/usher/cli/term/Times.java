package dev.usher.cli.term;

import com.google.protobuf.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/** Formats and parses times in the local time zone. */
public final class Times {
  private static final DateTimeFormatter MINUTES = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private Times() {}

  public static String text(Timestamp timestamp) {
    return MINUTES.format(instant(timestamp).atZone(ZoneId.systemDefault()));
  }

  public static Instant instant(Timestamp timestamp) {
    return Instant.ofEpochSecond(timestamp.getSeconds(), timestamp.getNanos());
  }

  static Timestamp timestamp(Instant instant) {
    return Timestamp.newBuilder()
        .setSeconds(instant.getEpochSecond())
        .setNanos(instant.getNano())
        .build();
  }

  /**
   * Parses {@code 2027-03-01T20:00} as local time, or {@code 2027-03-01T20:00+01:00}.
   *
   * @throws IllegalArgumentException if the time is invalid
   */
  public static Timestamp parse(String text) {
    return parse(text, ZoneId.systemDefault());
  }

  /** The same, with a time that has no offset taken to be in this zone. */
  public static Timestamp parse(String text, ZoneId zone) {
    try {
      String iso = text.strip().replace(' ', 'T');
      Instant instant =
          iso.matches(".*(Z|[+-][0-9]{2}:?[0-9]{2})$") && iso.contains("T")
              ? OffsetDateTime.parse(iso).toInstant()
              : inZone(LocalDateTime.parse(iso), zone).toInstant();
      return timestamp(instant.truncatedTo(ChronoUnit.SECONDS));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "invalid time '"
              + text
              + "'; expected a time such as 2027-03-01T20:00 or 2027-03-01T20:00+01:00",
          e);
    }
  }

  /**
   * @throws IllegalArgumentException if a change of the clocks skips or repeats the time
   */
  public static ZonedDateTime inZone(LocalDateTime time, ZoneId zone) {
    var change = zone.getRules().getTransition(time);
    if (change != null) {
      throw new IllegalArgumentException(
          "%s %s in %s, because the clocks change; add the offset %s or %s"
              .formatted(
                  time,
                  change.isGap() ? "does not exist" : "occurs twice",
                  zone,
                  change.getOffsetBefore(),
                  change.getOffsetAfter()));
    }
    return time.atZone(zone);
  }
}
