package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.PlanBox.point;
import static dev.usher.upload.planfile.PlanFiles.imported;
import static dev.usher.upload.planfile.PlanFiles.options;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.PlanStandingArea;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stage, standing areas and other shapes. The seats are at 0, 0 and 100, 0. */
class PlanAreasTest {
  @ParameterizedTest
  @CsvSource({
    "Stage, 0, -100, 50, -60",
    "BÜHNE, 0, 100, 50, 100",
    "Scène, -200, -20, -100, 0",
    "S T A G E, 200, -20, 200, 0",
    "Main stage, 0, -20, 50, 0",
    "Leinwand, 0, 100, 50, 100"
  })
  void theFocusIsOnTheEdgeThatFacesTheSeats(String text, int x, int y, int focusX, int focusY) {
    var plan = imported(hall(rectangle(text, x, y))).getPlan();

    assertThat(plan.getStage().getFocus()).isEqualTo(point(focusX, focusY));
    assertThat(plan.getStage().getOutlineList()).hasSize(4).contains(point(x, y));
    assertThat(plan.getShapesList()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Stage door", "Backstage", "Bühneneingang", "Bar"})
  void otherAreasAreOnlyDrawn(String text) {
    var plan = imported(hall(rectangle(text, 0, 100))).getPlan();

    assertThat(plan.hasStage()).isFalse();
    assertThat(plan.getShapes(0).getText()).isEqualTo(text);
  }

  @Test
  void aTextOnAnAreaMakesItTheStage() {
    var text =
        "{\"shape\": \"text\", \"position\": {\"x\": 50, \"y\": 120}, \"text\": {\"text\":"
            + " \"Stage\"}}";

    var plan = imported(hall(rectangle("", 0, 100), text)).getPlan();

    assertThat(PlanBox.of(plan.getStage().getOutlineList()))
        .isEqualTo(new PlanBox(0, 100, 100, 140));
    assertThat(plan.getShapesList()).isEmpty();
  }

  @Test
  void withoutAnAreaTheStageIsWhereTheFirstRowsAre() {
    var plan = imported("Row,Seat,X,Y\nC,1,0,0\nB,1,0,30\nA,1,0,60");

    assertThat(plan.getPlan().getStage().getFocus().getY()).isGreaterThan(60);
    assertThat(plan.getFindingsList())
        .anyMatch(line -> line.startsWith("Stage: below the seats; a guess"));
  }

  @Test
  void theOptionOverrulesTheFile() {
    var file = hall(rectangle("Stage", 0, -100), rectangle("Piano", 0, 100));

    assertThat(imported(file, options().setStage("Left")).getPlan().getStage().getFocus().getX())
        .isNegative();
    assertThat(imported(file, options().setStage("7,-9.5")).getPlan().getStage().getFocus())
        .isEqualTo(point(7, -9.5));
    assertThat(imported(file, options().setStage("piano")).getPlan().getStage().getLabel())
        .isEqualTo("Piano");
    assertThat(PlanFiles.faults(file.getBytes(UTF_8), options().setStage("north")))
        .contains("must be top");
  }

  @Test
  void everyKindOfShapeIsKeptInAbsolutePositions() {
    var plan =
        imported(
            hall(
                """
                {"shape": "rectangle", "position": {"x": 10, "y": 200}, "rotation": 90,
                 "rectangle": {"width": 30, "height": 5}, "color": "#EEE", "border_color": "url(x)"},
                {"shape": "circle", "position": {"x": 1, "y": 202}, "circle": {"radius": 9}},
                {"ellipse": {"radius": {"x": 3, "y": 4}}, "position": {"x": 1, "y": 202}},
                {"shape": "polygon", "position": {"x": 5, "y": 200},
                 "polygon": {"points": [{"x": 0, "y": 0}, {"x": 9, "y": 0}, {"x": 0, "y": 9}]}},
                {"width": 8, "height": 8, "position": {"x": 0, "y": 300}, "text": "Exit"},
                {"shape": "circle"}\
                """));

    var shapes = plan.getPlan().getShapesList();
    assertThat(shapes).hasSize(5);
    assertThat(shapes.get(0).getOutline(1).getY()).isCloseTo(230, within(1e-9));
    assertThat(shapes.get(0).getFillColor()).isEqualTo("#eeeeee");
    assertThat(shapes.get(0).getBorderColor()).isEmpty();
    assertThat(shapes.get(1).getEllipse().getRadiusY()).isEqualTo(9);
    assertThat(shapes.get(2).getEllipse().getRadiusY()).isEqualTo(4);
    assertThat(shapes.get(3).getOutline(1)).isEqualTo(point(14, 200));
    assertThat(shapes.get(4).getTextPosition()).isEqualTo(point(4, 304));
    assertThat(plan.getRepairsList())
        .containsExactly("1 area with a faulty position or size: not drawn.");
  }

  @Test
  void shapesAboveTheLimitAreLeftOut() {
    var areas = Collections.nCopies(SeatLimits.MAX_SHAPES_PER_PLAN + 2, rectangle("Bar", 0, 99));

    var plan = imported(hall(areas.toArray(String[]::new)));

    assertThat(plan.getPlan().getShapesCount()).isEqualTo(SeatLimits.MAX_SHAPES_PER_PLAN);
    assertThat(plan.getRepairsList())
        .singleElement()
        .asString()
        .startsWith("2 areas above the limit");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Standing room, 150 places | Standing room | 150",
        "Stehplätze (max. 1.200 Personen) | Stehplätze | 1200",
        "80 Stehplätze | Stehplätze | 80",
        "Standing 2 (40) | Standing 2 | 40"
      })
  void anAreaWithACapacityIsSold(String text, String name, int capacity) {
    var plan = imported(hall(rectangle(text, 0, 100))).getPlan();

    assertThat(plan.getStandingAreasList())
        .extracting(
            PlanStandingArea::getDisplayName,
            PlanStandingArea::getCapacity,
            PlanStandingArea::getOutlineCount)
        .containsExactly(tuple(name, capacity, 4));
    assertThat(plan.getShapesList()).isEmpty();
    assertThat(
            imported(hall(rectangle(text, 0, 100)), options().setNoStanding(true))
                .getPlan()
                .getSeatsCount())
        .isEqualTo(2);
  }

  @Test
  void anAreaWithoutACapacityGetsOneFromTheOption() {
    var file = hall(rectangle("Standing 2", 0, 100));
    assertThat(imported(file).getFindingsList())
        .anyMatch(line -> line.contains("--standing 'Standing 2=COUNT'"));

    var area = imported(file, standing("standing 2", 30, "a")).getPlan().getStandingAreas(0);

    assertThat(List.of(area.getCapacity(), area.getOutlineCount())).containsExactly(30, 4);
    assertThat(area.getCategory()).isEqualTo("A");
  }

  @Test
  void aHallWithOnlyAStandingAreaNeedsNoFile() {
    var plan = imported("", standing("Floor", 250, "")).getPlan();

    assertThat(plan.getSeatsCount()).isEqualTo(250);
    assertThat(plan.getCategoriesList()).containsExactly("Floor");
    assertThat(PlanFiles.faults(new byte[0], standing("Floor", 20_001, "")))
        .contains("at most 20000");
  }

  private static PlanOptions.Builder standing(String name, int capacity, String category) {
    var options = options();
    options.addStandingBuilder().setDisplayName(name).setCapacity(capacity).setCategory(category);
    return options;
  }

  /** 100 wide and 40 high. */
  private static String rectangle(String text, int x, int y) {
    return """
    {"shape": "rectangle", "position": {"x": %d, "y": %d}, "rectangle": {"width": 100, "height": 40},
     "text": {"text": "%s", "position": {"x": 50, "y": 20}}}\
    """
        .formatted(x, y, text);
  }

  private static String hall(String... areas) {
    return """
    {"categories": [{"name": "A"}], "zones": [{"name": "Z", "areas": [%s], "rows": [
      {"row_number": "1", "seats": [
        {"seat_number": "1", "category": "A", "position": {"x": 0, "y": 0}},
        {"seat_number": "2", "category": "A", "position": {"x": 100, "y": 0}}]}]}]}\
    """
        .formatted(String.join(",", areas));
  }
}
