package dev.usher.upload.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Tells the format of a file by its content, and reads its sheets. */
public final class TableFiles {
  /** After gzip is undone. */
  public static final int MAX_FILE_BYTES = 64 << 20;

  /** Around text that was copied from a chat or a README. */
  public static final Pattern FENCE = Pattern.compile("(?m)^```\\w{0,10}$");

  private static final String SAVE_AS = "open it, and save it as xlsx or CSV";

  /**
   * @param start of the file's bytes, read as Latin-1
   * @param nextStep empty if the file holds no table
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
          new Other("%PDF", "a PDF file", ""),
          new Other(
              "(\\xEF\\xBB\\xBF)?\\s*(?i:BEGIN:VCARD)", "a file of address cards (vCard)", ""),
          new Other(
              "\\x89PNG|\\xFF\\xD8\\xFF|GIF8[79]a|RIFF.{4}WEBP|II\\*\\x00|MM\\x00\\*|BM.{4}\\x00|\\x00.{3}ftyp",
              "a picture", ""),
          new Other("AC10\\d\\d\\x00|\\s*0\\s+SECTION\\s", "a CAD drawing (DWG or DXF)", ""),
          new Other("\\{\\\\rtf", "a text document (RTF)", ""),
          new Other("Rar!|7z\\xBC\\xAF|\\x1F\\x8B", "an archive", "unpack it first"));

  /** Not an address in angle brackets. */
  private static final Pattern MARKUP = Pattern.compile("<(?![^<> ]*@)");

  private TableFiles() {}

  /**
   * The visible sheets of a workbook, or the one of a CSV file. Both may be compressed with gzip.
   *
   * @param headings how many known headings a line has, by which the separator of CSV is chosen
   */
  public static List<TableSheet> sheets(
      byte[] packed, ToIntFunction<TableLine> headings, Questions questions) {
    var file = unpacked(packed, MAX_FILE_BYTES);
    var advice = "export the list as xlsx or CSV";
    return isWorkbook(file, advice)
        ? XlsxReader.read(file)
        : List.of(csv(FileText.of(file, questions), headings, advice));
  }

  public static byte[] unpacked(byte[] file, int maxBytes) {
    var content = file;
    if (file.length > 2 && file[0] == 0x1F && file[1] == (byte) 0x8B) {
      try (var in = new GZIPInputStream(new ByteArrayInputStream(file))) {
        content = in.readNBytes(maxBytes + 1);
      } catch (IOException e) {
        throw new InvalidTextException("is a damaged gzip file; compress it again");
      }
    }
    if (content.length > maxBytes) {
      throw new InvalidTextException(
          "is larger than " + (maxBytes >> 20) + " MiB; remove what the import does not need");
    }
    return content;
  }

  /**
   * False for what may be text. Throws for other formats.
   *
   * @param advice the next step if the file holds no table
   */
  public static boolean isWorkbook(byte[] file, String advice) {
    var start = new String(file, 0, Math.min(file.length, 64), ISO_8859_1);
    for (var other : OTHERS) {
      if (other.start().matcher(start).lookingAt()) {
        throw other(other.name(), other.nextStep().isEmpty() ? advice : other.nextStep());
      }
    }
    if (!start.startsWith("PK\3\4")) {
      return false;
    }
    var parts = XlsxReader.partNames(file);
    if (parts.contains("content.xml")) {
      throw other("an OpenDocument file (ods)", SAVE_AS);
    } else if (parts.contains("xl/workbook.bin")) {
      throw other("a binary Excel workbook (xlsb)", SAVE_AS);
    } else if (parts.stream().anyMatch(part -> part.endsWith(".iwa"))) {
      throw other("a file of Apple's Numbers", "export it to Excel or CSV");
    } else if (parts.stream().anyMatch(part -> part.matches("(word|ppt|visio)/.*"))) {
      throw other("a Word, PowerPoint or Visio document", advice);
    } else if (!parts.isEmpty() && !parts.contains("[content_types].xml")) {
      throw other("a ZIP archive", "unpack it first");
    }
    return true;
  }

  public static TableSheet csv(FileText text, ToIntFunction<TableLine> headings, String advice) {
    var start = Characters.trim(text.start()).toLowerCase(Locale.ROOT);
    if (MARKUP.matcher(start).lookingAt()) {
      throw start.contains("<svg")
          ? other("an SVG drawing", advice)
          : other("an HTML or XML file", "if it is a table, " + SAVE_AS + " in a spreadsheet");
    }
    if (text.isBinary()) {
      throw other("neither text nor xlsx", advice);
    }
    return CsvReader.read(text, headings);
  }

  public static InvalidTextException other(String name, String nextStep) {
    return new InvalidTextException("is " + name + ", which Usher cannot read; " + nextStep);
  }
}
