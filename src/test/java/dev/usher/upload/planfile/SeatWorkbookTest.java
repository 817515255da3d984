package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.PlanFiles.faults;
import static dev.usher.upload.planfile.PlanFiles.imported;
import static dev.usher.upload.planfile.PlanFiles.names;
import static dev.usher.upload.planfile.PlanFiles.options;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.upload.planfile.sheet.XlsxSheets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class SeatWorkbookTest {
  private static final String HEADER = row(text("Row"), text("Seat"));
  private static final String SEAT = row(text("A"), "<c><v>1.0</v></c>");

  @Test
  void theOnlySheetWithSeatsIsReadAsExcelShowsIt() throws IOException {
    var formula = row(text("A"), "<c><f>B2+1</f><v>2.0000000000000004</v></c>");
    var padded = row(text("A"), "<c s='2'><v>3</v></c>");

    var file = workbook(row(text("Read me")), HEADER + SEAT + formula + padded);

    assertThat(names(imported(file, options())))
        .containsExactly("Hall/A/1", "Hall/A/2", "Hall/A/03");
  }

  @Test
  void severalSheetsWithSeatsNeedAChoice() throws IOException {
    var file = workbook(HEADER + SEAT, HEADER + SEAT);

    assertThat(faults(file, options())).contains("'Floor 1', 'Floor 2'", "--sheet");
    assertThat(names(imported(file, options().addSheets("floor 2")))).containsExactly("Hall/A/1");
    assertThat(names(imported(file, options().addSheets("*"))))
        .containsExactly("Floor 1/A/1", "Floor 2/A/1");
    assertThat(faults(file, options().addSheets("Roof"))).contains("has no sheet 'Roof'");
  }

  @Test
  void aSeatThatExcelHasMadeADateIsRefused() throws IOException {
    var file = workbook(HEADER + "<row r='9'>" + text("A") + "<c s='1'><v>46024</v></c></row>");

    assertThat(faults(file, options())).startsWith("line 9, column B: the cell is a date");
  }

  @Test
  void filesThatGrowTooMuchAreRefused() throws IOException {
    var filler = " ".repeat(XlsxSheets.MAX_UNPACKED_BYTES + 1);
    var gzip = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(gzip)) {
      out.write(filler.getBytes(UTF_8));
    }

    assertThat(faults(workbook(filler), options())).contains("32 MiB when it is unpacked");
    assertThat(faults(gzip.toByteArray(), options())).contains("larger than 32 MiB");
    assertThat(faults(workbook(row("<c r='ZZZZZZ1'/>")), options())).contains("16384 columns");
    assertThat(faults(workbook(row("<c r='XFD1'/>").repeat(2000)), options()))
        .contains("25000000 cells");
  }

  @Test
  void damagedWorkbooksAndOtherZipFilesAreNamed() throws IOException {
    assertThat(faults(Arrays.copyOf(workbook(HEADER), 200), options())).contains("damaged");
    assertThat(faults(workbook("<row>"), options())).contains("damaged");
    assertThat(faults(zip(Map.of("content.xml", "<a/>")), options()))
        .contains("(ods)", "save it as xlsx");
    assertThat(faults(zip(Map.of("seats.csv", "")), options())).contains("ZIP archive", "unpack");
  }

  private static String text(String text) {
    return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
  }

  private static String row(String... cells) {
    return Arrays.stream(cells).collect(Collectors.joining("", "<row>", "</row>"));
  }

  /** The sheets are called Floor 1, Floor 2 and so on. Style 1 is a date, style 2 two digits. */
  private static byte[] workbook(String... sheets) throws IOException {
    var parts = new HashMap<String, String>();
    var names = new StringBuilder();
    var links = new StringBuilder();
    for (int i = 1; i <= sheets.length; i++) {
      parts.put(
          "xl/s" + i + ".xml",
          "<worksheet><sheetData>" + sheets[i - 1] + "</sheetData></worksheet>");
      names.append("<sheet name='Floor %d' sheetId='%d' r:id='r%d'/>".formatted(i, i, i));
      links.append("<Relationship Id='r%d' Target='s%d.xml'/>".formatted(i, i));
    }
    parts.put(
        "[Content_Types].xml",
        "<Types><Override PartName='/xl/styles.xml' ContentType="
            + "'application/vnd.openxmlformats-officedocument.spreadsheetml.styles+xml'/></Types>");
    parts.put(
        "xl/styles.xml",
        "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='00'/></numFmts><cellXfs>"
            + "<xf numFmtId='0'/><xf numFmtId='16'/><xf numFmtId='164'/></cellXfs></styleSheet>");
    parts.put(
        "xl/workbook.xml",
        "<workbook xmlns:r='http://schemas.openxmlformats.org/officeDocument/2006/relationships'>"
            + ("<sheets>" + names + "</sheets></workbook>"));
    parts.put("xl/_rels/workbook.xml.rels", "<Relationships>" + links + "</Relationships>");
    return zip(parts);
  }

  private static byte[] zip(Map<String, String> parts) throws IOException {
    var file = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(file)) {
      for (var part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    }
    return file.toByteArray();
  }
}
