package dev.usher.upload.planfile;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.PlanEllipse;
import dev.usher.seats.proto.PlanPoint;
import dev.usher.seats.proto.PlanShape;
import dev.usher.text.Characters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Turns the areas of a pretix plan into shapes. They are decoration, so a faulty one is skipped.
 */
final class PretixAreas {
  private static final int DEFAULT_TEXT_SIZE = 16;
  private static final Pattern COLOR = Pattern.compile("#([0-9a-f]{3}|[0-9a-f]{6})");

  /** Leaves room for a stage that is made of an ellipse or a text. */
  private static final int MAX_CORNERS = SeatLimits.MAX_CORNERS_PER_PLAN - 100;

  private final PlanDraft draft;
  private final PlanReport report;
  private int corners;

  PretixAreas(PlanDraft draft, PlanReport report) {
    this.draft = draft;
    this.report = report;
  }

  void read(PretixNode node, PlanPoint zone) {
    var faults = new PlanReport();
    var area = new PretixNode(node.json(), node.path(), faults);
    var shape = area.isObject() ? shape(area, zone) : PlanShape.getDefaultInstance();
    if (faults.hasFaults()) {
      report.repairOne("area", "with a faulty position or size: not drawn.");
    } else if (draft.shapes.size() >= SeatLimits.MAX_SHAPES_PER_PLAN
        || corners + shape.getOutlineCount() > MAX_CORNERS) {
      report.repairOne("area", "above the limit of shapes or corners: not drawn.");
    } else if (shape.getOutlineCount() > 0 || shape.hasEllipse() || !shape.getText().isEmpty()) {
      corners += shape.getOutlineCount();
      draft.shapes.add(shape);
    }
  }

  private static PlanShape shape(PretixNode area, PlanPoint zone) {
    var origin = area.at("position").offsetFrom(zone);
    double rotation = area.at("rotation").numberOr(0) % 360;
    var shape =
        PlanShape.newBuilder()
            .setRotation(rotation)
            .setFillColor(color(area.at("color")))
            .setBorderColor(color(area.at("border_color")));
    var corners = new ArrayList<PlanPoint>();
    switch (kind(area)) {
      case "rectangle" -> {
        // The first version of the schema has the size in the area itself.
        var size = area.at("rectangle").isAbsent() ? area : area.at("rectangle");
        corners.addAll(
            new PlanBox(0, 0, size.at("width").number(), size.at("height").number()).corners());
      }
      case "polygon" -> {
        for (var point : area.at("polygon").at("points").items()) {
          corners.add(point.offsetFrom(PlanPoint.getDefaultInstance()));
        }
      }
      case "circle" -> {
        double radius = area.at("circle").at("radius").number();
        shape.setEllipse(ellipse(origin, radius, radius));
      }
      case "ellipse" -> {
        var radius = area.at("ellipse").at("radius");
        shape.setEllipse(ellipse(origin, radius.at("x").number(), radius.at("y").number()));
      }
      default -> {}
    }
    if (corners.size() >= 3) {
      corners.forEach(
          at -> shape.addOutline(PlanBox.turned(origin, rotation, at.getX(), at.getY())));
    }
    addText(area.at("text"), origin, shape);
    return shape.build();
  }

  /** The schema does not require {@code shape}. */
  private static String kind(PretixNode area) {
    var named = area.json().path("shape").asText("").toLowerCase(Locale.ROOT);
    if (!named.isEmpty()) {
      return named;
    }
    return List.of("rectangle", "polygon", "circle", "ellipse").stream()
        .filter(area.json()::has)
        .findFirst()
        .orElse(area.json().has("width") ? "rectangle" : "text");
  }

  private static PlanEllipse.Builder ellipse(PlanPoint center, double x, double y) {
    return PlanEllipse.newBuilder()
        .setCenter(center)
        .setRadiusX(Math.abs(x))
        .setRadiusY(Math.abs(y));
  }

  private static void addText(PretixNode text, PlanPoint origin, PlanShape.Builder shape) {
    var raw = (text.json().isObject() ? text.at("text") : text).json().asText("");
    var line = Characters.singleSpaced(Characters.printable(raw));
    if (line.isEmpty()) {
      return;
    }
    var at = origin;
    if (!text.at("position").isAbsent()) {
      var offset = text.at("position").offsetFrom(PlanPoint.getDefaultInstance());
      at = PlanBox.turned(origin, shape.getRotation(), offset.getX(), offset.getY());
    } else if (shape.getOutlineCount() > 0) {
      var box = PlanBox.of(shape.getOutlineList());
      at = PlanBox.point(box.x(), box.y());
    }
    double size = text.at("size").numberOr(DEFAULT_TEXT_SIZE);
    var cut = PlanReport.cut(line, SeatLimits.MAX_TICKET_LABEL_LENGTH);
    shape
        .setText(text.report().name(cut, 2 * cut.length(), text.report()::repair))
        .setTextPosition(at)
        .setTextSize(size > 0 ? size : DEFAULT_TEXT_SIZE)
        .setTextColor(color(text.at("color")));
  }

  /** Empty for anything but a hexadecimal colour, such as "transparent". */
  private static String color(PretixNode node) {
    var color = node.json().asText("").strip().toLowerCase(Locale.ROOT);
    if (!COLOR.matcher(color).matches()) {
      return "";
    }
    return color.length() == 4 ? color.replaceAll("[0-9a-f]", "$0$0") : color;
  }
}
