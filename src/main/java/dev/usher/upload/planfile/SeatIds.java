package dev.usher.upload.planfile;

import dev.usher.seats.proto.PlanSeat;
import dev.usher.text.Characters;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Makes seat ids of section, row and number, in {@code a-z 0-9 -}. Names that give the same letters
 * get {@code -2nd}, {@code -3rd} and so on in the id. The same file always gives the same ids.
 */
final class SeatIds {
  private static final int MAX_LENGTH = 30;
  private static final Pattern MARKS = Pattern.compile("\\p{M}+");
  private static final Pattern OTHERS = Pattern.compile("[^a-z0-9]+");
  private static final Pattern ENDS = Pattern.compile("^-|-$");
  private static final Pattern LETTER = Pattern.compile("\\p{L}");

  /** For each slug that is taken, the last ordinal tried after it. */
  private final Map<String, Integer> taken = new HashMap<>();

  static void assign(List<PlanSeat.Builder> seats) {
    var ids = new SeatIds();
    var sections = new SeatIds();
    int nthSection = 0;
    for (var section : PlanDraft.grouped(seats, PlanSeat.Builder::getSection).entrySet()) {
      var sectionSlug = sections.unique(slug(section.getKey(), "zone-" + ++nthSection));
      var rows = new SeatIds();
      int nthRow = 0;
      for (var row : PlanDraft.grouped(section.getValue(), PlanSeat.Builder::getRow).entrySet()) {
        var prefix = sectionSlug + "-" + rows.unique(slug(row.getKey(), "row-" + ++nthRow)) + "-";
        var numbers = new SeatIds();
        int nthSeat = 0;
        for (var seat : row.getValue()) {
          var number = numbers.unique(slug(seat.getNumber(), "seat-" + ++nthSeat));
          seat.setSeatId(ids.unique(prefix + number));
        }
      }
    }
    seats.stream()
        .filter(seat -> ids.taken.containsKey(seat.getAliasId()))
        .forEach(PlanSeat.Builder::clearAliasId);
    PlanDraft.grouped(seats, PlanSeat.Builder::getOldId).entrySet().stream()
        .filter(id -> id.getValue().size() > 1 || id.getKey().length() > PlanDraft.MAX_NAME_LENGTH)
        .forEach(id -> id.getValue().forEach(PlanSeat.Builder::clearOldId));
  }

  /**
   * One part of an id as releases up to cluster version 4 made it: each drawn zone and row counted
   * by itself, and a digit was enough of a name.
   */
  String nextAlias(String name, String fallback) {
    return unique(dashed(name).isEmpty() ? fallback : cut(dashed(name)));
  }

  String unique(String slug) {
    var candidate = slug;
    int nth = taken.getOrDefault(slug, 1);
    while (taken.putIfAbsent(candidate, 1) != null) {
      candidate = slug + "-" + ordinal(++nth);
    }
    taken.put(slug, nth);
    return candidate;
  }

  /** The fallback is for names in other scripts, of which only a digit would be left. */
  private static String slug(String name, String fallback) {
    var dashed = dashed(name);
    return dashed.isEmpty() || (LETTER.matcher(name).find() && !LETTER.matcher(dashed).find())
        ? fallback
        : cut(dashed);
  }

  private static String dashed(String name) {
    var plain = MARKS.matcher(Characters.normalize(name, Normalizer.Form.NFKD)).replaceAll("");
    var lower = plain.toLowerCase(Locale.ROOT).replace("ß", "ss").replace("æ", "ae");
    var latin = lower.replace("ø", "o").replace("ł", "l").replace("đ", "d").replace("œ", "oe");
    return ENDS.matcher(OTHERS.matcher(latin).replaceAll("-")).replaceAll("");
  }

  private static String cut(String dashed) {
    return ENDS.matcher(dashed.substring(0, Math.min(dashed.length(), MAX_LENGTH))).replaceAll("");
  }

  /** 2nd, 3rd, 4th, 11th, 21st. */
  private static String ordinal(int n) {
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
