package dev.usher.cli;

import com.google.protobuf.Duration;
import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher hold}, {@code book}, {@code bookings} and {@code cancel}. */
final class BookingCommands {
  private BookingCommands() {}

  @Command(
      name = "hold",
      header = "Hold seats for a while and pay later.",
      footer = {
        "",
        "Examples:",
        "  usher hold hamlet --seats stalls-a-1,stalls-a-2 --minutes 5",
        "  usher hold hamlet --best 2 --section Balcony",
        "  usher book hamlet --hold HOLD --test-card ok"
      })
  static final class PlaceHold extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @ArgGroup(exclusive = true, multiplicity = "1")
    SeatSelection selection = new SeatSelection();

    static final class SeatSelection {
      @Option(
          names = "--seats",
          split = ",",
          hideParamSyntax = true,
          paramLabel = "SEAT,…",
          description = "Seats to hold. `usher seats EVENT --list` shows their names.",
          order = 1)
      List<String> seats = List.of();

      @ArgGroup(exclusive = false)
      @Nullable BestSeatsOptions best;
    }

    @Option(
        names = "--minutes",
        paramLabel = "N",
        description = "Duration of the hold (default: 15, maximum: 120).",
        order = 20)
    Optional<Integer> minutes = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    PlaceHold(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      String parent = ShortNames.expand("events", event);
      var request = CreateHoldRequest.newBuilder().setParent(parent).setRequestId(requestId.id());
      if (selection.best != null) {
        request.setBestAvailable(selection.best.toProto());
      } else {
        request.getHoldBuilder().addAllSeats(seatNames(parent, selection.seats));
      }
      minutes.ifPresent(m -> request.setTtl(Duration.newBuilder().setSeconds(60L * m)));
      Hold hold =
          requestId.call(cli, client, BookingServiceGrpc.getCreateHoldMethod(), request.build());
      return print(
          hold,
          () ->
              "Held %s%s for %s until %s%n→ Book them: usher book %s --hold %s --card"
                  .formatted(
                      seatIds(hold.getSeatsList(), ", "),
                      hold.getAdjacent() ? "" : " (not adjacent)",
                      Amounts.text(hold.getTotal()),
                      Times.text(hold.getExpireTime()),
                      ShortNames.id(parent),
                      ShortNames.id(hold.getName())));
    }
  }

  @Command(
      name = "book",
      header = "Book and pay for seats.",
      description = {
        "",
        "The card is charged only after the seats are booked. If someone else gets a seat first,"
            + " you pay nothing.",
      },
      footer = {
        "",
        "Exit code 3: a seat is taken or the card is declined. Exit code 4: the outcome is unknown;"
            + " repeat the command with the printed --request-id.",
        "",
        "Examples:",
        "  usher book hamlet --seats stalls-a-1,stalls-a-2 --test-card ok",
        "  usher book hamlet --best 2 --test-card ok",
        "  usher book hamlet --hold h3f… --card"
      })
  static final class Book extends ApiCommand {
    @Parameters(paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @ArgGroup(exclusive = true, multiplicity = "1")
    SeatsOrHold selection = new SeatsOrHold();

    static final class SeatsOrHold {
      @Option(
          names = "--seats",
          split = ",",
          hideParamSyntax = true,
          paramLabel = "SEAT,…",
          description = "Seats to book.",
          order = 1)
      List<String> seats = List.of();

      @Option(
          names = "--hold",
          paramLabel = "HOLD",
          description = "Book the seats of this hold.",
          order = 2)
      Optional<String> hold = Optional.empty();

      @ArgGroup(exclusive = false)
      @Nullable BestSeatsOptions best;
    }

    @Mixin final PaymentOptions payment = new PaymentOptions();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    Book(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      String parent = ShortNames.expand("events", event);
      var request =
          CreateBookingRequest.newBuilder()
              .setParent(parent)
              .setPaymentMethod(payment.resolve(cli, client, requestId.id()))
              .setRequestId(requestId.id());
      if (selection.best != null) {
        request.setHold(holdBest(client, parent, selection.best).getName());
      } else if (selection.hold.isPresent()) {
        request.setHold(ShortNames.expandUnder(parent, "holds", selection.hold.get()));
      } else {
        request.getBookingBuilder().addAllSeats(seatNames(parent, selection.seats));
      }
      Booking booking =
          requestId.call(cli, client, BookingServiceGrpc.getCreateBookingMethod(), request.build());
      print(booking, () -> text(booking));
      if (booking.getState() == Booking.State.STATE_PAYMENT_UNKNOWN) {
        requestId.printRetryHint(cli, "The payment provider has not answered yet.");
        return ExitCode.UNAVAILABLE;
      }
      return ExitCode.OK;
    }

    /** Uses the booking's request id, so a retry gets the same hold, even if it was booked. */
    private Hold holdBest(UsherClient client, String parent, BestSeatsOptions best) {
      var request =
          CreateHoldRequest.newBuilder()
              .setParent(parent)
              .setBestAvailable(best.toProto())
              .setRequestId(requestId.id())
              .build();
      return requestId.call(cli, client, BookingServiceGrpc.getCreateHoldMethod(), request);
    }

    private static String text(Booking booking) {
      var line =
          "%s: %s for %s, %s"
              .formatted(
                  ShortNames.label(booking.getState()),
                  seatIds(booking.getSeatsList(), ", "),
                  Amounts.text(booking.getTotal()),
                  booking.getName());
      return booking.getTicketsCount() == 0
          ? line
          : line + "\n→ Tickets: usher tickets " + booking.getName();
    }
  }

  @Command(name = "bookings", header = "List your bookings.")
  static final class ListBookings extends ApiCommand {
    @Parameters(arity = "0..1", paramLabel = "EVENT", description = "Only bookings of this event.")
    Optional<String> event = Optional.empty();

    ListBookings(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      var parent = ShortNames.expand("events", event.orElse("-"));
      List<Booking> bookings =
          PageFetcher.all(
              page ->
                  client.call(
                      BookingServiceGrpc.getListBookingsMethod(),
                      ListBookingsRequest.newBuilder()
                          .setParent(parent)
                          .setPageToken(page)
                          .build()),
              ListBookingsResponse::getBookingsList,
              ListBookingsResponse::getNextPageToken);
      return print(bookings, () -> text(bookings));
    }

    private static String text(List<Booking> bookings) {
      if (bookings.isEmpty()) {
        return "No bookings.";
      }
      var table = Table.of("BOOKING", "SEATS", "TOTAL", "CAPTURED", "REFUNDED", "CREATED", "STATE");
      for (Booking booking : bookings) {
        table.row(
            booking.getName(),
            seatIds(booking.getSeatsList(), ","),
            Amounts.text(booking.getTotal()),
            Amounts.text(booking.getCaptured()),
            Amounts.text(booking.getRefunded()),
            Times.text(booking.getCreateTime()),
            state(booking));
      }
      return table.render();
    }

    private static String state(Booking booking) {
      long redeemed = booking.getTicketsList().stream().filter(Ticket::hasRedeemTime).count();
      String state = ShortNames.label(booking.getState());
      return redeemed == 0 ? state : state + ", " + redeemed + " redeemed";
    }
  }

  @Command(
      name = "cancel",
      header = "Cancel a booking and refund it.",
      footer = {"", "Example:", "  usher cancel events/hamlet/bookings/b52…"})
  static final class Cancel extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--reason",
        paramLabel = "TEXT",
        description =
            "Cancel the booking of a customer, who can read the reason. Requires the role"
                + " box-office or finance.")
    String reason = "";

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    Cancel(CliContext cli) {
      super(cli);
    }

    @Override
    protected int run(UsherClient client) {
      var request =
          CancelBookingRequest.newBuilder()
              .setName(booking.validated())
              .setRequestId(requestId.id())
              .setReason(reason)
              .build();
      Booking cancelled =
          requestId.call(cli, client, BookingServiceGrpc.getCancelBookingMethod(), request);
      return print(
          cancelled,
          () ->
              "%s: %s, captured %s, refunded %s"
                  .formatted(
                      ShortNames.label(cancelled.getState()),
                      cancelled.getName(),
                      Amounts.text(cancelled.getCaptured()),
                      Amounts.text(cancelled.getRefunded())));
    }
  }

  private static List<String> seatNames(String event, List<String> seats) {
    return seats.stream()
        .map(seat -> ShortNames.expandUnder(event, "seats", seat.strip()))
        .toList();
  }

  private static String seatIds(List<String> names, String separator) {
    return names.stream().map(ShortNames::id).collect(Collectors.joining(separator));
  }

  /** Options that let the cluster choose the seats. */
  static final class BestSeatsOptions {
    @Option(
        names = "--best",
        required = true,
        paramLabel = "N",
        description = "The best N free seats next to each other.",
        order = 3)
    int count;

    @Option(
        names = "--section",
        paramLabel = "NAME",
        description = "With --best: only in this section.",
        order = 4)
    String section = "";

    @Option(
        names = "--row",
        paramLabel = "NAME",
        description = "With --best: only in this row.",
        order = 5)
    String row = "";

    @Option(
        names = "--category",
        paramLabel = "NAME",
        description = "With --best: only in this price category.",
        order = 6)
    String category = "";

    @Option(
        names = "--split",
        description = "With --best: accept separate seats if no N are next to each other.",
        order = 7)
    boolean split;

    BestAvailable toProto() {
      return BestAvailable.newBuilder()
          .setCount(count)
          .setSection(section)
          .setRow(row)
          .setCategory(category)
          .setAllowSplit(split)
          .build();
    }
  }

  /** A booking's full name; its id alone does not identify the event. */
  static final class BookingNameParameter {
    @Parameters(
        index = "0",
        paramLabel = "BOOKING",
        description = "Full name, events/EVENT/bookings/ID. `usher bookings` shows it.")
    private String name = "";

    String validated() {
      return validated(name);
    }

    static String validated(String name) {
      if (!name.matches("events/[^/]+/bookings/[^/]+")) {
        throw CliException.usage(
            "invalid booking '"
                + name
                + "'; expected events/EVENT/bookings/ID, as shown by usher bookings");
      }
      return name;
    }
  }
}
