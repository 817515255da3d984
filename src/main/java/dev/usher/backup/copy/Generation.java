package dev.usher.backup.copy;

import dev.usher.environment.Environment;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A base and the entries after it, from one node: the folder {@code HISTORY/NODE/TIME-RANDOM}. See
 * {@code copy.proto} for its objects.
 */
public record Generation(String history, String node, String id) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile("([^/]+)/([^/]+)/(\\d{8}T\\d{6}Z-[0-9a-f]{8})(/.*)?");

  public static Generation create(String history, String node, Environment environment) {
    return new Generation(
        history,
        node,
        TIME.format(environment.instant())
            + "-"
            + HexFormat.of().toHexDigits(environment.random().nextInt()));
  }

  /** Reads a generation from its name, or from the name of one of its objects. */
  public static Optional<Generation> parse(String name) {
    return Optional.of(NAME.matcher(name))
        .filter(Matcher::matches)
        .map(parts -> new Generation(parts.group(1), parts.group(2), parts.group(3)));
  }

  /** Returns when the generation began, by the clock of its node. */
  public Instant began() {
    return TIME.parse(id.substring(0, id.indexOf('-')), Instant::from);
  }

  /** Returns the start of the day, in UTC, on which the generation began. */
  Instant day() {
    return began().truncatedTo(ChronoUnit.DAYS);
  }

  String head() {
    return this + "/head";
  }

  String base(int number) {
    return this + "/base/" + number;
  }

  String log(int number) {
    return this + "/log/" + number;
  }

  @Override
  public String toString() {
    return history + "/" + node + "/" + id;
  }
}
