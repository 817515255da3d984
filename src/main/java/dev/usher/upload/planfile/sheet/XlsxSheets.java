package dev.usher.upload.planfile.sheet;

import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellAddress;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** Reads the visible sheets of an Excel workbook. Formulas give the values that were saved. */
public final class XlsxSheets {
  /** All parts together, unpacked. */
  public static final int MAX_UNPACKED_BYTES = 32 << 20;

  private static final int MAX_PARTS = 1000;
  private static final int MAX_SHEETS = 100;
  private static final int MAX_ROWS = 200_000;
  private static final int MAX_DEPTH = 100;

  /** The library searches them all for each cell. */
  private static final int MAX_ARRAY_FORMULAS = 200;

  /** Excel's own limits. The library allocates a row up to its last column. */
  private static final int MAX_CELLS_IN_A_ROW = 16_384;

  /** Rows times columns. The library allocates every row as wide as the widest. */
  private static final long MAX_AREA = 25_000_000;

  private static final Pattern ADDRESS = Pattern.compile("[A-Z]{1,3}[0-9]{1,7}");
  private static final MathContext EXCEL_PRECISION = new MathContext(15);

  private static final Pattern FORMAT_LITERALS =
      Pattern.compile("\"[^\"]{0,100}\"|\\[[^\\]]{0,100}]|\\\\.");
  private static final Pattern DATE_FORMAT = Pattern.compile("(?i)[dy]|mm");
  private static final Pattern ZEROS_FORMAT = Pattern.compile("0{2,9}");

  private XlsxSheets() {}

  /** The names of the parts of a ZIP file; empty if it is damaged. */
  public static List<String> partNames(byte[] file) {
    try (var zip = ZipFile.builder().setByteArray(file).get()) {
      return Collections.list(zip.getEntries()).stream().map(entry -> entry.getName()).toList();
    } catch (IOException e) {
      return List.of();
    }
  }

  public static List<CellSheet> read(byte[] file) {
    try {
      requireSmall(file);
      boolean hasStyles = partNames(file).contains("xl/styles.xml");
      var options = new ReadingOptions(hasStyles, true);
      try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(file), options)) {
        return sheets(workbook);
      }
    } catch (InvalidTextException e) {
      throw e;
    } catch (IOException | XMLStreamException | RuntimeException e) {
      // The library throws unchecked exceptions of many kinds for a malformed part.
      throw new InvalidTextException(
          "is a damaged Excel workbook; open it, and save it again as xlsx or CSV");
    }
  }

  private static List<CellSheet> sheets(ReadableWorkbook workbook) throws IOException {
    var visible =
        workbook
            .getSheets()
            .filter(sheet -> sheet.getVisibility() == SheetVisibility.VISIBLE)
            .toList();
    require(visible.size() <= MAX_SHEETS, MAX_SHEETS + " sheets");
    var lines = new CellSheet.Collector();
    var sheets = new ArrayList<CellSheet>();
    for (var sheet : visible) {
      try (var rows = sheet.openStream()) {
        long number = 0;
        for (var each = rows.iterator(); each.hasNext(); ) {
          var row = each.next();
          number = Math.max(number + 1, row.getRowNum());
          lines.add(number, cells(row));
        }
      }
      sheets.add(lines.finish(Characters.singleSpaced(Characters.printable(sheet.getName()))));
    }
    return sheets;
  }

  private static List<String> cells(Row row) {
    var cells = new ArrayList<String>();
    for (int i = 0; i < Math.min(row.getCellCount(), CellSheet.MAX_COLUMNS); i++) {
      cells.add(text(row.getCell(i)));
    }
    return cells;
  }

  private static String text(@Nullable Cell cell) {
    if (cell == null || cell.getValue() == null) {
      return "";
    }
    if (!(cell.getValue() instanceof BigDecimal exact)) {
      return cell.getValue().toString();
    }
    var format = cell.getDataFormatString() == null ? "" : cell.getDataFormatString();
    if (DATE_FORMAT.matcher(FORMAT_LITERALS.matcher(format).replaceAll("")).find()) {
      return CellSheet.DATE;
    }
    var number = exact.round(EXCEL_PRECISION).stripTrailingZeros();
    var text = Math.abs(number.scale()) > 30 ? number.toString() : number.toPlainString();
    return ZEROS_FORMAT.matcher(format).matches() && number.scale() <= 0 && number.signum() >= 0
        ? "0".repeat(Math.max(0, format.length() - text.length())) + text
        : text;
  }

  /** Unpacks every part, because the sizes that a ZIP file states can be false. */
  private static void requireSmall(byte[] file) throws IOException, XMLStreamException {
    try (var zip = ZipFile.builder().setByteArray(file).get()) {
      var entries = Collections.list(zip.getEntries());
      require(entries.size() <= MAX_PARTS, MAX_PARTS + " parts");
      int left = MAX_UNPACKED_BYTES;
      for (var entry : entries) {
        try (var in = zip.getInputStream(entry)) {
          var part = in.readNBytes(left + 1);
          left -= part.length;
          require(left >= 0, (MAX_UNPACKED_BYTES >> 20) + " MiB when it is unpacked");
          if (entry.getName().toLowerCase(Locale.ROOT).endsWith(".xml") && part.length > 0) {
            requireSmallXml(part);
          }
        }
      }
    }
  }

  private static void requireSmallXml(byte[] part) throws XMLStreamException {
    var factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    var xml = factory.createXMLStreamReader(new ByteArrayInputStream(part));
    int depth = 0;
    int rows = 0;
    int cells = 0;
    int arrays = 0;
    long widest = 0;
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.DTD) {
        throw new XMLStreamException("a workbook has no DTD");
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        depth--;
      } else if (event == XMLStreamConstants.START_ELEMENT) {
        require(++depth <= MAX_DEPTH, MAX_DEPTH + " levels of XML");
        var name = xml.getLocalName();
        if (name.equals("row")) {
          require(++rows <= MAX_ROWS, MAX_ROWS + " rows in a sheet");
          require(rows * widest <= MAX_AREA, MAX_AREA + " cells, with the empty ones");
          cells = 0;
        } else if (name.equals("c") && rows > 0) {
          var address = xml.getAttributeValue(null, "r");
          require(
              ++cells <= MAX_CELLS_IN_A_ROW
                  && (address == null || ADDRESS.matcher(address).matches()),
              MAX_CELLS_IN_A_ROW + " columns");
          widest = Math.max(widest, address == null ? cells : new CellAddress(address).getColumn());
        } else if (name.equals("f") && "array".equals(xml.getAttributeValue(null, "t"))) {
          require(++arrays <= MAX_ARRAY_FORMULAS, MAX_ARRAY_FORMULAS + " array formulas");
        }
      }
    }
  }

  private static void require(boolean isWithin, String limit) {
    if (!isWithin) {
      throw new InvalidTextException(
          "has more than " + limit + "; save only the list of seats, as CSV");
    }
  }
}
