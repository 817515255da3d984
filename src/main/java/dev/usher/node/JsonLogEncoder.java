package dev.usher.node;

import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.usher.environment.trace.TraceContext;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * One JSON object per line, for log collectors. Masks 14 to 19 digits in a row, which could be a
 * card number, as the text format does. Used by logback.xml.
 */
public final class JsonLogEncoder extends JsonEncoder {
  /**
   * The id of a trace, booking or order (group 1) is kept: one in a hundred contains that many
   * consecutive digits.
   */
  private static final Pattern ID_OR_CARD_NUMBER =
      Pattern.compile(
          "(\""
              + TraceContext.LOG_KEY
              + "\": ?\"[0-9a-f]{32}\"|\\b[bo][0-9a-f]{32}\\b)|\\d{14,19}");

  public JsonLogEncoder() {
    setWithMessage(false);
    setWithFormattedMessage(true);
    setWithArguments(false);
    setWithContext(false);
    setWithSequenceNumber(false);
    setWithNanoseconds(false);
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    var line = new String(super.encode(event), StandardCharsets.UTF_8);
    return ID_OR_CARD_NUMBER
        .matcher(line)
        .replaceAll(found -> found.group(1) == null ? "[digits]" : "$1")
        .getBytes(StandardCharsets.UTF_8);
  }
}
