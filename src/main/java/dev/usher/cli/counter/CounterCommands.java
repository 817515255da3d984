package dev.usher.cli.counter;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.counter.v1.CounterBooking;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.ListPayoutsDueResponse;
import dev.usher.api.counter.v1.ListReservationsRequest;
import dev.usher.api.counter.v1.ListReservationsResponse;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.QuoteSeatsRequest;
import dev.usher.api.counter.v1.RecordPayoutRequest;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.counter.v1.Tender;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.Table;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher counter}. */
public final class CounterCommands {
  private CounterCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "counter",
        "Sell for cash, by terminal or free; reserve; pay out.",
        new SellAtCounter(),
        new ReservationCommands.ReserveAtCounter(),
        new ReservationCommands.ShowReservation(),
        new ReservationCommands.EditReservation(),
        new ListReserved(),
        new TakePayment(),
        new ListOwed(),
        new PayOut(),
        new CorrectionCommands.FixMethod(),
        new CorrectionCommands.FixKind());
  }

  /** How money changes hands, and at which till. */
  static final class TenderOptions {
    @Mixin final MethodOptions method = new MethodOptions();

    @Mixin final TillOption till = new TillOption();

    Tender tender(UsherClient client) {
      return method
          .tender(() -> till.shift(client).getOpeningFloat().getCurrencyCode())
          .setShift(till.shift(client).getName())
          .build();
    }
  }

  @Command(
      name = "sell",
      header = "Sell tickets without the fee, also blocked seats and after the online sale.",
      footer = {
        "",
        "Examples:",
        "  usher counter sell hamlet --best 2 --kind full,reduced --cash",
        "  usher counter sell hamlet --standing Yard=3 --terminal 4711",
        "  usher counter sell hamlet --seats stalls-a-1 --free press --email ada@example.org"
      })
  static final class SellAtCounter extends ApiCommand {
    @Mixin final CounterSaleOptions sale = new CounterSaleOptions();
    @Mixin final TenderOptions payment = new TenderOptions();

    @Option(
        names = "--free",
        paramLabel = "REASON",
        description =
            "Give the tickets away for this reason. It is kept for good, so name no person.",
        order = 12)
    Optional<String> freeReason = Optional.empty();

    @Option(names = "--dry-run", description = "Only show the seats and their price.", order = 21)
    boolean dryRun;

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var parent = NameResolver.event(client, sale.event);
      var lookup = new SeatLookup(client, parent);
      var choice = sale.seats.choice(lookup);
      if (dryRun) {
        var request = QuoteSeatsRequest.newBuilder().setParent(parent).setChoice(choice).build();
        var quote = client.call(CounterServiceGrpc.getQuoteSeatsMethod(), request);
        var seats = lookup.text(quote.getSeatsList());
        return print(quote, () -> seats + " would cost " + Amounts.text(quote.getTotal()));
      }
      if (payment.method.isGiven() == freeReason.isPresent()) {
        throw CliException.usage("give one of --cash, --terminal SLIP and --free REASON");
      }
      var request =
          SellTicketsRequest.newBuilder()
              .setParent(parent)
              .setChoice(choice)
              .setCustomer(sale.buyer.customer())
              .setRequestId(requestId.id());
      freeReason.ifPresentOrElse(
          request::setFreeReason, () -> request.setTender(payment.tender(client)));
      var booking =
          requestId.call(cli, client, CounterServiceGrpc.getSellTicketsMethod(), request.build());
      return print(booking, () -> sold(booking, lookup));
    }
  }

  private static String sold(Booking booking, SeatLookup lookup) {
    return "Sold %s for %s\nBooking: %s%s\n→ Print them: usher tickets %s --pdf"
        .formatted(
            lookup.text(booking.getSeatsList()),
            Amounts.text(booking.getCaptured()),
            booking.getNumber(),
            booking.getReceiptsCount() == 0
                ? ""
                : "\nReceipt: " + booking.getReceipts(0).getNumber(),
            booking.getName());
  }

  @Command(name = "pay", header = "Take the payment of a reservation, or the rest of an invoice.")
  static final class TakePayment extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();
    @Mixin final TenderOptions payment = new TenderOptions();
    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var request =
          PayBookingRequest.newBuilder()
              .setName(booking.name(client))
              .setTender(payment.tender(client))
              .setRequestId(requestId.id())
              .build();
      var paid = requestId.call(cli, client, CounterServiceGrpc.getPayBookingMethod(), request);
      return print(paid, () -> sold(paid, new SeatLookup(client, paid.getName())));
    }
  }

  @Command(
      name = "payout",
      header = "Record the payout of all that a booking is owed at the counter.",
      description = {
        "",
        "Money becomes owed by `usher return` or a cancelled event. If an order paid for the"
            + " booking, name the order: orders/ID."
      })
  static final class PayOut extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();
    @Mixin final TenderOptions payment = new TenderOptions();

    @Option(
        names = "--amount",
        required = true,
        paramLabel = "AMOUNT",
        description = "Amount paid out. Must equal what `usher counter owed` shows.")
    String amount = "";

    @Option(
        names = "--elsewhere",
        description = "Record that an imported booking was paid back outside Usher.")
    boolean elsewhere;

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var name = booking.orOrder(client);
      if (elsewhere && payment.method.isGiven()) {
        throw CliException.usage("--elsewhere takes nothing from the till; give only one method");
      }
      var currency =
          elsewhere
              ? client
                  .call(
                      BookingServiceGrpc.getGetBookingMethod(),
                      GetBookingRequest.newBuilder().setName(name).build())
                  .getTotal()
                  .getCurrencyCode()
              : payment.till.shift(client).getOpeningFloat().getCurrencyCode();
      var request =
          RecordPayoutRequest.newBuilder()
              .setName(name)
              .setTender(
                  elsewhere
                      ? Tender.newBuilder().setMethod(Tender.Method.METHOD_ELSEWHERE).build()
                      : payment.tender(client))
              .setExpectedTotal(ShiftCommands.amount("--amount", amount, currency))
              .setRequestId(requestId.id())
              .build();
      var paid = requestId.call(cli, client, CounterServiceGrpc.getRecordPayoutMethod(), request);
      return print(
          paid,
          () ->
              "Paid out " + Amounts.text(request.getExpectedTotal()) + " for " + paid.getNumber());
    }
  }

  abstract static class ListWaiting extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "EVENT", description = "Only bookings of this event.")
    Optional<String> event = Optional.empty();

    abstract List<CounterBooking> fetch(UsherClient client, String parent);

    @Override
    protected int run(UsherClient client) {
      var found = fetch(client, NameResolver.event(client, event.orElse("-")));
      var clock = new EventClock(client);
      var table = Table.of("NUMBER", "CUSTOMER", "AMOUNT", "PAY BY", "BOOKING");
      for (var each : found) {
        var booking = each.getBooking();
        var details = booking.getCounter();
        table.row(
            booking.getNumber(),
            (each.getCustomerDisplayName() + " " + each.getCustomerEmail()).strip(),
            Amounts.text(details.hasPayByTime() ? details.getPaymentDue() : details.getPayoutDue()),
            details.hasPayByTime() ? clock.text(details.getPayByTime(), booking.getName()) : "-",
            booking.getName());
      }
      return print(found, () -> found.isEmpty() ? "None." : table.render());
    }
  }

  @Command(name = "reservations", header = "List the reservations that are not paid yet.")
  static final class ListReserved extends ListWaiting {
    @Override
    List<CounterBooking> fetch(UsherClient client, String parent) {
      var request = ListReservationsRequest.newBuilder().setParent(parent);
      var method = CounterServiceGrpc.getListReservationsMethod();
      return PageFetcher.all(
          page -> client.call(method, request.setPageToken(page).build()),
          ListReservationsResponse::getBookingsList,
          ListReservationsResponse::getNextPageToken);
    }
  }

  @Command(name = "owed", header = "List the bookings that are owed money at the counter.")
  static final class ListOwed extends ListWaiting {
    @Override
    List<CounterBooking> fetch(UsherClient client, String parent) {
      var request = ListPayoutsDueRequest.newBuilder().setParent(parent);
      var method = CounterServiceGrpc.getListPayoutsDueMethod();
      return PageFetcher.all(
          page -> client.call(method, request.setPageToken(page).build()),
          ListPayoutsDueResponse::getBookingsList,
          ListPayoutsDueResponse::getNextPageToken);
    }
  }
}
