package dev.usher.document.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PdfSheetTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Stornobeleg A-000128 | A-000128
          Buchung 7KQZ-MWXD    | 7KQZ-MWXD
          Zu zahlen 25,00 €    | 25,00 €
          bis zum 15. Januar   | 15. Januar
          Hamlet Parkett ·     | Parkett ·
          Droste-Hülshoff      | Hülshoff
          7KQZ-MWXD            | MWXD
          """)
  void aLineThatIsJustTooLongKeepsNumbersAndAmountsWhole(String text, String secondLine)
      throws IOException {
    var file = new ByteArrayOutputStream();
    try (var document = new PDDocument()) {
      try (var sheet = new PdfSheet(document, new PdfFonts(List.of()), Optional.empty())) {
        sheet.newPage();
        float width = sheet.width(text, TextPages.PLAIN) - 1;
        sheet.text(text, TextPages.PLAIN, new PdfSheet.Box(0, 0, width), 2);
      }
      document.save(file);
    }

    try (var document = Loader.loadPDF(file.toByteArray())) {
      assertThat(new PDFTextStripper().getText(document).lines().map(String::strip))
          .hasSize(2)
          .endsWith(secondLine);
    }
  }
}
