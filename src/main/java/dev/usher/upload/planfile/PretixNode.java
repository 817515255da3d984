package dev.usher.upload.planfile;

import com.fasterxml.jackson.databind.JsonNode;
import dev.usher.seats.proto.PlanPoint;
import dev.usher.text.Names;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A value of a pretix file with its path. Reading it as the wrong type reports a fault. */
record PretixNode(JsonNode json, String path, PlanReport report) {
  private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d{1,20}(\\.\\d{1,20})?");

  PretixNode at(String field) {
    return new PretixNode(json.path(field), path.isEmpty() ? field : path + "." + field, report);
  }

  boolean isAbsent() {
    return json.isMissingNode() || json.isNull();
  }

  boolean isObject() {
    if (!json.isObject()) {
      mustBe("an object");
    }
    return json.isObject();
  }

  /** None if it is absent. */
  Iterable<PretixNode> items() {
    if (!json.isArray()) {
      if (!isAbsent()) {
        mustBe("an array");
      }
      return List.of();
    }
    return () ->
        IntStream.range(0, json.size())
            .mapToObj(i -> new PretixNode(json.get(i), path + "[" + i + "]", report))
            .iterator();
  }

  /** Empty if it is absent. */
  String name(int maxLength) {
    if (json.isNumber()) {
      return report.name(json.asText().replaceFirst("\\.0$", ""), maxLength, this::fault);
    }
    if (!json.isTextual() && !isAbsent()) {
      mustBe("a string");
    }
    return json.isTextual() ? report.name(json.textValue(), maxLength, this::fault) : "";
  }

  double number() {
    boolean isQuoted = json.isTextual() && DECIMAL.matcher(json.textValue().strip()).matches();
    if (Double.isNaN(json.asDouble())) {
      fault("must be a number, not NaN");
      return 0;
    }
    if (!json.isNumber() && !isQuoted) {
      mustBe("a number");
      return 0;
    }
    if (Math.abs(json.asDouble()) > PlanDraft.MAX_COORDINATE) {
      fault("the number is too large");
      return 0;
    }
    return json.asDouble();
  }

  double numberOr(double absent) {
    return isAbsent() ? absent : number();
  }

  /** The origin itself if the position is absent. */
  PlanPoint offsetFrom(PlanPoint origin) {
    return isAbsent() || !isObject()
        ? origin
        : PlanBox.point(origin.getX() + at("x").number(), origin.getY() + at("y").number());
  }

  private void fault(String problem) {
    report.fault(path, problem);
  }

  private void mustBe(String expected) {
    var type = Names.key(json.getNodeType().name());
    var found = json.isNull() ? type : (json.isContainerNode() ? "an " : "a ") + type;
    fault(json.isMissingNode() ? "missing" : "must be " + expected + ", not " + found);
  }
}
