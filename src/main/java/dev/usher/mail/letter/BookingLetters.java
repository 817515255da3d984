package dev.usher.mail.letter;

import static dev.usher.document.BookingPapers.join;

import com.google.protobuf.ByteString;
import dev.usher.api.booking.v1.Booking.Status;
import dev.usher.auth.link.BookingLink;
import dev.usher.document.BalanceWording;
import dev.usher.document.BookingPapers;
import dev.usher.document.CalendarFile;
import dev.usher.document.InvoicePapers;
import dev.usher.document.Wording;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.document.pdf.PdfPrinter.Paper;
import dev.usher.document.receipt.ReceiptDocument;
import dev.usher.mail.letter.Letter.Fact;
import dev.usher.seats.booking.Additions;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.RefundTrail.Share;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailNotice;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Balance;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the mails about one booking, or about all bookings of its night. */
public final class BookingLetters {
  public static final String PDF = "application/pdf";

  private final BookingPapers papers;
  private final Wording words;
  private final String link;

  /** The link without its token, for files that people share. */
  private final String page;

  private final PdfPrinter printer;
  private final Supplier<ByteString> picture;
  private final RefundParagraphs refunds;
  private final BalanceWording balance;
  private final Optional<InvoicePapers> invoice;
  private final Optional<OldTickets> old;
  private final List<NightBooking> others;

  /** The papers of the booking and of {@link #others}, oldest first. */
  private final List<BookingPapers> night;

  /**
   * What a mail knows about the money of its booking.
   *
   * @param invoice it takes the place of the booking's receipts
   * @param old the tickets that the counter has exchanged for the booking's
   * @param others the further bookings of a mail about a whole night
   */
  public record Accounts(
      RefundParagraphs refunds,
      BalanceWording balance,
      Optional<InvoicePapers> invoice,
      Optional<OldTickets> old,
      List<NightBooking> others) {}

  /**
   * A booking in the mail about its night.
   *
   * @param step what the call has done to it; empty if it stays as it is
   */
  public record NightBooking(
      BookingPapers papers, String link, RefundTrail refunds, Optional<LedgerRecord> step) {}

  /** A record that the mail tells. */
  private record Change(BookingPapers papers, RefundTrail refunds, LedgerRecord record) {
    List<Share> shares() {
      return refunds.withUnpaid(record);
    }

    List<ReceiptDocument> receipts() {
      return papers.receipts().stream()
          .filter(receipt -> receipt.record().getNumber() == record.getNumber())
          .toList();
    }

    List<String> returnedSeats() {
      return record.getLinesList().stream()
          .filter(line -> line.getCount() < 0)
          .map(line -> papers.seatName(line.getSeatId()))
          .toList();
    }
  }

  /** Where a subscriber can take another night for a cancelled one. */
  public enum MakeUp {
    NONE,
    AT_COUNTER,
    ALSO_ONLINE
  }

  /**
   * @param picture the event's; may be empty
   */
  public BookingLetters(
      BookingPapers papers,
      BookingLink link,
      PdfPrinter printer,
      Supplier<ByteString> picture,
      Accounts accounts) {
    this.refunds = accounts.refunds();
    this.balance = accounts.balance();
    this.invoice = accounts.invoice();
    this.old = accounts.old();
    this.others = accounts.others();
    this.night =
        Stream.concat(Stream.of(papers), others.stream().map(NightBooking::papers))
            .sorted(Comparator.comparingLong(each -> each.booking().getCreateTimeMillis()))
            .toList();
    this.papers = papers;
    this.words = papers.words();
    this.link = link.pathAndFragment();
    this.page = link.path();
    this.picture = picture;
    this.printer = printer;
  }

  /**
   * Empty if there is nothing left to say.
   *
   * @param notice that of the job, while it exists
   * @param otherParty the address at the other end of a transfer; may be empty
   */
  public Optional<Letter> write(
      MailJob job, Optional<MailNotice> notice, String otherParty, MakeUp makeUp) {
    return switch (job.getKind()) {
      case KIND_TICKETS -> Optional.of(sold());
      case KIND_REFUND ->
          creditOf(record -> record.getRevision() == job.getRevision()).map(this::refund);
      case KIND_CORRECTION -> corrected(job.getRevision());
      case KIND_MOVED -> moved(job.getPreviousStartTimeMillis());
      case KIND_CANCELLED ->
          papers.stored().isReceived() ? cancelledForFriend() : cancelled(makeUp);
      case KIND_MESSAGE -> notice.map(this::message);
      case KIND_RESERVATION ->
          status() == Status.STATUS_RESERVED ? Optional.of(reservation()) : Optional.empty();
      case KIND_RENAMED -> renamed(job.getRevision());
      case KIND_SEAT_MOVE -> newCodes("seat-move", "");
      case KIND_TRANSFER ->
          newCodes("transfer", otherParty.isEmpty() ? "" : words.say("transfer.from", otherParty));
      case KIND_SENT -> Optional.of(sent(job.getIssue(), otherParty));
      case KIND_WITHDRAWN -> Optional.of(withdrawn());
      case KIND_REISSUE -> newCodes("reissue", "");
      case KIND_RELEASED -> Optional.of(released());
      case KIND_REMINDER,
          KIND_PAYMENT,
          KIND_INVOICE,
          KIND_SUBSCRIPTION,
          KIND_CREDIT,
          KIND_OWED,
          KIND_OFFER,
          KIND_WISH,
          KIND_UNSPECIFIED,
          UNRECOGNIZED ->
          Optional.empty();
    };
  }

  public Letter sold() {
    return ticketCount() == 0 ? ticketsGone() : tickets();
  }

  /** Returns the papers of all bookings that the mail is about. */
  public List<BookingPapers> night() {
    return night;
  }

  private int ticketCount() {
    return night.stream().mapToInt(each -> each.tickets().size()).sum();
  }

  private long takenMinor() {
    return night.stream().mapToLong(each -> BookingPayments.taken(each.booking())).sum();
  }

  /** Returns a record of the booking, and those of the same call at the other bookings. */
  private List<Change> changes(LedgerRecord own) {
    var further =
        others.stream()
            .flatMap(each ->
                each.step().map(step -> new Change(each.papers(), each.refunds(), step)).stream());
    return Stream.concat(Stream.of(new Change(papers, refunds.trail(), own)), further).toList();
  }

  /**
   * Adds the booking's link. A link opens one booking, so each other one with tickets has its own.
   */
  private Letter withLinks(Letter letter, String labelKey) {
    letter.button(words.say(labelKey), link);
    others.stream()
        .filter(each ->
            BookingStatus.hasSeats(each.papers().booking()) || papers.event().hasCancellation())
        .forEach(
            each -> letter.button(words.say("find.button", each.papers().number()), each.link()));
    return letter;
  }

  private Optional<LedgerRecord> creditOf(Predicate<LedgerRecord> wanted) {
    return papers.stored().records().stream()
        .filter(record ->
            record.getType() == LedgerRecord.Type.TYPE_RETURN
                || record.getType() == LedgerRecord.Type.TYPE_CREDIT)
        .filter(wanted)
        .findFirst();
  }

  private Letter begin(String kind) {
    return letter(kind + ".subject").heading(words.say(kind + ".heading", eventName()));
  }

  private Letter letter(String subjectKey) {
    return new Letter(
        papers.house(),
        words,
        words.say(subjectKey, Wording.isolated(eventName()), words.date(papers.start())));
  }

  private String eventName() {
    return papers.event().getDisplayName();
  }

  private Letter tickets() {
    var letter =
        begin("tickets")
            .paragraph(words.count("tickets.text", ticketCount()))
            .paragraph(papers.newCodesNotice());
    if (papers.booking().getCounter().hasOrigin()) {
      letter.paragraph(words.say("exchanged.replaces"));
    } else if (others.isEmpty() && Additions.addedTo(papers.booking()).isPresent()) {
      letter.paragraph(words.say("added.text"));
    }
    old.ifPresent(tickets -> tickets.addRefund(letter));
    long taken = takenMinor();
    long paid = (isInOrderMail() ? balance.hasPaid(taken) : balance.isJustPaid(taken)) ? taken : 0;
    long byOldTickets = paid == 0 ? 0 : paidWithOldTickets();
    withLinks(withBalance(letter), "tickets.button")
        .facts(
            List.of(
                when(),
                where(),
                validTickets(words.count("tickets", ticketCount())),
                sum("paid.exchange", byOldTickets),
                sum(byOldTickets == 0 ? "paid" : "paid.besides", paid - byOldTickets),
                number()))
        .note(papers.returnRule());
    if (invoice.isPresent() || night.stream().anyMatch(BookingPapers::isInvoiced)) {
      withReceipts(withTickets(letter.note(words.say("invoice.attached"))));
    } else {
      withTickets(letter, printer.printNight(night, true, List.of(), Paper.A4));
    }
    old.ifPresent(tickets -> tickets.addTo(letter, printer));
    return letter;
  }

  private long paidWithOldTickets() {
    return night.stream()
        .flatMap(each -> BookingPayments.of(each.booking()).stream())
        .filter(payment -> payment.getMethod() == MoneyMovement.Method.METHOD_EXCHANGE)
        .mapToLong(MoneyMovement::getAmountMinor)
        .sum();
  }

  /** A letter leaves out a sum of 0. */
  private Fact sum(String labelKey, long minor) {
    return new Fact(words.say(labelKey), minor == 0 ? "" : papers.money(minor));
  }

  /** The mail of an order with one part begins as that part's, and has the balance further down. */
  private boolean isInOrderMail() {
    return refunds.trail().booking().hasOrder();
  }

  private Letter withBalance(Letter letter) {
    return isInOrderMail()
        ? letter
        : letter
            .paragraph(balance.covered())
            .paragraph(balance.outcome())
            .paragraph(balance.isJustPaid(takenMinor()) ? "" : balance.summary());
  }

  private Letter reservation() {
    var lines = Reservations.lines(papers.booking());
    return begin("reservation")
        .paragraph(papers.reservationTerms())
        .paragraph(
            Balance.ofReserved(papers.booking()).toPay() == 0
                ? ""
                : BalanceWording.ofTransfer(words, papers.number(), balance.bankAccount()))
        .button(words.say("reservation.button"), link)
        .facts(
            List.of(
                when(),
                where(),
                new Fact(
                    words.count("reservation.seats", lines.size()),
                    lines.stream().map(this::describe).collect(Collectors.joining("\n"))),
                number()))
        .note(words.say("reservation.note"))
        .note(words.say("link.private"));
  }

  private Letter released() {
    var seats = papers.booking().getSeatIdsList();
    return begin("released")
        .paragraph(words.say("released.text"))
        .quote(papers.booking().getStaffActionsList().getLast().getReason())
        .facts(
            List.of(
                when(),
                new Fact(
                    words.count("reservation.seats", seats.size()),
                    seats.stream().map(papers::seatName).collect(Collectors.joining("\n"))),
                number()));
  }

  /** Has no text from the sender, so that a transfer is no way to send spam. */
  private Optional<Letter> newCodes(String kind, String introduction) {
    int count = ticketCount();
    if (count == 0) {
      return Optional.empty();
    }
    var letter = begin(kind).paragraph(introduction).paragraph(words.count(kind + ".text", count));
    withLinks(letter, "tickets.button")
        .facts(List.of(when(), where(), validTickets(words.count("tickets", count)), number()))
        .note(papers.returnRule());
    return Optional.of(withTickets(letter));
  }

  private Letter sent(int issue, String friend) {
    var seatIds = papers.booking().getIssues(issue - 1).getSeatIdsList();
    var seats = seatIds.stream().map(papers::seatName).collect(Collectors.joining("\n"));
    return withWhatIsLeft(
        begin("sent")
            .paragraph(words.count("sent.text", seatIds.size()))
            .facts(
                List.of(
                    when(),
                    new Fact(words.say("sent.seats"), seats),
                    new Fact(words.say("sent.to"), friend),
                    validTickets(words.say("refund.valid")),
                    number()))
            .paragraph(words.say("sent.note")));
  }

  private Optional<Letter> renamed(long revision) {
    var stored = papers.stored();
    var names =
        night.stream()
            .flatMap(each -> TicketHolders.seatsOf(each.booking(), stored.readerId()).stream())
            .filter(id -> stored.seats().wasRenamed(stored.event(), revision, id))
            .map(id ->
                new Fact(
                    papers.seatName(id),
                    words.say("renamed.before", papers.seatNameAt(revision - 1, id))))
            .toList();
    if (names.isEmpty()
        || !BookingStatus.hasSeats(papers.booking())
        || stored.event().hasCancellation()) {
      return Optional.empty();
    }
    boolean hasTickets = ticketCount() > 0;
    var letter =
        begin("renamed")
            .paragraph(words.count("renamed.text", names.size()))
            .facts(names)
            .paragraph(hasTickets ? words.say("renamed.tickets") : "");
    withLinks(letter, hasTickets ? "tickets.button" : "booking.button")
        .facts(List.of(when(), where(), number()));
    return Optional.of(hasTickets ? withAllEntries(withTickets(letter)) : letter);
  }

  /** A notice changes the calendar's entries of the night's other bookings too. */
  private Letter withAllEntries(Letter letter) {
    others.forEach(each -> OldTickets.addCalendar(letter, each.papers()));
    return letter;
  }

  private Letter withdrawn() {
    return withWhatIsLeft(
        begin("withdrawn")
            .paragraph(words.say(papers.tickets().isEmpty() ? "withdrawn.all" : "withdrawn.some"))
            .facts(List.of(when(), validTickets(words.say("refund.valid")), number())));
  }

  private Letter withWhatIsLeft(Letter letter) {
    return papers.tickets().isEmpty()
        ? withCalendar(letter)
        : withTickets(
            letter.paragraph(words.say("tickets.left")).button(words.say("tickets.button"), link));
  }

  /** Empty unless the cancellation took a ticket that the reader held. */
  private Optional<Letter> cancelledForFriend() {
    var readerId = papers.stored().readerId();
    return creditOf(each -> each.getActor() == LedgerRecord.Actor.ACTOR_EVENT_CANCELLATION).stream()
        .flatMap(credit -> credit.getLinesList().stream())
        .filter(line -> line.getCount() < 0)
        .filter(line -> TicketHolders.holderOf(papers.booking(), line.getSeatId()).equals(readerId))
        .findFirst()
        .map(line ->
            withCalendar(begin("cancelled"))
                .paragraph(words.say("cancelled.text", words.dayAndTime(papers.start())))
                .quote(papers.event().getCancellation().getReason())
                .paragraph(words.say("cancelled.received"))
                .facts(List.of(number())));
  }

  /** The booking ended before its mail was sent. The buyer still gets the receipt. */
  private Letter ticketsGone() {
    var booking = papers.booking();
    var letter =
        letter("tickets.gone.subject")
            .heading(eventName())
            .paragraph(
                status() == Status.STATUS_EXCHANGED
                    ? exchanged(booking.getExchangesList())
                    : words.say(hasSentAll() ? "tickets.sent" : "tickets.gone"));
    old.ifPresent(tickets -> tickets.addRefund(letter));
    withBalance(letter).facts(List.of(when(), number())).button(words.say("booking.button"), link);
    old.ifPresent(tickets -> tickets.addTo(letter, printer));
    return withReceipts(letter);
  }

  private Letter withReceipts(Letter letter) {
    if (invoice.isPresent()) {
      return InvoiceLetter.attach(letter, invoice.get(), printer);
    }
    return night.stream().allMatch(each -> each.receipts().isEmpty())
        ? letter
        : letter.attach(
            PdfPrinter.fileName(papers, false),
            PDF,
            printer.printNight(night, false, List.of(), Paper.A4));
  }

  private Status status() {
    return new BookingStatus(papers.booking(), papers.event())
        .readBy(papers.stored().readerId())
        .status();
  }

  private boolean hasSentAll() {
    return !papers.stored().isReceived() && status() == Status.STATUS_SENT_ON;
  }

  private String exchanged(List<ExchangeRecord> exchanges) {
    return words.say(
        Orders.isOrder(exchanges.getLast().getNewBooking().getEventId())
            ? "tickets.exchanged.online"
            : "tickets.exchanged",
        Exchanges.newNumbers(exchanges));
  }

  private Optional<Letter> corrected(long revision) {
    return papers.receipts().stream()
        .map(ReceiptDocument::record)
        .filter(record -> record.getRevision() == revision)
        .findFirst()
        .map(own -> {
          long moreMinor =
              changes(own).stream()
                  .mapToLong(each -> TicketLines.gross(each.record().getLinesList()))
                  .sum();
          var key = moreMinor < 0 ? "correction.less" : "correction.more";
          var letter =
              begin("correction")
                  .paragraph(words.say(key, papers.money(Math.abs(moreMinor))))
                  .paragraph(words.say("correction.note"));
          withReceipts(withBalance(letter))
              .facts(List.of(when(), validTickets(words.say("refund.valid")), number()));
          return withLinks(letter, "booking.button");
        });
  }

  private Letter refund(LedgerRecord credit) {
    var changes = changes(credit);
    var shares = changes.stream().flatMap(each -> each.shares().stream()).toList();
    long unpaid = RefundParagraphs.unpaidMinor(shares);
    long refund = shares.stream().mapToLong(Share::minor).sum() - unpaid;
    var returned =
        changes.stream()
            .flatMap(each -> each.returnedSeats().stream())
            .collect(Collectors.joining("\n"));
    boolean isExchange = !credit.getExchangeBooking().isEmpty();
    var withoutRefund = isExchange ? "exchanged" : "returned";
    var withSeatsKept =
        refund == 0 && (unpaid > 0 || Invoices.has(papers.booking())) ? "lowered" : "refund";
    var letter = begin(refund == 0 && !returned.isEmpty() ? withoutRefund : withSeatsKept);
    if (!returned.isEmpty()) {
      withCalendar(letter);
      papers.booking().getExchangesList().stream()
          .filter(
              each -> BookingRefs.name(each.getNewBooking()).equals(credit.getExchangeBooking()))
          .forEach(each -> letter.paragraph(exchanged(List.of(each))));
    }
    withCredit(letter.quote(credit.getReason()), changes)
        .facts(
            List.of(
                when(),
                new Fact(words.say(isExchange ? "exchanged.seats" : "returned.seats"), returned),
                validTickets(words.say("refund.valid")),
                number()));
    withLinks(letter, "booking.button");
    for (var voucher : refunds.credit()) {
      OrderLetter.addVoucher(letter, voucher, printer)
          .paragraph(words.say("voucher.use", papers.house().shopUrl()))
          .note(words.say("order.private"));
    }
    return letter;
  }

  private Optional<Letter> moved(long previousStartMs) {
    if (previousStartMs == papers.event().getStartTimeMillis()
        || papers.event().hasCancellation()) {
      return Optional.empty();
    }
    var before = words.dayAndTime(papers.at(previousStartMs));
    var letter =
        begin("moved").paragraph(words.say("moved.text", words.dayAndTime(papers.start()), before));
    int count = ticketCount();
    if (count > 0) {
      letter.paragraph(words.say("moved.tickets") + " " + papers.returnRule());
    } else if (status() == Status.STATUS_RESERVED) {
      var payBy = papers.at(papers.booking().getCounter().getPayByMillis());
      letter.paragraph(words.say("moved.reserved", words.dayAndTime(payBy)));
    } else if (hasSentAll()) {
      letter.paragraph(words.say("moved.sent"));
    } else {
      return Optional.empty();
    }
    withLinks(letter, count > 0 ? "tickets.button" : "booking.button")
        .facts(List.of(when(), where(), validTickets(words.count("tickets", count)), number()));
    return Optional.of(count > 0 ? withAllEntries(withTickets(letter)) : letter);
  }

  /** Empty if an exchange that was under way has taken all tickets. */
  private Optional<Letter> cancelled(MakeUp makeUp) {
    var letter =
        begin("cancelled")
            .paragraph(words.say("cancelled.text", words.dayAndTime(papers.start())))
            .quote(papers.event().getCancellation().getReason());
    var credit = creditOf(each -> each.getActor() == LedgerRecord.Actor.ACTOR_EVENT_CANCELLATION);
    if (credit.isPresent()) {
      withCalendar(withCredit(letter, changes(credit.get())));
    } else if (papers.booking().getExchangesCount() > 0) {
      return Optional.empty();
    } else if (papers.booking().getTotalMinor() > 0) {
      letter.paragraph(
          words.say(
              BookingPayments.idAtProvider(papers.booking()).isEmpty()
                  ? "cancelled.reserved"
                  : "cancelled.unpaid"));
    }
    letter.paragraph(
        switch (makeUp) {
          case NONE -> "";
          case AT_COUNTER -> words.say("cancelled.make-up");
          case ALSO_ONLINE -> words.say("cancelled.make-up.online");
        });
    return Optional.of(withLinks(letter.facts(List.of(number())), "booking.button"));
  }

  private Letter message(MailNotice notice) {
    var letter =
        new Letter(papers.house(), words, notice.getSubject())
            .heading(notice.getSubject())
            .paragraph(notice.getText());
    return withLinks(letter, "booking.button")
        .note(words.say("message.about", eventName(), words.dayAndTime(papers.start())));
  }

  private Letter withTickets(Letter letter) {
    return withTickets(letter, printer.printTickets(night));
  }

  private Letter withTickets(Letter letter, ByteString pdf) {
    return withCalendar(
        letter
            .picture(picture.get())
            .note(words.say("link.private"))
            .attach(PdfPrinter.fileName(papers, true), PDF, pdf));
  }

  private Letter withCalendar(Letter letter) {
    var file = CalendarFile.of(papers, page);
    letter.attach(file.name(), file.mediaType(), ByteString.copyFromUtf8(file.content()));
    // Each booking has its own entry in the calendar, and that names its seats.
    others.stream()
        .filter(each -> each.step().isPresent())
        .forEach(each -> OldTickets.addCalendar(letter, each.papers()));
    return letter;
  }

  private Letter withCredit(Letter letter, List<Change> changes) {
    var noted = changes.stream().filter(each -> !each.receipts().isEmpty()).toList();
    refunds
        .addTo(letter, words, changes.stream().flatMap(each -> each.shares().stream()).toList())
        .paragraph(balance.covered())
        .paragraph(balance.outcome())
        .paragraph(balance.summary())
        .paragraph(noted.isEmpty() ? "" : words.count("refund.note", noted.size()));
    for (var each : noted) {
      letter.attach(
          words.say("file.credit-note", each.receipts().getFirst().number()) + ".pdf",
          PDF,
          printer.printReceipts(each.papers(), each.receipts()));
    }
    return letter;
  }

  private Fact when() {
    return new Fact(
        words.say("event.when"),
        join("\n", words.dayAndTime(papers.start()), papers.doorsAndLength()));
  }

  private Fact where() {
    return new Fact(
        words.say("event.where"),
        join("\n", papers.event().getVenue().getDisplayName(), papers.venueAddress()));
  }

  private Fact number() {
    return new Fact(
        words.say("booking"),
        night.stream().map(BookingPapers::number).collect(Collectors.joining("\n")));
  }

  private Fact validTickets(String label) {
    return new Fact(
        label,
        night.stream()
            .flatMap(each -> each.tickets().stream())
            .map(this::describe)
            .collect(Collectors.joining("\n")));
  }

  private String describe(TicketLine ticket) {
    return join(
        " · ",
        papers.seatName(ticket.getSeatId()),
        papers.access(ticket.getSeatId()),
        words.translated(ticket.getKindDisplayName()),
        ticket.getNeedsProof() ? words.say("ticket.proof") : "");
  }
}
