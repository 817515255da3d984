package dev.usher.seats.pretix;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.pretix.PretixImport.Imported;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatAccess;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes seat ids of zone, row and number, and repairs missing and duplicate names. */
final class PretixSeatNaming {
  private static final int MAX_NAMES_LISTED = 20;

  private static final Pattern WHEELCHAIR =
      ignoringCase("wheelchair|accessib|rollstuhl|barrierefrei");
  private static final Pattern COMPANION = ignoringCase("companion|carer|begleit");

  /** Matches names that cover both, as in "Wheelchair and companion". */
  private static final Pattern WITH_COMPANION =
      ignoringCase("(\\b(and|with|und|mit)\\b|[&+/,])\\W*\\w*(companion|carer|begleit)");

  private final Plan.Builder plan = Plan.newBuilder();
  private final List<String> repairs = new ArrayList<>();
  private final Slugs seatIds = new Slugs();
  private final Set<String> guids = new HashSet<>();
  private int duplicateGuids;
  private int duplicateNumbers;
  private int numberless;
  private int emptyRows;
  private int duplicateIds;

  Imported name(PretixReader.PretixFile file) {
    plan.addAllCategories(file.categories());
    var zones = new Slugs();
    for (int i = 0; i < file.zones().size(); i++) {
      var zone = file.zones().get(i);
      var fallback = "Zone " + (i + 1);
      if (zone.name().isEmpty()) {
        repairs.add("A zone without a name: named " + fallback + ".");
      }
      var name = zone.name().isEmpty() ? fallback : zone.name();
      var slug = zones.unique(slug(name, fallback));
      if (slug.nth() > 1) {
        repairs.add(
            "A zone with the duplicate name " + name + ": renamed to " + slug.label(name) + ".");
      }
      nameRows(zone, slug.label(name), slug.slug());
    }
    reportRepairs();
    return new Imported(file.name(), plan.build(), limitedRepairs());
  }

  private void nameRows(PretixReader.PretixFile.Zone zone, String section, String zoneSlug) {
    var rows = new Slugs();
    Map<String, Integer> duplicates = new LinkedHashMap<>();
    int nameless = 0;
    for (int i = 0; i < zone.rows().size(); i++) {
      var row = zone.rows().get(i);
      if (row.seats().isEmpty()) {
        emptyRows++;
        continue;
      }
      var fallback = "Row " + (i + 1);
      nameless += row.name().isEmpty() ? 1 : 0;
      var name = row.name().isEmpty() ? fallback : row.name();
      var slug = rows.unique(slug(name, fallback));
      if (slug.nth() > 1) {
        duplicates.merge(name, 1, Integer::sum);
      }
      nameSeats(row, section, slug.label(name), zoneSlug + "-" + slug.slug());
    }
    if (!duplicates.isEmpty()) {
      repairs.add(describeDuplicates(section, duplicates));
    }
    if (nameless > 0) {
      repairs.add(
          counted(nameless, "row") + " of zone " + section + " without a name: named by position.");
    }
  }

  private static String describeDuplicates(String section, Map<String, Integer> duplicates) {
    int rows = duplicates.values().stream().mapToInt(Integer::intValue).sum();
    var named =
        duplicates.entrySet().stream()
            .limit(MAX_NAMES_LISTED)
            .map(e -> e.getKey() + (e.getValue() == 1 ? "" : " ×" + e.getValue()))
            .collect(Collectors.joining(", "));
    var example = duplicates.keySet().iterator().next();
    return counted(rows, "row")
        + " of zone "
        + section
        + " with a duplicate name ("
        + named
        + (duplicates.size() > MAX_NAMES_LISTED ? ", …" : "")
        + "): renamed to "
        + example
        + " (2nd) and so on, in file order.";
  }

  private void nameSeats(
      PretixReader.PretixFile.Row row, String section, String rowLabel, String rowSlug) {
    var numbers = new Slugs();
    for (int i = 0; i < row.seats().size(); i++) {
      var seat = row.seats().get(i);
      numberless += seat.number().isEmpty() ? 1 : 0;
      var fallback = Integer.toString(i + 1);
      var number = seat.number().isEmpty() ? fallback : seat.number();
      var slug = numbers.unique(slug(number, "Seat " + fallback));
      duplicateNumbers += slug.nth() > 1 ? 1 : 0;
      var id = seatIds.unique(rowSlug + "-" + slug.slug());
      duplicateIds += id.nth() > 1 ? 1 : 0;
      duplicateGuids += !seat.guid().isEmpty() && !guids.add(seat.guid()) ? 1 : 0;
      plan.addSeats(
          PlanSeat.newBuilder()
              .setSeatId(id.slug())
              .setSection(section)
              .setRow(rowLabel)
              .setNumber(slug.label(number))
              .setCategory(seat.category())
              .setX(seat.x())
              .setY(seat.y())
              .setAccess(access(section + " " + seat.category())));
    }
  }

  private static Pattern ignoringCase(String names) {
    return Pattern.compile(names, Pattern.CASE_INSENSITIVE);
  }

  /** The format has no field for it, so venues put it in the names of zones and categories. */
  private static SeatAccess access(String name) {
    if (COMPANION.matcher(name).find() && !WITH_COMPANION.matcher(name).find()) {
      return SeatAccess.SEAT_ACCESS_COMPANION;
    }
    return WHEELCHAIR.matcher(name).find()
        ? SeatAccess.SEAT_ACCESS_WHEELCHAIR
        : SeatAccess.SEAT_ACCESS_UNSPECIFIED;
  }

  private static String slug(String name, String fallback) {
    var slug = Slugs.slugify(name);
    return slug.isEmpty() ? Slugs.slugify(fallback) : slug;
  }

  private void reportRepairs() {
    if (duplicateGuids > 0) {
      repairs.addFirst(
          duplicateGuids
              + " of "
              + plan.getSeatsCount()
              + " seats with a duplicate seat_guid: seat ids are made of zone, row and number"
              + " instead, for example "
              + plan.getSeats(plan.getSeatsCount() - 1).getSeatId()
              + ".");
    }
    if (numberless > 0) {
      repairs.add(counted(numberless, "seat") + " without a number: numbered by position.");
    }
    if (duplicateNumbers > 0) {
      repairs.add(
          counted(duplicateNumbers, "seat")
              + " with a duplicate number in the row: renamed to 1 (2nd) and so on.");
    }
    if (duplicateIds > 0) {
      repairs.add(
          counted(duplicateIds, "seat") + " with a duplicate id: the id ends with -2nd and so on.");
    }
    if (emptyRows > 0) {
      repairs.add(counted(emptyRows, "row") + " without seats: skipped.");
    }
  }

  private static String counted(int count, String thing) {
    return count + " " + thing + (count == 1 ? "" : "s");
  }

  /** Keeps within the limits of a venue's repairs. */
  private List<String> limitedRepairs() {
    int limit = SeatLimits.MAX_REPAIRS_PER_VENUE;
    var kept = repairs.size() <= limit ? repairs : repairs.subList(0, limit - 1);
    var sentences =
        kept.stream()
            .map(
                sentence ->
                    sentence.length() <= SeatLimits.MAX_TEXT_LENGTH
                        ? sentence
                        : sentence.substring(0, SeatLimits.MAX_TEXT_LENGTH - 1) + "…")
            .collect(Collectors.toCollection(ArrayList::new));
    if (kept.size() < repairs.size()) {
      sentences.add("And " + (repairs.size() - kept.size()) + " more repairs.");
    }
    return sentences;
  }

  /**
   * Creates slugs in {@code a-z 0-9 -} that are unique per instance: duplicates get the suffix
   * {@code -2nd}, {@code -3rd} and so on.
   */
  private static final class Slugs {
    private static final int MAX_LENGTH = 30;
    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern OTHERS = Pattern.compile("[^a-z0-9]+");
    private static final Pattern ENDS = Pattern.compile("^-|-$");

    private final Set<String> taken = new HashSet<>();

    /**
     * @param nth 1 for the first with this name
     */
    record Slug(String slug, int nth) {
      /** The display name with the same suffix, for example {@code A (2nd)}. */
      String label(String name) {
        return nth == 1 ? name : name + " (" + ordinal(nth) + ")";
      }
    }

    /**
     * @param slug not empty
     */
    Slug unique(String slug) {
      if (taken.add(slug)) {
        return new Slug(slug, 1);
      }
      int nth = 2;
      while (!taken.add(slug + "-" + ordinal(nth))) {
        nth++;
      }
      return new Slug(slug + "-" + ordinal(nth), nth);
    }

    /** Removes accents and replaces all other characters with dashes. The result may be empty. */
    static String slugify(String text) {
      var plain = MARKS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
      var lower = plain.toLowerCase(Locale.ROOT).replace("ß", "ss").replace("æ", "ae");
      var latin = lower.replace("ø", "o").replace("ł", "l").replace("đ", "d").replace("œ", "oe");
      var dashed = ENDS.matcher(OTHERS.matcher(latin).replaceAll("-")).replaceAll("");
      return dashed.length() <= MAX_LENGTH
          ? dashed
          : ENDS.matcher(dashed.substring(0, MAX_LENGTH)).replaceAll("");
    }

    /** 1st, 2nd, 3rd, 4th, 11th, 22nd. */
    static String ordinal(int n) {
      boolean teen = n % 100 >= 11 && n % 100 <= 13;
      return n
          + switch (teen ? 0 : n % 10) {
            case 1 -> "st";
            case 2 -> "nd";
            case 3 -> "rd";
            default -> "th";
          };
    }
  }
}
