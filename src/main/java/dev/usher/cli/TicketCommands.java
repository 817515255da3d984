package dev.usher.cli;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.GetBookingPdfRequest;
import dev.usher.api.booking.v1.GetBookingPdfRequest.Content;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.ListTicketKeysRequest;
import dev.usher.api.booking.v1.ListTicketKeysResponse;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.booking.v1.RedirectBookingRequest;
import dev.usher.api.booking.v1.RotateTicketKeyRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TicketKey;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.mail.v1.ResendTicketsRequest;
import dev.usher.api.mail.v1.ResendTicketsResponse;
import dev.usher.api.mail.v1.SendInvoiceRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.BookingNameParameter;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.MoveNotes;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.counter.MoveTicketCommand;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.imports.ImportTicketsCommand;
import dev.usher.cli.term.BookingState;
import dev.usher.cli.term.ProtoJson;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Times;
import dev.usher.text.Characters;
import dev.usher.text.TextFiles;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.TicketCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher tickets}, {@code redeem}, {@code ticket keys} and {@code ticket verify}. */
final class TicketCommands {
  private TicketCommands() {}

  static CommandGroup group(CliContext cli) {
    return CommandGroup.of(
        "ticket",
        "Import, move or reissue tickets, verify them without a connection, and replace their key.",
        new ImportTicketsCommand(),
        new MoveTicketCommand(),
        new TransferCommands.Reissue(),
        new SaveKeys(),
        new Verify(cli),
        new RotateKey());
  }

  @Command(
      name = "tickets",
      header = "Show the tickets of a booking with their codes, also those that were added.",
      description = {
        "",
        "A code is the text of the ticket's QR code. Anyone who has it can enter."
      },
      footer = {"", "Example:", "  usher tickets events/hamlet/bookings/b52…"})
  static final class ListTickets extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--prices",
        description = "Show prices, credits, refunds and receipt numbers instead of the codes.")
    boolean prices;

    @Option(
        names = "--pdf",
        paramLabel = "FILE",
        arity = "0..1",
        fallbackValue = ".",
        description =
            "Save tickets and receipts as PDF, to a file or directory (default: the current"
                + " directory).")
    Optional<Path> pdf = Optional.empty();

    @Option(
        names = "--language",
        paramLabel = "en|de",
        description = "Language of the PDF (default: the buyer's).")
    String language = "";

    @Option(
        names = "--receipts",
        description = "With --pdf: only the receipt or invoice, and credit notes.")
    boolean receipts;

    @Option(names = "--reservation", description = "With --pdf: the confirmation of a reservation.")
    boolean reservation;

    @Override
    protected int run(UsherClient client) {
      if ((receipts && reservation) || ((receipts || reservation) && pdf.isEmpty())) {
        throw CliException.usage("give --pdf with one of --receipts and --reservation");
      }
      if (pdf.isPresent()) {
        return savePdf(client, pdf.get());
      }
      var found =
          client.call(
              BookingServiceGrpc.getGetBookingMethod(),
              GetBookingRequest.newBuilder()
                  .setName(booking.name(client))
                  .setIncludeSeats(true)
                  .setIncludeNight(true)
                  .build());
      var night = Stream.concat(Stream.of(found), found.getNightList().stream()).toList();
      if (prices) {
        return print(
            found.toBuilder().clearTickets().build(),
            () -> night.stream().map(BookingText::account).collect(Collectors.joining("\n\n")));
      }
      var clock = new EventClock(client);
      var seats = new SeatLookup(client, found.getName());
      var withTickets = night.stream().filter(each -> each.getTicketsCount() > 0).toList();
      return print(
          withTickets.stream().flatMap(each -> each.getTicketsList().stream()).toList(),
          () ->
              (withTickets.isEmpty() ? List.of(found) : withTickets)
                  .stream()
                      .map(each -> text(each, clock, seats))
                      .collect(Collectors.joining("\n")));
    }

    private int savePdf(UsherClient client, Path target) {
      var ofSale = receipts ? Content.CONTENT_RECEIPTS : Content.CONTENT_UNSPECIFIED;
      var printed =
          client.call(
              BookingServiceGrpc.getGetBookingPdfMethod(),
              GetBookingPdfRequest.newBuilder()
                  .setName(booking.name(client))
                  .setLanguage(language)
                  .setWholeNight(!reservation)
                  .setContent(reservation ? Content.CONTENT_RESERVATION : ofSale)
                  .build());
      var name = ShortNames.id(printed.getFileName());
      var file = (Files.isDirectory(target) ? target.resolve(name) : target).normalize();
      try {
        Files.write(file, printed.getContent().toByteArray());
      } catch (IOException e) {
        throw CliException.usage(
            "cannot write " + file + "; give --pdf a file in a directory that you can write to");
      }
      return print(
          printed.toBuilder().clearContent().setFileName(file.toString()).build(),
          () -> "Saved %s. Valid tickets in it: %s".formatted(file, printed.getTicketCount()));
    }

    private static String text(Booking booking, EventClock clock, SeatLookup seats) {
      return booking.getTicketsCount() == 0
              || booking.getTicketBlock() != Booking.TicketBlock.TICKET_BLOCK_UNSPECIFIED
          ? "No tickets. State of the booking: " + BookingState.of(booking) + "."
          : booking.getTicketsList().stream()
              .map(ticket ->
                  "%s: %s%s%s"
                      .formatted(
                          seats.text(List.of(ticket.getName())),
                          state(ticket, clock),
                          ticket.hasSeat() ? " · " + place(ticket.getSeat()) : "",
                          ticket.getCode().isEmpty() ? "" : "\n" + ticket.getCode()))
              .collect(Collectors.joining("\n"));
    }
  }

  /** For example {@code Stalls, row A, seat 1}, or {@code Hall, Table 7, Chair 1}. */
  private static String place(SeatingPlan.Seat seat) {
    return Characters.printable(
        Stream.of(
                seat.getSection(),
                part(seat.getRowLabel(), "row", seat.getRow()),
                part(seat.getSeatLabel(), "seat", seat.getNumber()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(", ")));
  }

  private static String part(String label, String word, String name) {
    return label.isEmpty() && !name.isEmpty() ? word + " " + name : label;
  }

  @Command(
      name = "resend",
      header = "Mail the tickets of a booking again.",
      description = {
        "",
        "The tickets go to the booking's email address. Requires the role box-office."
      },
      footer = {"", "Example:", "  usher mail resend events/hamlet/bookings/b52…"})
  static final class Resend extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Option(
        names = "--to",
        paramLabel = "EMAIL",
        description =
            "Correct a guest's email address. All that the guest has at the wrong address moves,"
                + " and gets new links and codes.",
        order = 1)
    Optional<String> to = Optional.empty();

    @Option(
        names = "--keep-codes",
        description =
            "With --to: the old address is only out of date, so printed tickets stay valid.",
        order = 2)
    boolean keepsCodes;

    @Override
    protected int run(UsherClient client) {
      var queued =
          to.isPresent()
              ? redirect(client, to.get())
              : client.call(
                  MailServiceGrpc.getResendTicketsMethod(),
                  ResendTicketsRequest.newBuilder()
                      .setName(booking.orOrder(client))
                      .setWholeNight(true)
                      .setRequestId(newRequestId())
                      .build());
      return print(
          queued,
          () -> "The tickets will be mailed to " + Characters.printable(queued.getEmail()) + ".");
    }

    private ResendTicketsResponse redirect(UsherClient client, String email) {
      var request =
          RedirectBookingRequest.newBuilder()
              .setName(booking.orOrder(client))
              .setEmail(email)
              .setKeepCodes(keepsCodes)
              .setRequestId(newRequestId());
      var notes = MoveNotes.ofPurchase(client, request.getName());
      var redirected = client.call(BookingServiceGrpc.getRedirectBookingMethod(), request.build());
      notes.lines(email, !keepsCodes).forEach(cli.terminal().err()::println);
      return ResendTicketsResponse.newBuilder().setEmail(redirected.getEmail()).build();
    }
  }

  @Command(
      name = "invoice",
      header = "Mail the invoice of a purchase again.",
      description = {
        "",
        "The mail says what is left to pay of the whole purchase, and whether that is overdue. Name"
            + " any of its bookings or orders. Requires the role box-office or finance."
      },
      footer = {"", "Example:", "  usher mail invoice events/hamlet/bookings/b52…"})
  static final class SendInvoice extends ApiCommand {
    @Mixin final BookingNameParameter booking = new BookingNameParameter();

    @Override
    protected int run(UsherClient client) {
      var queued =
          client.call(
              MailServiceGrpc.getSendInvoiceMethod(),
              SendInvoiceRequest.newBuilder()
                  .setName(booking.orOrder(client))
                  .setRequestId(newRequestId())
                  .build());
      return print(
          queued,
          () -> "The invoice will be mailed to " + Characters.printable(queued.getEmail()) + ".");
    }
  }

  private static String state(Ticket ticket, EventClock clock) {
    if (!ticket.getTransferred()) {
      return validity(ticket, clock);
    }
    var email = Characters.printable(ticket.getRecipientEmail());
    return "sent to "
        + (email.isEmpty() ? "somebody else" : email)
        + ", "
        + validity(ticket, clock);
  }

  private static String validity(Ticket ticket, EventClock clock) {
    return ticket.hasRedeemTime()
        ? "redeemed at " + clock.text(ticket.getRedeemTime(), ticket.getName())
        : "valid" + clock.start(ticket.getName()).map(start -> " for " + start).orElse("");
  }

  @Command(
      name = "redeem",
      header = "Redeem tickets at the gate.",
      description = {
        "",
        "Give scanned codes, or a booking and its seats. Tickets are redeemed in this order until"
            + " one is rejected: forged, for another event, already redeemed, replaced, not paid,"
            + " or cancelled. A booking with a redeemed ticket cannot be cancelled.",
        "",
        "Requires the role gate or box-office."
      },
      footer = {
        "",
        "Examples:",
        "  usher redeem --event hamlet 1KJ8Z…",
        "  usher redeem events/hamlet/bookings/b52… stalls-a-1 stalls-a-2"
      })
  static final class Redeem extends ApiCommand {
    @Parameters(
        arity = "1..*",
        paramLabel = "TICKET",
        description = "Tickets to redeem: CODE…, their full names, or BOOKING SEAT…")
    List<String> tickets = List.of();

    @Option(
        names = "--event",
        paramLabel = "EVENT",
        description =
            "Reject tickets of other events. Without it, a code admits only on its event's day.")
    Optional<String> event = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var redeemed = new ArrayList<Ticket>();
      try {
        var only = event.map(name -> NameResolver.event(client, name));
        for (var request : requests(client)) {
          only.ifPresent(request::setEvent);
          redeemed.add(
              requestId.call(
                  cli, client, BookingServiceGrpc.getRedeemTicketMethod(), request.build()));
        }
      } finally {
        // Runs even if a later ticket was rejected.
        if (!redeemed.isEmpty()) {
          print(redeemed, () -> text(redeemed));
        }
      }
      return ExitCode.OK;
    }

    /** The shortest code has 130 characters, all of them letters and digits. */
    private List<RedeemTicketRequest.Builder> requests(UsherClient client) {
      var requests = new ArrayList<RedeemTicketRequest.Builder>();
      if (tickets.getFirst().matches("[0-9A-Za-z]{100,}")) {
        for (int i = 0; i < tickets.size(); i++) {
          requests.add(request(Integer.toString(i + 1)).setCode(tickets.get(i)));
        }
        return requests;
      }
      for (var name : NameResolver.tickets(client, tickets)) {
        requests.add(request(part(name)).setName(name));
      }
      return requests;
    }

    /** Tickets of several events can have the same seat, but each needs its own request id. */
    private String part(String ticket) {

      return NameKind.TICKET.matches(tickets.getFirst())
          ? Integer.toString(tickets.indexOf(ticket) + 1)
          : ShortNames.id(ticket);
    }

    private RedeemTicketRequest.Builder request(String part) {
      return RedeemTicketRequest.newBuilder().setRequestId(requestId.id() + "/" + part);
    }

    private static String text(List<Ticket> redeemed) {
      return redeemed.stream()
          .map(ticket ->
              ShortNames.id(ticket.getName())
                  + ": redeemed at "
                  + Times.text(ticket.getRedeemTime()))
          .collect(Collectors.joining("\n"));
    }
  }

  /** The saved public keys, as JSON of {@link ListTicketKeysResponse}. */
  private static Path keyFile(CliContext cli) {
    return cli.sessions().file().resolveSibling("ticket-keys.json");
  }

  @Command(
      name = "keys",
      header = "Save the public keys for `usher ticket verify`.",
      description = {
        "",
        "The keys are not secret. Copy the file to the devices that verify tickets."
      })
  static final class SaveKeys extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var keys =
          client.call(
              BookingServiceGrpc.getListTicketKeysMethod(),
              ListTicketKeysRequest.getDefaultInstance());
      var file = keyFile(cli);
      try {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, ProtoJson.of(keys) + "\n");
      } catch (IOException e) {
        throw new CliException(
            ExitCode.FAILED,
            "cannot save the keys to %s (%s); set USHER_HOME to a writable directory"
                .formatted(file, e));
      }
      return print(keys, () -> "Saved to " + file);
    }
  }

  @Command(
      name = "rotate-key",
      header = "Sign tickets with a new key.",
      description = {
        "",
        "Tickets that buyers have saved or printed stay valid until all existing events are over."
            + " Run `usher ticket keys` again for the devices that verify tickets.",
        "",
        "Requires the role operator."
      })
  static final class RotateKey extends ApiCommand {
    @Option(
        names = "--revoke",
        description =
            "Invalidate all saved and printed tickets and all mailed links at once, if data may"
                + " have leaked. Buyers have to ask for new links, and the old codes of vouchers"
                + " pay only at the box office.")
    boolean revoke;

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    protected int run(UsherClient client) {
      var keys =
          requestId.call(
              cli,
              client,
              BookingServiceGrpc.getRotateTicketKeyMethod(),
              RotateTicketKeyRequest.newBuilder()
                  .setRevokeOldKeys(revoke)
                  .setRequestId(requestId.id())
                  .build());
      return print(keys, () -> text(keys));
    }

    private static String text(ListTicketKeysResponse keys) {
      return keys.getTicketKeysList().stream()
          .filter(TicketKey::hasExpireTime)
          .map(TicketKey::getExpireTime)
          .max(Timestamps.comparator())
          .map(last ->
              "New key. Tickets signed with an older key are valid until " + Times.text(last))
          .orElse("New key. Tickets signed with an older key are no longer valid.");
    }
  }

  @Command(
      name = "verify",
      header = "Verify the code of a ticket without a connection.",
      description = {
        "",
        "Checks whether the cluster issued the ticket, and for which event and seat. Only `usher"
            + " redeem` can detect that it has since been cancelled, replaced by a newer code, or"
            + " redeemed.",
        "",
        "Needs the keys that `usher ticket keys` saves. Exit code 3: the ticket is not genuine."
      })
  static final class Verify implements Callable<Integer> {
    @Mixin final CommonOptions common = new CommonOptions();

    @Parameters(paramLabel = "CODE", description = "Text of the QR code.")
    String code = "";

    @Option(
        names = "--keys",
        paramLabel = "FILE",
        description = "Saved keys (default: those saved by `usher ticket keys`).")
    Optional<Path> keys = Optional.empty();

    private final CliContext cli;

    Verify(CliContext cli) {
      this.cli = cli;
    }

    @Override
    public Integer call() {
      return switch (TicketCode.verify(code, publicKeys(keys.orElseGet(() -> keyFile(cli))))) {
        case TicketCode.Genuine(var ticket) -> {
          var name =
              BookingName.of(ticket.eventId(), ticket.bookingId()) + "/tickets/" + ticket.seatId();
          cli.terminal()
              .out()
              .println(
                  common.json()
                      ? ProtoJson.of(
                          Ticket.newBuilder().setName(name).setIssue(ticket.issue()).build())
                      : "Genuine: %s, seat %s%s%n%s"
                          .formatted(
                              ticket.eventId(),
                              ticket.seatId(),
                              ticket.issue() == 0 ? "" : ", issue " + ticket.issue(),
                              name));
          yield ExitCode.OK;
        }
        case TicketCode.Forged forged ->
            throw new CliException(
                ExitCode.REFUSED,
                "not genuine: the code was not signed with any saved key. If the cluster is new,"
                    + " run usher ticket keys again");
        case TicketCode.Unreadable unreadable ->
            throw new CliException(ExitCode.REFUSED, "not a complete ticket code; scan it again");
      };
    }

    private static List<byte[]> publicKeys(Path file) {
      var keys = ListTicketKeysResponse.newBuilder();
      try {
        JsonFormat.parser().merge(TextFiles.decode(Files.readAllBytes(file)), keys);
      } catch (NoSuchFileException e) {
        throw new CliException(
            ExitCode.FAILED, "no keys in " + file + "; while connected, run: usher ticket keys");
      } catch (InvalidProtocolBufferException e) {
        throw new CliException(
            ExitCode.FAILED, file + " has no ticket keys; write it again with: usher ticket keys");
      } catch (IOException e) {
        throw new CliException(ExitCode.FAILED, "cannot read " + file + " (" + e + ")");
      }
      return keys.getTicketKeysList().stream()
          .map(key -> key.getPublicKey().toByteArray())
          .toList();
    }
  }
}
