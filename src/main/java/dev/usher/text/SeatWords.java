package dev.usher.text;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.usher.api.booking.v1.Seat;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** An index of seats by the ways to write them. Each way is indexed when it is first needed. */
public final class SeatWords {
  private static final String ROW = "(?:row|reihe)";
  private static final String SEAT = "(?:seats?|platz|pl[aä]tze|sitz|sitzplatz)";
  private static final Pattern FILLER = Pattern.compile(ROW + "|" + SEAT + "|nr|number|nummer");
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]+|\\p{N}+");
  private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=.)");

  private static final List<Pattern> NAMED_PARTS =
      List.of(
          Pattern.compile(
              "(?<a>.*?)\\b%s (?<row>.+?) %s (?<seat>\\d+|\\S+)(?<b>(?: \\p{L}{2}.*)?)"
                  .formatted(ROW, SEAT)),
          Pattern.compile(
              "(?<a>.*?)\\b%s (?<seat>\\S+) (?:in )?%s (?<row>\\S+)(?<b>.*)".formatted(SEAT, ROW)));

  /** The fullest first. */
  private static final List<Function<Seat, String>> SPELLINGS =
      List.of(
          seat -> seat.getSection() + " " + seat.getRow() + " " + seat.getNumber(),
          seat -> seat.getSection() + " " + labels(seat),
          SeatWords::idOf,
          seat -> seat.getRow() + " " + seat.getNumber(),
          SeatWords::labels);

  private static final List<UnaryOperator<String>> KEYS = List.of(Names::key, Names::looseKey);

  private final List<Seat> seats;
  private final Map<String, Seat> byName = new HashMap<>();
  private final Map<List<String>, List<Seat>> rows;
  private final Map<List<?>, Map<String, List<Seat>>> indexes = new HashMap<>();

  public SeatWords(List<Seat> seats) {
    this.seats = seats;
    this.rows = seats.stream().collect(groupingBy(SeatWords::rowKey));
    for (var seat : seats) {
      byName.put(seat.getName(), seat);
      if (!seat.getAliasId().isEmpty()) {
        byName.putIfAbsent(seat.getAliasId(), seat);
      }
      byName.put(idOf(seat), seat);
    }
  }

  public List<Seat> seats() {
    return seats;
  }

  public Optional<Seat> withId(String idOrName) {
    return Optional.ofNullable(byName.get(idOrName));
  }

  public List<Seat> rowOf(Seat seat) {
    return rows.getOrDefault(rowKey(seat), List.of());
  }

  /** The seats of that row whose number is the whole text. */
  public List<Seat> inRowOf(Seat seat, String text) {
    return index(rowKey(seat), rowOf(seat), each -> Names.key(each.getNumber()))
        .getOrDefault(words(Names.key(text)), List.of());
  }

  /** Several seats if the text fits them equally well. */
  public List<Seat> find(String text) {
    for (var key : KEYS) {
      var wanted = words(inOrder(key.apply(text)));
      for (var spelling : SPELLINGS) {
        var found = index(List.of(key, spelling), seats, spelling.andThen(key)).get(wanted);
        if (found != null && !wanted.isEmpty()) {
          return found;
        }
      }
    }
    return List.of();
  }

  private Map<String, List<Seat>> index(List<?> id, List<Seat> of, Function<Seat, String> key) {
    return indexes.computeIfAbsent(
        id, absent -> of.stream().collect(groupingBy(seat -> words(key.apply(seat)))));
  }

  /** The letters and numbers of a key, without "row" and "seat": {@code stalls a 5}. */
  public static String words(String key) {
    return WORD.matcher(key)
        .results()
        .map(MatchResult::group)
        .filter(word -> !FILLER.matcher(word).matches())
        .map(word -> LEADING_ZEROS.matcher(word).replaceFirst(""))
        .collect(joining(" "));
  }

  /** Section, row and seat, in whichever order the text names them. */
  private static String inOrder(String key) {
    var spaced = WORD.matcher(key).results().map(MatchResult::group).collect(joining(" "));
    for (var form : NAMED_PARTS) {
      var parts = form.matcher(spaced);
      if (parts.matches()) {
        return String.join(
            " ", parts.group("a"), parts.group("b"), parts.group("row"), parts.group("seat"));
      }
    }
    return key;
  }

  private static String labels(Seat seat) {
    return (seat.getRowLabel().isEmpty() ? seat.getRow() : seat.getRowLabel())
        + " "
        + (seat.getSeatLabel().isEmpty() ? seat.getNumber() : seat.getSeatLabel());
  }

  private static List<String> rowKey(Seat seat) {
    return List.of(seat.getSection(), seat.getRow());
  }

  public static String idOf(Seat seat) {
    return seat.getName().substring(seat.getName().lastIndexOf('/') + 1);
  }
}
