package dev.usher.cli.venue;

import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.cli.command.CliException;
import dev.usher.text.Characters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options that overrule what an import guesses. */
final class PlanOptionFlags {
  private static final Pattern STANDING =
      Pattern.compile("(.+?)=\\s*(\\d{1,2}[.,' ]\\d{3}|\\d{1,9})\\s*(?::(.+))?");

  @Option(
      names = "--stage",
      paramLabel = "WHERE",
      description =
          "Position of the stage: top, bottom, left, right, centre, X,Y, or the text of an area.",
      order = 10)
  String stage = "";

  @Option(
      names = "--standing",
      paramLabel = "NAME=COUNT[:CATEGORY]",
      description = "Add a standing area, or set the capacity of one in the file. Repeatable.",
      order = 11)
  List<String> standing = new ArrayList<>();

  @Option(names = "--no-standing", description = "Ignore the file's standing areas.", order = 12)
  boolean noStanding;

  @Option(
      names = "--wheelchair",
      paramLabel = "SEATS",
      description =
          "Mark wheelchair places: a category, a section, a seat id, or SECTION/ROW[/1-4,7]."
              + " Repeatable.",
      order = 13)
  List<String> wheelchair = new ArrayList<>();

  @Option(
      names = "--companion",
      paramLabel = "SEATS",
      description = "Mark seats for the companions of wheelchair users. Repeatable.",
      order = 14)
  List<String> companion = new ArrayList<>();

  @Option(
      names = "--ordinary",
      paramLabel = "SEATS",
      description = "Mark seats as neither wheelchair places nor companion seats. Repeatable.",
      order = 15)
  List<String> ordinary = new ArrayList<>();

  @Option(
      names = "--no-wheelchair",
      description = "Ignore the file's wheelchair places.",
      order = 16)
  boolean noWheelchair;

  @Option(names = "--no-companion", description = "Ignore the file's companion seats.", order = 17)
  boolean noCompanion;

  @Option(
      names = "--rename",
      paramLabel = "SECTION=NAME",
      description = "Give a section or block another name. Repeatable.",
      order = 18)
  List<String> renames = new ArrayList<>();

  @Option(
      names = "--sheet",
      paramLabel = "NAME",
      description = "Sheet of a workbook, or * for all with seats. Repeatable.",
      order = 19)
  List<String> sheets = new ArrayList<>();

  @Option(
      names = "--column",
      paramLabel = "FIELD=HEADING",
      description =
          "Column of a field, by heading, letter or position from 1; empty to ignore it. Fields:"
              + " level, section, block, row, seat, last, step, category, x, y, access, wheelchair,"
              + " companion, capacity, status. Repeatable.",
      order = 20)
  List<String> columns = new ArrayList<>();

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description =
          "Encoding of the file, such as windows-1250 (default: UTF-8, UTF-16 or Windows-1252, as"
              + " detected).",
      order = 21)
  String encoding = "";

  PlanOptions.Builder toProto() {
    var options =
        PlanOptions.newBuilder()
            .setStage(stage)
            .setNoStanding(noStanding)
            .addAllWheelchair(wheelchair)
            .addAllCompanion(companion)
            .addAllOrdinary(ordinary)
            .setNoWheelchair(noWheelchair)
            .setNoCompanion(noCompanion)
            .putAllSectionNames(pairs("--rename", "SECTION=NAME", renames))
            .addAllSheets(sheets)
            .putAllColumns(pairs("--column", "FIELD=HEADING", columns))
            .setEncoding(encoding);
    for (var text : standing) {
      var parts = STANDING.matcher(text);
      if (!parts.matches()) {
        throw malformed("--standing", text, "NAME=COUNT or NAME=COUNT:CATEGORY, such as Yard=150");
      }
      options
          .addStandingBuilder()
          .setDisplayName(parts.group(1))
          .setCapacity(Integer.parseInt(parts.group(2).replaceAll("\\D", "")))
          .setCategory(parts.group(3) == null ? "" : parts.group(3));
    }
    return options;
  }

  private static Map<String, String> pairs(String option, String form, List<String> texts) {
    var pairs = new LinkedHashMap<String, String>();
    for (var text : texts) {
      var parts = text.split("=", 2);
      if (parts.length < 2 || pairs.put(parts[0].strip(), parts[1].strip()) != null) {
        throw malformed(option, text, form + ", and given once");
      }
    }
    return pairs;
  }

  private static CliException malformed(String option, String text, String form) {
    return CliException.usage(option + " " + Characters.quote(text) + " must be " + form);
  }
}
