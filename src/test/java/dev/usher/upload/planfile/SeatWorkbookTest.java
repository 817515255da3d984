package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.PlanFiles.faults;
import static dev.usher.upload.planfile.PlanFiles.imported;
import static dev.usher.upload.planfile.PlanFiles.names;
import static dev.usher.upload.planfile.PlanFiles.options;
import static dev.usher.upload.planfile.PlanFiles.questions;
import static dev.usher.upload.table.TestWorkbooks.row;
import static dev.usher.upload.table.TestWorkbooks.rows;
import static dev.usher.upload.table.TestWorkbooks.text;
import static dev.usher.upload.table.TestWorkbooks.workbook;
import static dev.usher.upload.table.TestWorkbooks.zip;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.seats.proto.PlanSeat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SeatWorkbookTest {
  private static final String HEADER = row(text("Row"), text("Seat"));
  private static final String SEAT = row(text("A"), "<c><v>1.0</v></c>");

  @Test
  void theOnlySheetWithSeatsIsReadAsExcelShowsIt() {
    var formula = row(text("A"), "<c><f>B2+1</f><v>2.0000000000000004</v></c>");
    var padded = row(text("A"), "<c s='2'><v>3</v></c>");

    var file = workbook(row(text("Read me")), HEADER + SEAT + formula + padded);

    assertThat(names(imported(file, options())))
        .containsExactly("Hall/A/1", "Hall/A/2", "Hall/A/03");
  }

  @Test
  void severalSheetsWithSeatsNeedAChoice() {
    var file = workbook(HEADER + SEAT, HEADER + SEAT);

    assertThat(questions(file, options())).containsExactly("sheet=Floor 1|Floor 2|*");
    assertThat(names(imported(file, options().addSheets("floor 2")))).containsExactly("Hall/A/1");
    assertThat(names(imported(file, options().addSheets("*"))))
        .containsExactly("Floor 1/A/1", "Floor 2/A/1");
    assertThat(faults(file, options().addSheets("Roof"))).contains("has no sheet 'Roof'");
  }

  @Test
  void aSeatThatExcelHasMadeADateIsRefused() {
    var file = workbook(HEADER + "<row r='9'>" + text("A") + "<c s='1'><v>46024</v></c></row>");

    assertThat(faults(file, options())).startsWith("line 9, column B: the cell is a date");
  }

  @Test
  @Tag("slow")
  void filesThatGrowTooMuchAreRefused() throws IOException {
    var filler = " ".repeat(PlanImport.MAX_FILE_BYTES + 1);
    var gzip = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(gzip)) {
      out.write(filler.getBytes(UTF_8));
    }

    assertThat(faults(gzip.toByteArray(), options())).contains("larger than 32 MiB");
    // Each of its sheets is the same part.
    var repeated =
        Map.of(
            "[Content_Types].xml",
            "<Types/>",
            "xl/workbook.xml",
            "<workbook>" + "<sheet id='r'/>".repeat(12) + "</workbook>",
            "xl/_rels/workbook.xml.rels",
            "<Relationship Id='r' Target='s.xml'/>",
            "xl/s.xml",
            "<worksheet>" + filler + "</worksheet>");
    assertThat(faults(zip(repeated), options())).contains("384 MiB when it is unpacked");
  }

  @Test
  void emptyCellsFarToTheRightTakeNoRoom() {
    var file = workbook(HEADER + SEAT + row("<c r='XFD1'/>", "<c r='ZZZZZZ1'/>").repeat(2000));

    assertThat(names(imported(file, options()))).containsExactly("Hall/A/1");
  }

  @Test
  void damagedWorkbooksAndOtherZipFilesAreNamed() {
    assertThat(faults(Arrays.copyOf(workbook(HEADER), 200), options())).contains("damaged");
    assertThat(faults(workbook("<row>"), options())).contains("damaged");
    assertThat(faults(zip(Map.of("content.xml", "<a/>")), options()))
        .contains("(ods)", "save it as xlsx");
    assertThat(faults(zip(Map.of("seats.csv", "")), options())).contains("ZIP archive", "unpack");
  }

  @Test
  void aMergedCategoryHoldsForItsRowsAndAGapBesideItIsAFault() {
    var list = "Row,Seat,Category\nA,1,Top\nB,1\nC,1,Low";
    var merged = "<mergeCells><mergeCell ref='C2:C3'/></mergeCells>";

    assertThat(imported(workbook(rows(list) + merged), options()).getPlan().getSeatsList())
        .extracting(PlanSeat::getCategory)
        .containsExactly("Top", "Top", "Low");
    assertThat(faults(workbook(rows(list + "\nD,1") + merged), options()))
        .startsWith("line 5, column C: the category is empty");
  }

  @Test
  void hiddenSeatsAreAQuestion() {
    var file = workbook(HEADER + SEAT + rows("A,2").replace("<row>", "<row hidden='1'>"));

    assertThat(questions(file, options())).containsExactly("hidden=take|skip");
    assertThat(names(imported(file, PlanFiles.answers("hidden=skip")))).containsExactly("Hall/A/1");
  }
}
