package dev.usher.upload.planfile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TextFiles;
import dev.usher.upload.planfile.sheet.CsvSheets;
import dev.usher.upload.planfile.sheet.XlsxSheets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Tells the format of a file by its content, and hands it to the reader for that format. */
final class PlanFormats {
  static final String MAKE_A_LIST =
      "list the seats in a spreadsheet with the columns Section, Row, Seat and Category, and import"
          + " that as xlsx or CSV";

  private static final String SAVE_AS = "open it, and save it as xlsx or CSV";

  /**
   * @param start of the file's bytes, read as Latin-1
   */
  private record Other(Pattern start, String name, String nextStep) {
    Other(String start, String name, String nextStep) {
      this(Pattern.compile(start, Pattern.DOTALL), name, nextStep);
    }
  }

  private static final List<Other> OTHERS =
      List.of(
          new Other(
              "\\xD0\\xCF\\x11\\xE0",
              "an old Office file (xls), or a workbook with a password",
              SAVE_AS + " without a password"),
          new Other("%PDF", "a PDF file", MAKE_A_LIST),
          new Other(
              "\\x89PNG|\\xFF\\xD8\\xFF|GIF8|RIFF.{4}WEBP|II\\*\\x00|MM\\x00\\*|BM.{4}\\x00|.{4}ftyp",
              "a picture", MAKE_A_LIST),
          new Other("AC10\\d\\d|\\s*0\\s+SECTION\\s", "a CAD drawing (DWG or DXF)", MAKE_A_LIST),
          new Other("\\{\\\\rtf", "a text document (RTF)", MAKE_A_LIST),
          new Other("Rar!|7z\\xBC\\xAF|\\x1F\\x8B", "an archive", "unpack it first"));

  private static final Pattern JSON = Pattern.compile("\\{|\\[\\s*+[\\[\\]{\"]|/[/*]");

  /** Around text that was copied from a chat or a README. */
  private static final Pattern FENCE = Pattern.compile("(?m)^```\\w{0,10}$");

  private PlanFormats() {}

  /**
   * @throws InvalidTextException for a fault of the file as a whole
   */
  static PlanDraft read(byte[] packed, PlanOptions options, PlanReport report) {
    var file = unpacked(packed);
    var start = new String(file, 0, Math.min(file.length, 64), ISO_8859_1);
    for (var other : OTHERS) {
      if (other.start().matcher(start).lookingAt()) {
        throw other(other.name(), other.nextStep());
      }
    }
    if (start.startsWith("PK\3\4")) {
      requireWorkbook(XlsxSheets.partNames(file));
      return new SeatListReader(options, report).read(XlsxSheets.read(file));
    }
    var text = decode(file, options.getEncoding(), report);
    return readText(FENCE.matcher(text).replaceAll(""), options, report);
  }

  private static PlanDraft readText(String text, PlanOptions options, PlanReport report) {
    var content = Characters.trim(text);
    if (content.isEmpty()) {
      throw new InvalidTextException("is empty");
    }
    var start = content.substring(0, Math.min(content.length(), 4096)).toLowerCase(Locale.ROOT);
    if (JSON.matcher(start).lookingAt()) {
      if (options.getSheetsCount() > 0 || options.getColumnsCount() > 0) {
        throw new InvalidTextException("is JSON, which has no sheets or columns to choose");
      }
      return new PretixReader(report).read(content);
    }
    if (start.startsWith("<") && start.contains("<svg")) {
      throw other("an SVG drawing", MAKE_A_LIST);
    }
    if (start.startsWith("<")) {
      throw other("an HTML or XML file", "if it is a table, " + SAVE_AS + " in a spreadsheet");
    }
    if (start.chars().filter(c -> c < '\t').count() > Math.max(2, start.length() / 50)) {
      throw other("neither JSON, CSV nor xlsx", MAKE_A_LIST);
    }
    var sheet = CsvSheets.read(text, line -> SeatListColumns.known(line, options));
    return new SeatListReader(options, report).read(List.of(sheet));
  }

  private static byte[] unpacked(byte[] file) {
    var content = file;
    if (file.length > 2 && file[0] == 0x1F && file[1] == (byte) 0x8B) {
      try (var in = new GZIPInputStream(new ByteArrayInputStream(file))) {
        content = in.readNBytes(PlanImport.MAX_FILE_BYTES + 1);
      } catch (IOException e) {
        throw new InvalidTextException("is a damaged gzip file; compress it again");
      }
    }
    if (content.length > PlanImport.MAX_FILE_BYTES) {
      throw new InvalidTextException(PlanImport.TOO_LARGE);
    }
    return content;
  }

  private static void requireWorkbook(List<String> parts) {
    if (parts.contains("content.xml")) {
      throw other("an OpenDocument file (ods)", SAVE_AS);
    } else if (parts.contains("xl/workbook.bin")) {
      throw other("a binary Excel workbook (xlsb)", SAVE_AS);
    } else if (parts.stream().anyMatch(part -> part.endsWith(".iwa"))) {
      throw other("a file of Apple's Numbers", "export it to Excel or CSV");
    } else if (parts.stream().anyMatch(part -> part.matches("(word|ppt|visio)/.*"))) {
      throw other("a Word, PowerPoint or Visio document", MAKE_A_LIST);
    } else if (!parts.isEmpty() && !parts.contains("[Content_Types].xml")) {
      throw other("a ZIP archive", "unpack it first");
    }
  }

  private static String decode(byte[] file, String encoding, PlanReport report) {
    if (encoding.isEmpty()) {
      // Nearly every file is UTF-8, which needs no buffer of characters this way.
      var utf8 = new String(file, UTF_8);
      if (utf8.indexOf(0xFFFD) < 0 && utf8.indexOf(0) < 0) {
        return utf8.startsWith("\uFEFF") ? utf8.substring(1) : utf8;
      }
      var text = TextFiles.decode(file);
      // Only a single-byte encoding gives a character for each byte that is not ASCII.
      if (text.length() == file.length && text.chars().anyMatch(c -> c > 0x7F)) {
        report.found(
            "Encoding: not UTF-8, so read as Windows-1252. If names look wrong, set --encoding.");
      }
      return text;
    }
    try {
      var decoder = Charset.forName(encoding.strip()).newDecoder();
      return decoder.decode(ByteBuffer.wrap(file)).toString().replaceFirst("^\\x{FEFF}", "");
    } catch (IllegalArgumentException e) {
      throw new InvalidTextException(
          "the encoding %s is unknown; try utf-8, windows-1250, windows-1251 or macroman"
              .formatted(Characters.quote(encoding)));
    } catch (CharacterCodingException e) {
      throw new InvalidTextException(
          "is not in the encoding " + Characters.quote(encoding) + "; try without --encoding");
    }
  }

  static InvalidTextException other(String name, String nextStep) {
    return new InvalidTextException("is " + name + ", which Usher cannot read; " + nextStep);
  }
}
