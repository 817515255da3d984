package dev.usher.cli;

import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.SeatLookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Names seats by id, and standing places by their area. Reads an event's seats at most once. */
final class SeatTexts {
  private final UsherClient client;
  private final Map<String, SeatLookup> lookups = new HashMap<>();

  SeatTexts(UsherClient client) {
    this.client = client;
  }

  /**
   * @param names full names, all of one event
   * @param separator between the seats, if there is no standing place among them
   */
  String of(List<String> names, String separator) {
    if (names.stream().noneMatch(name -> name.contains("-standing-"))) {
      return BookingCommands.seatIds(names, separator);
    }
    var event = NameKind.parentOf(names.getFirst());
    return lookups.computeIfAbsent(event, name -> new SeatLookup(client, name)).text(names);
  }
}
