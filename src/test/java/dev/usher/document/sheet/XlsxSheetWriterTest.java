package dev.usher.document.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.type.Money;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;

class XlsxSheetWriterTest {
  private final ByteArrayOutputStream file = new ByteArrayOutputStream();

  private List<List<Row>> sheets() throws IOException {
    try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file.toByteArray()))) {
      var sheets = new ArrayList<List<Row>>();
      for (var sheet : workbook.getSheets().toList()) {
        sheets.add(sheet.read());
      }
      return sheets;
    }
  }

  @Test
  void numbersAndDatesAreRealAndTextStaysText() throws IOException {
    var texts = List.of("=1+1", "+49 30", "-x", "@A1", "Köhler & <Söhne> 山", "0012");
    var time = ZonedDateTime.parse("2027-03-01T19:30+01:00[Europe/Berlin]");
    var loss = Money.newBuilder().setCurrencyCode("EUR").setUnits(-12).setNanos(-500_000_000);
    var sheet = new XlsxSheetWriter(file, "test");
    sheet.row(List.of("a", "b", "c", "d", "e", "f"));
    sheet.row(texts);
    sheet.row(List.of(loss.build(), 3, LocalDate.of(2027, 3, 1), time, "a\u0001b", ""));
    sheet.finish();

    var rows = sheets().getFirst();
    assertThat(rows.get(1).stream()).allMatch(cell -> cell.getType() == CellType.STRING);
    assertThat(rows.get(1).stream().map(Cell::getText)).isEqualTo(texts);
    var values = rows.get(2);
    assertThat(values.getCell(0).asNumber()).isEqualByComparingTo("-12.50");
    assertThat(values.getCell(1).asNumber()).isEqualByComparingTo("3");
    assertThat(values.getCell(2).asDate().toLocalDate()).isEqualTo("2027-03-01");
    assertThat(values.getCell(3).asDate()).isEqualTo(time.toLocalDateTime());
    assertThat(values.getCell(4).getText()).isEqualTo("a b");
  }

  @Test
  void rowsLeaveAsTheyComeAndContinueOnTheNextWorksheet() throws IOException {
    var sheet = new XlsxSheetWriter(file, "test", 5_001);
    sheet.row(List.of("number", "id"));
    for (int i = 1; i <= 5_000; i++) {
      sheet.row(List.of(i, UUID.nameUUIDFromBytes(new byte[] {(byte) i, (byte) (i >> 8)})));
    }
    assertThat(file.size()).isGreaterThan(50_000);
    sheet.row(List.of(5_001, "last"));
    sheet.finish();

    var sheets = sheets();
    assertThat(sheets).extracting(List::size).containsExactly(5_001, 2);
    assertThat(sheets.getLast())
        .extracting(row -> row.getCellText(1))
        .containsExactly("id", "last");
  }
}
