package dev.usher.document.sheet;

import com.google.protobuf.Timestamp;
import dev.usher.api.ledger.v1.LedgerPosition;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.ledger.v1.TaxedAmount;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parts of messages as cells. */
public final class Cells {
  private Cells() {}

  /** Such as {@code seats-0/128, seats-1/313}. */
  public static String ends(List<LedgerPosition> ends) {
    return ends.stream()
        .map(end -> end.getGroup() + "/" + end.getNumber())
        .collect(Collectors.joining(", "));
  }

  /** Headings that are separated by spaces. */
  static List<String> columns(String headings) {
    return List.of(headings.split(" ", -1));
  }

  static String id(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /** {@code KIND_AT_COUNTER} becomes {@code at counter}. */
  static String label(Enum<?> value) {
    var name = value.name();
    return name.substring(name.indexOf('_') + 1).replace('_', ' ').toLowerCase(Locale.ROOT);
  }

  static ZonedDateTime time(Timestamp time, ZoneId zone) {
    return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).atZone(zone);
  }

  /** Empty text for an event without a start. */
  public static Object start(RecordedEvent event) {
    return event.hasStartTime() ? time(event.getStartTime(), ZoneId.of(event.getTimeZone())) : "";
  }

  static Object percent(TaxedAmount amount) {
    return amount.getVatPercent().isEmpty() ? "" : new BigDecimal(amount.getVatPercent());
  }
}
