package dev.usher.seats.event;

import dev.usher.seats.proto.EventRecord;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Finds times of an event that cannot be meant, such as doors that open after the start. */
public final class EventTimes {
  /** Allows for a client's clock, and for an event that is created to start at once. */
  private static final long GRACE_MS = Duration.ofMinutes(5).toMillis();

  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final long YEAR_MS = Duration.ofDays(366).toMillis();
  private static final long MAX_AHEAD_MS = 100 * YEAR_MS;

  private final EventRecord before;
  private final EventRecord row;
  private final long nowMs;
  private final boolean allowsFarEnds;
  private final Map<String, String> problems = new LinkedHashMap<>();

  private EventTimes(EventRecord before, EventRecord row, long nowMs, boolean allowsFarEnds) {
    this.before = before;
    this.row = row;
    this.nowMs = nowMs;
    this.allowsFarEnds = allowsFarEnds;
  }

  /**
   * Checks only times that differ from those of {@code before}, so an event that was stored with an
   * impossible time can still be changed.
   *
   * @param before the default instance for a new event
   * @param allowsFarEnds of the sale and of returns, such as 2099 for "no end"
   * @return what is wrong, by path in the public Event
   */
  public static Map<String, String> problems(
      EventRecord before, EventRecord row, long nowMs, boolean allowsFarEnds) {
    var check = new EventTimes(before, row, nowMs, allowsFarEnds);
    check.start();
    if (check.problems.isEmpty()) {
      check.doors();
      check.sale();
      check.returns();
    }
    return check.problems;
  }

  private void start() {
    long startMs = row.getStartTimeMillis();
    if (!changed(EventRecord::getStartTimeMillis)) {
      return;
    }
    boolean isStillSold = row.getSaleEndTimeMillis() > nowMs && startMs > nowMs - YEAR_MS;
    refuseIf(startMs < nowMs - GRACE_MS && !isStillSold, "start_time", "is in the past");
    refuseIf(startMs > nowMs + MAX_AHEAD_MS, "start_time", "is more than 100 years ahead");
  }

  private void doors() {
    if (changedWithStart(EventRecord::getDoorsOpenTimeMillis)) {
      long earlyMs = row.getStartTimeMillis() - row.getDoorsOpenTimeMillis();
      refuseIf(earlyMs < 0, "doors_open_time", "is after the start");
      refuseIf(earlyMs > DAY_MS, "doors_open_time", "is more than a day before the start");
    }
  }

  private void sale() {
    long endMs = EventRows.saleEndMs(row);
    if (changedWithStart(EventRecord::getSaleEndTimeMillis)) {
      boolean endsAboutNow = Math.abs(endMs - nowMs) < 7 * DAY_MS;
      refuseIf(
          endMs < row.getStartTimeMillis() - YEAR_MS && !endsAboutNow,
          "sale_end_time",
          "is more than a year before the start");
      refuseIf(
          !allowsFarEnds && isLongAfterStart(endMs),
          "sale_end_time",
          "is more than a year after the start");
    }
    if (row.getSaleStartTimeMillis() != 0 && row.getSaleStartTimeMillis() >= endMs) {
      if (changed(EventRecord::getSaleStartTimeMillis)) {
        problems.put("sale_start_time", "is not before the end of the sale");
      } else if (changed(EventRows::saleEndMs)) {
        problems.put("sale_end_time", "is not after the start of the sale");
      }
    }
  }

  /** An end of refunds in the past is a way to offer none. */
  private void returns() {
    if (!allowsFarEnds && changedWithStart(EventRecord::getRefundEndTimeMillis)) {
      refuseIf(
          isLongAfterStart(row.getRefundEndTimeMillis()),
          "refund_end_time",
          "is more than a year after the start");
    }
    if (changedWithStart(EventRecord::getMoveReturnEndTimeMillis)) {
      refuseIf(
          isLongAfterStart(row.getMoveReturnEndTimeMillis()),
          "move_return_end_time",
          "is more than a year after the start");
    }
  }

  private boolean isLongAfterStart(long timeMs) {
    return timeMs > row.getStartTimeMillis() + YEAR_MS;
  }

  private boolean changed(ToLongFunction<EventRecord> time) {
    return time.applyAsLong(row) != time.applyAsLong(before);
  }

  /** Whether the time is set, and its distance from the start has changed. */
  private boolean changedWithStart(ToLongFunction<EventRecord> time) {
    return time.applyAsLong(row) != 0
        && (time.applyAsLong(before) == 0
            || changed(each -> time.applyAsLong(each) - each.getStartTimeMillis()));
  }

  private void refuseIf(boolean isWrong, String field, String problem) {
    if (isWrong) {
      problems.put(field, problem);
    }
  }
}
