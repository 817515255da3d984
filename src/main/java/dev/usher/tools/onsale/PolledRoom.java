package dev.usher.tools.onsale;

import com.fasterxml.jackson.databind.JsonNode;
import dev.usher.cli.term.ShortNames;
import dev.usher.directory.draw.Lots;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What a waiting page concludes from the public room, as room-place.js and room-watch.js do.
 *
 * @param drawMs when the draw is due
 * @param lots empty before the draw
 * @param entries that take part in the draw
 */
record PolledRoom(
    long drawMs,
    Optional<Lots> lots,
    int entries,
    int admitted,
    String admittedLot,
    int turnsPerMinute) {
  private static final double POLL_MS = 2_000;
  private static final double MAX_POLL_MS = 45_000;
  private static final double MS_PER_PLACE = 25;
  private static final double MS_PER_ENTRY = 3;
  private static final double MS_PER_ENTRY_AT_DRAW = 0.5;

  static PolledRoom of(JsonNode room) {
    var due = room.at(room.has("beacon") ? "/beacon/dueTime" : "/closeTime").asText();
    return new PolledRoom(
        Instant.parse(due).toEpochMilli(),
        Optional.ofNullable(room.get("randomness"))
            .map(value -> new Lots(value.asText(), ShortNames.id(room.path("name").asText()))),
        room.at(room.has("seal") ? "/seal/count" : "/entryCount").asInt(),
        room.path("admittedCount").asInt(),
        room.path("admittedLot").asText(),
        room.path("turnsPerMinute").asInt());
  }

  boolean hasAdmitted(int number) {
    return lots.isPresent() && position(number) <= 0;
  }

  /** 0 or less exactly if the entry's turn has begun; otherwise an estimate. */
  private double position(int number) {
    if (number > entries) {
      return number - admitted;
    }
    var lot = lots.orElseThrow().hexOf(number);
    if (lot.compareTo(admittedLot) <= 0) {
      return 0;
    }
    double reached = fraction(admittedLot);
    return 1 + (entries - admitted - 1) * (fraction(lot) - reached) / (1 - reached);
  }

  private static double fraction(String lot) {
    return lot.isEmpty() ? 0 : HexFormat.fromHexDigitsToLong(lot, 0, 12) / 0x1p48;
  }

  /** Until the entry's page asks again. */
  long pauseMs(int number, long nowMs, RandomGenerator random) {
    if (lots.isPresent()) {
      return spread(position(number) * Math.min(MS_PER_PLACE, 30_000.0 / turnsPerMinute), random);
    }
    double afterDrawMs =
        Math.abs(drawMs - nowMs) + POLL_MS + random.nextDouble() * MS_PER_ENTRY_AT_DRAW * entries;
    return Math.min(spread(MS_PER_ENTRY * entries, random), (long) afterDrawMs);
  }

  private static long spread(double pauseMs, RandomGenerator random) {
    return (long) (Math.clamp(pauseMs, POLL_MS, MAX_POLL_MS) * random.nextDouble(0.75, 1.25));
  }
}
