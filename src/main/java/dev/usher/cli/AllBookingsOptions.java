package dev.usher.cli;

import dev.usher.api.ledger.v1.EventBooking;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.ListEventBookingsRequest;
import dev.usher.api.ledger.v1.ListEventBookingsResponse;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CsvOptions;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.BookingState;
import dev.usher.cli.term.Table;
import dev.usher.document.sheet.BookingRows;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The part of {@code usher bookings} that lists the bookings of all buyers, for staff. */
final class AllBookingsOptions {
  private static final int PAGE_SIZE = 1000;

  @Option(
      names = "--all",
      description =
          "List all buyers' bookings of the event, with names. Requires the role box-office or"
              + " finance.")
  boolean all;

  @Option(
      names = "--number",
      paramLabel = "NUMBER",
      description =
          "Find any buyer's booking by its number, such as 7KQ2-M9XD. Requires the role box-office"
              + " or finance.")
  Optional<String> number = Optional.empty();

  boolean isGiven() {
    return all || number.isPresent();
  }

  List<EventBooking> list(UsherClient client, Optional<String> event) {
    if (event.isEmpty() && number.isEmpty()) {
      throw CliException.usage("name the event, for example: usher bookings hamlet --all");
    }
    if (number.filter(String::isBlank).isPresent()) {
      throw CliException.usage("--number is empty; give one such as 7KQ2-M9XD");
    }
    var request =
        ListEventBookingsRequest.newBuilder()
            .setParent(NameResolver.event(client, event.orElse("-")))
            .setNumber(number.map(typed -> NameResolver.bookingNumber(client, typed)).orElse(""))
            .setPageSize(PAGE_SIZE);
    return PageFetcher.all(
        page ->
            client.call(
                LedgerServiceGrpc.getListEventBookingsMethod(), request.setPageToken(page).build()),
        ListEventBookingsResponse::getBookingsList,
        ListEventBookingsResponse::getNextPageToken);
  }

  String text(List<EventBooking> bookings) {
    if (bookings.isEmpty()) {
      return number.isPresent() ? "No booking has this number." : "No bookings.";
    }
    var table = Table.of("NUMBER", "BUYER", "EMAIL", "SEATS", "TOTAL", "STATE", "BOOKING");
    for (var each : bookings) {
      var booking = each.getBooking();
      table.row(
          booking.getNumber(),
          each.getBuyerDisplayName().isEmpty() ? "-" : each.getBuyerDisplayName(),
          each.getBuyerEmail().isEmpty() ? "-" : each.getBuyerEmail(),
          BookingCommands.seatIds(booking.getSeatsList(), ","),
          Amounts.text(booking.getTotal()),
          BookingState.of(booking),
          booking.getName());
    }
    return table.render()
        + "Bookings: %d. Tickets: %d."
            .formatted(
                bookings.size(),
                bookings.stream()
                    .mapToInt(each -> BookingRows.ticketCount(each.getBooking()))
                    .sum());
  }

  static void printCsv(
      List<EventBooking> bookings, EventClock clock, CsvOptions csv, PrintStream out) {
    var sheet = csv.begin(out, BookingRows.COLUMNS);
    for (var each : bookings) {
      var booking = each.getBooking();
      var zone = clock.inZone(booking.getCreateTime(), booking.getName()).getZone();
      sheet.row(BookingRows.row(each, zone));
    }
  }
}
