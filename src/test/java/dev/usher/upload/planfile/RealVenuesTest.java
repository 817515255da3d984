package dev.usher.upload.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.upload.proto.UploadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Imports whole venues: the demo's, and a hall with the flaws of the pretix editor's exports. */
class RealVenuesTest {
  @Test
  void thePlayhouseIsImportedWithoutARepair() throws IOException {
    var playhouse = read(Files.readAllBytes(Path.of("conf", "venues", "playhouse.json")));

    assertThat(playhouse.getPlanName()).isEqualTo("Playhouse");
    assertThat(playhouse.getRepairsList()).isEmpty();
    assertThat(playhouse.getPlan().getSeatsCount()).isEqualTo(159);
    assertThat(playhouse.getPlan().getCategoriesList())
        .containsExactly("Premium", "Standard", "Economy");
    assertThat(playhouse.getPlan().getSeats(0).getSeatId()).isEqualTo("stalls-a-1");
    assertValid(playhouse.getPlan());
  }

  @Test
  void allSeatsOfTheHallAreImportedEachWithAnIdOfItsOwn() {
    var hall = hall();

    assertThat(hall.getPlan().getSeatsCount()).isEqualTo(720);
    assertThat(hall.getPlan().getCategoriesCount()).isEqualTo(3);
    assertThat(
            hall.getPlan().getSeatsList().stream()
                .map(seat -> seat.getSection() + "/" + seat.getRow())
                .collect(Collectors.toSet()))
        .hasSize(72);
    assertThat(hall.getPlan().getSeatsList())
        .extracting(PlanSeat::getSeatId)
        .contains(
            "ground-floor-block-1-a-1", "ground-floor-block-3-a-1", "first-floor-block-2-l-7");
    assertValid(hall.getPlan());
  }

  @Test
  void copiedBlocksBecomeSectionsAndRowsKeepTheirNames() {
    var hall = hall();

    assertThat(hall.getPlan().getSeatsList())
        .allMatch(seat -> seat.getRow().matches("[A-L]"))
        .allMatch(
            seat -> seat.getSection().endsWith(", Block " + (1 + (int) (seat.getX() - 100) / 300)));
    assertThat(hall.getRepairsList()).hasSize(3);
    assertThat(hall.getRepairsList().getFirst()).startsWith("480 seats with a duplicate seat_guid");
    assertThat(hall.getRepairsList().get(1))
        .contains("'Ground floor'", "Block 1 to Block 3", "--rename");
  }

  @Test
  void blocksCanBeRenamedButNotIntoOne() {
    var options = PlanOptions.newBuilder().putSectionNames("ground floor, block 1", "West");

    assertThat(PlanFiles.imported(hallFile(), options).getPlan().getSeats(0).getSeatId())
        .isEqualTo("west-a-1");
    assertThat(
            PlanFiles.faults(hallFile(), options.putSectionNames("Ground floor, Block 2", "West")))
        .contains("the same section, row and number");
  }

  private static UploadResult hall() {
    return read(hallFile());
  }

  @Test
  void positionsInTheHallAreAbsoluteAndNoTwoSeatsOfAFloorAreInOnePlace() {
    var hall = hall();

    assertThat(hall.getPlan().getSeats(1).getX()).isEqualTo(100.375 + 25);
    assertThat(hall.getPlan().getSeats(1).getY()).isEqualTo(50.125);
    assertThat(
            hall.getPlan().getSeatsList().stream()
                .map(seat -> seat.getSection() + "@" + seat.getX() + "," + seat.getY())
                .distinct()
                .count())
        .isEqualTo(720);
  }

  private static void assertValid(Plan plan) {
    assertThat(SeatCommandChecks.plan(plan)).isEmpty();
    assertThat(plan.getSeatsList())
        .extracting(PlanSeat::getSeatId)
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[a-z0-9]+(-[a-z0-9]+)*"));
  }

  /**
   * Two floors of three blocks. Copying a block in the editor repeats its row names and its {@code
   * seat_guid}s. Positions are fractions, relative to the row, and some fields are in no schema.
   */
  private static byte[] hallFile() {
    var hall = new ObjectMapper().createObjectNode().put("name", "Hall");
    var categories = hall.putArray("categories");
    var zones = hall.putArray("zones");
    for (int block = 0; block < 3; block++) {
      categories.addObject().put("name", "Block " + block).put("color", "#4CAF50");
    }
    for (var floor : List.of("Ground floor", "First Floor")) {
      var zone = at(zones.addObject(), 0, 0).put("name", floor).put("zone_id", floor);
      zone.putArray("areas").addObject().putObject("text").put("text", "Stage");
      var rows = zone.putArray("rows");
      for (int block = 0; block < 3; block++) {
        for (char name = 'A'; name <= 'L'; name++) {
          var row = at(rows.addObject(), 100.375 + 300 * block, 50.125 + 30 * (name - 'A'));
          row.put("row_number", String.valueOf(name)).put("row_number_position", "start");
          var seats = row.putArray("seats");
          for (int number = 1; number <= 10; number++) {
            at(seats.addObject(), 25 * (number - 1), 0)
                .put("seat_number", String.valueOf(number))
                .put("seat_guid", floor + "-" + name + "-" + number)
                .put("uuid", floor + block + name + number)
                .put("category", "Block " + block);
          }
        }
      }
    }
    return hall.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectNode at(ObjectNode node, double x, double y) {
    node.putObject("position").put("x", x).put("y", y);
    return node;
  }

  private static UploadResult read(byte[] file) {
    var result = PlanImport.read(file, PlanOptions.getDefaultInstance());
    assertThat(result.getFaultsList()).isEmpty();
    assertThat(result.getQuestionsList()).isEmpty();
    return result;
  }
}
