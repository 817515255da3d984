package dev.usher.environment.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The line that a call, or a step of a saga, writes at DEBUG when its span ends
 * (docs/start/follow-a-booking.md). No line is made at another level. Thread-safe.
 *
 * <p>Give it only Usher's own ids and codes. A value that is not one short word is replaced, so
 * that no value can add a field or a line.
 */
public final class LogLine {
  public static final String LOGGER = "dev.usher.calls";

  /** The key in an error's metadata that has the {@link #searchId} of its call. */
  public static final String ERROR_KEY = "logId";

  private static final Logger log = LoggerFactory.getLogger(LOGGER);
  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9_-]{1,64}");
  private static final Pattern NAME =
      Pattern.compile("(events/[a-z0-9-]{1,63}/bookings/b|orders/o)[0-9a-f]{32}");

  /** Further details are dropped. A call such as an import proposes many entries. */
  private static final int MAX_DETAILS = 16;

  /** Further bookings are dropped. The longest subscription has fewer dates. */
  private static final int MAX_BOOKINGS = 128;

  /** Too few to be masked as a card number. */
  private static final int REQUEST_DIGITS = 12;

  private final long startNanos = System.nanoTime();
  private final String subject;
  private final List<String> details = new ArrayList<>();

  /** The number of each booking by its name. The lines of a call and of its steps share them. */
  private final Map<String, String> numbers;

  private String request;
  private String booking = "";
  private String outcome;
  private String reason = "";
  private String next = "";

  private LogLine(String subject, String request, String outcome, Map<String, String> numbers) {
    this.numbers = numbers;
    this.subject = subject;
    this.request = request;
    this.outcome = outcome;
  }

  static boolean isOn() {
    return log.isDebugEnabled();
  }

  /** A call without a request id is known by its trace. */
  static LogLine ofCall(String method, String traceId) {
    return new LogLine(field("call", method), digest(traceId), "OK", new LinkedHashMap<>());
  }

  /**
   * @param call the line of the call that started the saga; null if recovery resumed it
   */
  static LogLine ofStep(@Nullable LogLine call, String kind, String bookingId) {
    var line =
        call == null
            ? new LogLine(field("step", kind), "", "NoAnswer", new LinkedHashMap<>())
            : new LogLine(field("step", kind), call.request(), "NoAnswer", call.numbers);
    line.setBooking(bookingId);
    return line;
  }

  /** A caller can type anything into a request id, so the line gets only its digest. */
  public synchronized void setRequestId(String requestId) {
    request = digest(requestId);
  }

  public synchronized void setBooking(String bookingId) {
    booking = bookingId;
  }

  /** Names a booking or order that the call concerns. {@code LoggedBookings} finds them. */
  public void concerns(String name, String number) {
    synchronized (numbers) {
      if (numbers.size() < MAX_BOOKINGS && NAME.matcher(name).matches()) {
        numbers.put(name, number);
      }
    }
  }

  public void setOutcome(String name) {
    setOutcome(name, "");
  }

  public synchronized void setOutcome(String name, String reasonCode) {
    outcome = name;
    reason = reasonCode;
  }

  public synchronized void setNextStep(String kind) {
    next = kind;
  }

  /** Adds a detail, which the line shows before its outcome. */
  public synchronized void add(String key, String value) {
    if (details.size() < MAX_DETAILS) {
      details.add(field(key, value));
    }
  }

  /** Returns the id to search the logs for: that of the booking, or else that of the request. */
  public synchronized String searchId() {
    return booking.isEmpty() ? request : booking;
  }

  private synchronized String request() {
    return request;
  }

  void write() {
    log.debug("{}", text());
  }

  private synchronized String text() {
    long ms = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    return (field("request", request)
            + field("booking", booking)
            + names()
            + subject
            + String.join("", details)
            + field("outcome", outcome)
            + field("reason", reason)
            + field("next", next))
        + "ms="
        + ms;
  }

  private String names() {
    var text = new StringJoiner(",", "concerns=", " ").setEmptyValue("");
    synchronized (numbers) {
      numbers.forEach((name, number) -> text.add(name + ":" + number));
    }
    return text.toString();
  }

  /** Returns the field with a space after it, or nothing if the value is empty. */
  private static String field(String key, String value) {
    return value.isEmpty() ? "" : key + "=" + (WORD.matcher(value).matches() ? value : "?") + " ";
  }

  private static String digest(String id) {
    return Hashing.sha256().hashString(id, UTF_8).toString().substring(0, REQUEST_DIGITS);
  }
}
