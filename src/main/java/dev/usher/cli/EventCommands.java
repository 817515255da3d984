package dev.usher.cli;

import dev.usher.api.booking.v1.Seat;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.SeatMapRenderer;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher seats}. */
final class EventCommands {
  private EventCommands() {}

  @Command(
      name = "seats",
      header = "Show the seats of an event.",
      description = {
        "",
        "Draws a map: ○ free, ◐ held, ● booked, and for staff × blocked. With --list, shows names"
            + " and prices instead. Reads are linearizable, unless --stale is set.",
      },
      footer = {"", "Examples:", "  usher seats hamlet", "  usher seats hamlet --list --free"})
  static final class ShowSeats extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @Option(names = "--list", description = "Show a table instead of the map.", order = 1)
    boolean list;

    @Option(names = "--free", description = "Show only free seats.", order = 2)
    boolean freeOnly;

    @Option(
        names = "--stale",
        description = "Read one node's copy, which may be slightly outdated.",
        order = 3)
    boolean stale;

    @Override
    protected int run(UsherClient client) {
      List<Seat> all = PageFetcher.seats(client, NameResolver.event(client, event), stale);
      List<Seat> seats =
          freeOnly ? all.stream().filter(s -> s.getState() == Seat.State.STATE_FREE).toList() : all;
      return print(
          seats, () -> list ? table(seats) : new SeatMapRenderer(cli.terminal()).render(seats));
    }

    private static String table(List<Seat> seats) {
      var table = Table.of("SEAT", "SECTION", "ROW", "NUMBER", "CATEGORY", "PRICE", "STATE");
      var places = new LinkedHashMap<List<String>, List<Seat>>();
      for (Seat seat : seats) {
        if (seat.getStandingArea().isEmpty()) {
          row(table, ShortNames.id(seat.getName()), seat, seat.getRow(), seat.getNumber());
        } else {
          places
              .computeIfAbsent(List.of(seat.getStandingArea(), state(seat)), k -> new ArrayList<>())
              .add(seat);
        }
      }
      for (var alike : places.values()) {
        var count = alike.size() + (alike.size() == 1 ? " place" : " places");
        row(table, alike.getFirst().getStandingArea(), alike.getFirst(), "standing", count);
      }
      return table.render();
    }

    private static void row(Table table, String name, Seat seat, String row, String number) {
      var price = Amounts.text(seat.getPrice());
      table.row(name, seat.getSection(), row, number, seat.getCategory(), price, state(seat));
    }

    private static String state(Seat seat) {
      return seat.getBlock().isEmpty()
          ? ShortNames.label(seat.getState())
          : "blocked: " + seat.getBlock();
    }
  }
}
