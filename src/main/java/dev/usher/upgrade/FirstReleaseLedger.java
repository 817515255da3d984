package dev.usher.upgrade;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/** Converts the lines that the first release wrote into the payment sandbox's ledger. */
public final class FirstReleaseLedger {
  /** Cannot occur inside a JSON string, and no value of metadata is an array. */
  private static final String MARK = "\"puts\":[";

  /** The expiry of a card was not stored, and a stored card never expired. */
  private static final int EXP_MONTH = 12;

  private static final int EXP_YEAR = 2099;

  private static final ObjectMapper JSON = new ObjectMapper();

  private FirstReleaseLedger() {}

  /**
   * @param batch the JSON array of one line; returned unchanged if a later release wrote it
   */
  public static byte[] upgrade(byte[] batch) throws IOException {
    if (!new String(batch, ISO_8859_1).contains(MARK)) {
      return batch;
    }
    JsonNode entries = JSON.readTree(batch);
    for (JsonNode each : entries) {
      var entry = (ObjectNode) each;
      entry.path("puts").forEach(object -> upgrade((ObjectNode) object));
      entry.set("objects", entry.remove("puts"));
      entry.set("superseded", entry.remove("past"));
    }
    return JSON.writeValueAsBytes(entries);
  }

  private static void upgrade(ObjectNode object) {
    switch (object.path("object").asText()) {
      case "told" -> object.put("object", "event_delivered");
      case "payment_method" -> {
        object.set("used", object.remove("spent"));
        object.put("expMonth", EXP_MONTH).put("expYear", EXP_YEAR);
        if (object.path("outcome").asText().equals("AUTHENTICATE_IN_VAIN")) {
          object.put("outcome", "AUTHENTICATE_THEN_DECLINE");
        }
      }
      default -> {}
    }
  }
}
