package dev.usher.tools.statebench;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What an organizer does to a hall and a run of daily performances, as calls of the API. The
 * changes build on each other, and the last ones delete what the first have made.
 *
 * @param id of the venue and of the run
 */
public record OrganizerChanges(String id, Size size, LocalDate firstDay) {
  /** A hall has sections of 300 seats: the rows A to L, with 25 seats each. */
  public enum Size {
    USUAL(3, 30, 50),
    TENFOLD(30, 300, 500);

    private final int sections;
    private final int dates;

    /** The promo codes that each date gets. */
    private final int codes;

    Size(int sections, int dates, int codes) {
      this.sections = sections;
      this.dates = dates;
      this.codes = codes;
    }
  }

  /**
   * @param method its simple name, such as {@code CreateRun}
   * @param requests one for each call, in protobuf's text format
   */
  public record Change(String what, String method, List<String> requests) {}

  public List<Change> calls() {
    var venue = "venues/" + id;
    var starts = join(size.dates, i -> " local_start_times: '" + firstDay.plusDays(i) + "T19:30'");
    var rename =
        "name: '%s'%s"
            .formatted(
                venue,
                join(25, i -> " changes { seat_id: 'block-1-a-%d' row: 'AA' }".formatted(i + 1)));
    return List.of(
        once(
            "import a plan",
            "CreateVenue",
            "venue_id: '%s' venue { display_name: '%s' } seating_plan: '%s'"
                .formatted(id, id, escaped(planFile()))),
        once(
            "create a run",
            "CreateRun",
            "run_id: '%s' event { display_name: '%s' venue: '%s' %s }%s"
                .formatted(id, id, venue, price(30), starts)),
        onEachDate(
            "change its price",
            "UpdateEvent",
            "event { name: '$EVENT' " + price(35) + " } update_mask { paths: 'prices' }"),
        onEachDate(
            "block a section",
            "BlockSeats",
            "parent: '$EVENT' label: 'press' selector { section: 'Block 2' }"),
        onEachDate(
            "import codes",
            "ImportPromoCodes",
            "parent: '$EVENT' file: '%s' promo_code { discount { percent: '10' } }"
                .formatted(escaped(codesFile()))),
        once("preview a row's new name", "CorrectVenuePlan", rename + " validate_only: true"),
        once("rename the row", "CorrectVenuePlan", rename),
        once(
            "change the venue's city",
            "UpdateVenue",
            "venue { name: '%s' city: 'Delft' } update_mask { paths: 'city' }".formatted(venue)),
        onEachDate("publish the run", "PublishEvent", "name: '$EVENT'"),
        onEachDate("lift the block", "UnblockSeats", "parent: '$EVENT' label: 'press'"),
        onEachDate("delete the run", "DeleteEvent", "name: '$EVENT'"),
        once("delete the venue", "DeleteVenue", "name: '" + venue + "'"));
  }

  /** The hall as a list of seats in CSV. */
  public String planFile() {
    return "Section,Row,Seat,Category\n"
        + join(size.sections, i -> "Block " + (i + 1) + ",A-L,1-25,Standard\n");
  }

  public String codesFile() {
    return join(size.codes, i -> "GUEST" + (1_000 + i) + "\n");
  }

  public LocalDate lastDay() {
    return firstDay.plusDays(size.dates - 1L);
  }

  public String eventId(int date) {
    return id + "-" + DateTimeFormatter.BASIC_ISO_DATE.format(firstDay.plusDays(date)) + "-1930";
  }

  private static Change once(String what, String method, String request) {
    return new Change(what, method, List.of(request));
  }

  private Change onEachDate(String what, String method, String request) {
    return new Change(
        what,
        method,
        IntStream.range(0, size.dates)
            .mapToObj(date -> request.replace("$EVENT", "events/" + eventId(date)))
            .toList());
  }

  private static String price(int euros) {
    return "prices { category: 'Standard' price { currency_code: 'EUR' units: " + euros + " } }";
  }

  private static String escaped(String file) {
    return file.replace("\n", "\\n");
  }

  private static String join(int count, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
  }
}
