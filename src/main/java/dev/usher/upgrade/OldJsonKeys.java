package dev.usher.upgrade;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.Map;

/** Adds the keys that {@code -o json} had in the first release, beside today's. */
public final class OldJsonKeys {
  /** By the full name of a field of the API, its old key. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "usher.chatbot.v1.SendMessageResponse.reasons", "why",
          "usher.cluster.v1.Group.outgoing_voters", "outgoing",
          "usher.payment.v1.ReconcilePaymentsResponse.pending_settlement_count", "debtCount",
          "usher.payment.v1.ReconcilePaymentsResponse.pending_saga_count", "openSagaCount");

  private OldJsonKeys() {}

  /**
   * @param json a message of the API as proto3 JSON, on one line or indented
   */
  public static String ofMessage(Descriptor type, String json) {
    if (!hasRenamedField(type, 0)) {
      return json;
    }
    try {
      var mapper = new ObjectMapper();
      JsonNode message = mapper.readTree(json);
      addToMessage(type, message);
      if (!json.contains("\n")) {
        return message.toString();
      }
      var asProtobuf =
          Separators.createDefaultInstance()
              .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
              .withArrayEmptySeparator("");
      var printer =
          new DefaultPrettyPrinter(asProtobuf)
              .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance);
      return mapper.writer(printer).writeValueAsString(message);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not JSON: " + json, e);
    }
  }

  /** The depth is limited because message types can contain themselves. */
  private static boolean hasRenamedField(Descriptor type, int depth) {
    return depth < 4
        && type.getFields().stream()
            .anyMatch(
                field ->
                    FIELDS.containsKey(field.getFullName())
                        || (isMessage(field)
                            && hasRenamedField(field.getMessageType(), depth + 1)));
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField();
  }

  private static void addToMessage(Descriptor type, JsonNode value) {
    if (value.isArray()) {
      value.forEach(element -> addToMessage(type, element));
    } else if (value instanceof ObjectNode message) {
      for (FieldDescriptor field : type.getFields()) {
        String oldKey = FIELDS.get(field.getFullName());
        if (oldKey != null) {
          copy(message, field.getJsonName(), oldKey);
        } else if (isMessage(field)) {
          addToMessage(field.getMessageType(), message.path(field.getJsonName()));
        }
      }
    }
  }

  /** For {@code usher demo}. */
  public static ObjectNode ofChecks(ObjectNode report) {
    copy(report, "passed", "held");
    for (JsonNode check : report.path("checks")) {
      copy(check, "passed", "held");
      copy(check, "observed", "seen");
    }
    return report;
  }

  /** For {@code usher load}. */
  public static ObjectNode ofLoad(ObjectNode report) {
    ObjectNode answers = report.putObject("answers");
    for (var outcome : report.path("outcomes").properties()) {
      answers.set(outcome.getKey().replaceFirst("^failed: ", "no answer: "), outcome.getValue());
    }
    copy(report, "latencyMs", "answeredWithinMs");
    copy(report, "providerTimeouts", "silences");
    copy(report, "outages", "killed");
    for (JsonNode outage : report.path("killed")) {
      copy(outage, "seconds", "awaySeconds");
      copy(outage, "recovered", "serves");
    }
    return ofChecks(report);
  }

  /** For {@code usher bench}. Milliseconds per booking are seconds per 1,000 bookings. */
  public static ObjectNode ofBench(ObjectNode report) {
    JsonNode cpu = report.path("cpuMsPerBooking");
    report.set("cpuSecondsPer1000Bookings", cpu.get("all"));
    report.set("compilerSecondsPer1000Bookings", cpu.get("compilers"));
    return report;
  }

  /** For {@code usher bench-raft}. */
  public static ObjectNode ofRaftBench(ObjectNode report) {
    copy(report, "baselineMs", "floorMs");
    return report;
  }

  /** For {@code usher snapshot save} and {@code inspect}. */
  public static ObjectNode ofBackup(ObjectNode report) {
    copy(report, "backup", "file");
    for (JsonNode group : report.path("groups")) {
      copy(group.path("contents"), "request results", "answers");
      // The first release kept finished sagas, so its backups always had these counts.
      if (group.path("contents") instanceof ObjectNode counts && counts.has("users")) {
        counts.putIfAbsent("journals", counts.numberNode(0));
        counts.putIfAbsent("journal events", counts.numberNode(0));
      }
    }
    return report;
  }

  private static void copy(JsonNode node, String key, String oldKey) {
    if (node instanceof ObjectNode object && object.has(key)) {
      object.set(oldKey, object.get(key).deepCopy());
    }
  }
}
