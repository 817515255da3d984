package dev.usher.mail.outbox;

import com.google.protobuf.ByteString;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.LinkSigners;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.auth.link.WaitlistTokens;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.document.BillPapers;
import dev.usher.document.BookingPapers;
import dev.usher.document.PapersReader;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.document.receipt.ReceiptParties;
import dev.usher.environment.Environment;
import dev.usher.mail.letter.BillLetter;
import dev.usher.mail.letter.BookingLetters;
import dev.usher.mail.letter.BookingLetters.MakeUp;
import dev.usher.mail.letter.Letter;
import dev.usher.mail.letter.OfferLetter;
import dev.usher.mail.letter.WishLetters;
import dev.usher.mail.transport.Mail;
import dev.usher.replica.Replica;
import dev.usher.seats.CustomerBill;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldLock;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.WishRecord;
import dev.usher.seats.subscription.OtherNights;
import dev.usher.text.EmailAddresses;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the recipient of a job, and writes its mail from the booking as it is now. Its calls block,
 * and throw if a group cannot be read.
 */
public record JobMailer(
    AccountDirectoryClient directory,
    LinkSigners links,
    PapersReader papers,
    PdfPrinter printer,
    MailPictures pictures,
    Environment environment) {

  static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** RFC 2606 reserves this domain. The buyers of benchmarks and load tests have it. */
  private static final String NO_MAIL = ".invalid";

  /**
   * The user whose links a mail has, with the address and language of the job's purchase.
   *
   * @param orderId the order that has paid the job's booking; empty for none
   */
  record Addressee(User user, String orderId, String address, String language) {
    static Optional<Addressee> find(AccountDirectoryView view, Reader reader, MailJob job) {
      var booking = BookingRefs.of(job.getEventId(), job.getBookingId());
      return PurchaseAddress.contactOf(view, reader.userId(), booking, reader.orderId())
          .map(to ->
              new Addressee(
                  view.user(reader.userId()).orElseThrow(),
                  reader.orderId(),
                  EmailAddresses.find(to.email()).orElse(to.email()),
                  to.language()));
    }

    String userId() {
      return user.userId();
    }
  }

  /** What the seat group knows of a job's recipient. */
  private record Reader(String userId, String orderId) {}

  /** Linearizable. Empty if the user is erased or gets no mail any more. */
  Optional<Addressee> readAgain(Addressee to, MailJob job) {
    return await(
            directory.read(
                view -> Addressee.find(view, new Reader(to.userId(), to.orderId()), job), TIMEOUT))
        .filter(now -> isMailable(now.address()));
  }

  /** Whether a booking's buyer has another address than this recipient. Linearizable. */
  boolean goesElsewhere(BookingRecord booking, Addressee to) {
    return await(
            directory.read(
                view -> PurchaseAddress.contactOf(view, booking.getUserId(), booking), TIMEOUT))
        .map(buyer -> EmailAddresses.find(buyer.email()).orElse(buyer.email()))
        .filter(address -> !address.equals(to.address()))
        .isPresent();
  }

  /** Whether an address gets mail. */
  public static boolean isMailable(String email) {
    return !email.isEmpty() && !email.endsWith(NO_MAIL);
  }

  /** One for each job. Linearizable, so that an erasure or a corrected address counts at once. */
  List<Optional<Addressee>> recipients(Replica<SeatGroupView> group, List<MailJob> jobs) {
    if (jobs.isEmpty()) {
      return List.of();
    }
    var readers =
        await(group.readStale(view -> jobs.stream().map(job -> readerOf(view, job)).toList()));
    return await(
        directory.read(
            view ->
                IntStream.range(0, jobs.size())
                    .mapToObj(i ->
                        readers
                            .get(i)
                            .flatMap(reader -> Addressee.find(view, reader, jobs.get(i)))
                            .filter(to -> isMailable(to.address())))
                    .toList(),
            TIMEOUT));
  }

  private static Optional<Reader> readerOf(SeatGroupView view, MailJob job) {
    var orderId = view.booking(job.getEventId(), job.getBookingId()).map(BookingRecord::getOrderId);
    return userOf(view, job).map(userId -> new Reader(userId, orderId.orElse("")));
  }

  private static Optional<String> userOf(SeatGroupView view, MailJob job) {
    if (job.getForWish()) {
      return view.waitlist().find(job.getEventId(), job.getBookingId()).map(WishRecord::getUserId);
    }
    if (Orders.isOrder(job.getEventId())) {
      return view.orders().find(job.getBookingId()).map(order -> order.record().getUserId());
    }
    if (job.getForOrder()) {
      return view.orders().waitingAt(job.getEventId()).stream()
          .filter(lock -> lock.getOrderId().equals(job.getBookingId()))
          .map(HoldLock::getUserId)
          .findFirst();
    }
    return job.getKind() == MailJob.Kind.KIND_OFFER
        ? view.hold(job.getEventId(), job.getBookingId()).map(HoldRecord::getUserId)
        : view.booking(job.getEventId(), job.getBookingId())
            .map(booking ->
                job.getKind() == MailJob.Kind.KIND_SENT
                    ? TicketHolders.senderOfIssue(booking, job.getIssue())
                    : TicketHolders.holderOfIssue(booking, job.getIssue()));
  }

  /**
   * Reads all that the mail needs.
   *
   * @return writes the mail, which is empty if there is nothing left to say
   */
  Supplier<Optional<Mail>> prepare(
      SeatGroups seats, Replica<SeatGroupView> group, MailJob job, Addressee recipient) {
    if (MailRules.isForWish(job)) {
      return prepareForWish(group, job, recipient);
    }
    if (new SiteDelivery(this, seats).replaces(job, recipient)) {
      return Optional::empty;
    }
    var orders = new OrderMailer(this, seats, job);
    if (orders.isToldByAct(recipient)) {
      return Optional::empty;
    }
    if (OrderMailer.writes(job)) {
      var series = await(group.readStale(view -> view.ledger().lastReceipt().getSeries()));
      var writer = orders.prepare(recipient);
      var id = id(job, series) + renewalOf(job, recipient);
      return () -> writer.get().map(letter -> letter.to(recipient.address(), id));
    }
    var stored =
        await(
            group.readStale(view -> PapersReader.find(view, job.getEventId(), job.getBookingId())));
    if (stored.isEmpty()) {
      return Optional::empty;
    }
    // Codes that were renewed since the recipient was read must not go to the address of that time.
    var current =
        stored.get().booking().getIssuesCount() == 0
            ? Optional.of(recipient)
            : readAgain(recipient, job);
    if (current.isEmpty()) {
      return Optional::empty;
    }
    var to = current.get();
    boolean isReminder = job.getKind() == MailJob.Kind.KIND_REMINDER;
    var bill =
        job.getKind() == MailJob.Kind.KIND_RESERVATION
                || (isReminder && remindsOfBill(seats, stored.get().booking(), to))
            ? billLetter(seats, stored.get().booking(), to, isReminder)
            : Optional.<Letter>empty();
    if (bill.isPresent() || isReminder) {
      return () -> bill.map(letter -> letter.to(to.address(), id(job, stored.get().series())));
    }
    var notice = await(group.readStale(view -> view.mail().notice(job.getRevision())));
    var booking = complete(stored.get(), to);
    var letters = letters(group, booking, to, orders.accounts(booking, to));
    var other = otherParty(job, booking.booking());
    var makeUp =
        letters.night().stream()
            .filter(_ -> job.getKind() == MailJob.Kind.KIND_CANCELLED)
            .map(each -> makeUp(seats, each))
            .max(Comparator.naturalOrder())
            .orElse(MakeUp.NONE);
    return () ->
        letters
            .write(job, notice, other, makeUp)
            .map(letter -> letter.to(to.address(), id(job, stored.get().series())));
  }

  private MakeUp makeUp(SeatGroups seats, BookingPapers cancelled) {
    var date = cancelled.booking();
    var run = cancelled.event().getRun();
    var first = seats.groupOf(BookingName.ORDERS);
    if (run.isEmpty()
        || !OtherNights.hasRight(date)
        || !await(first.read(view -> OtherNights.isAgreed(date, view), TIMEOUT))) {
      return MakeUp.NONE;
    }
    long nowMs = environment.millis();
    var nights =
        await(
            seats.readAll(
                view -> OtherNights.of(date, run, Math.max(nowMs, view.timeMs()), view),
                Comparator.comparingLong(SeatGroupView.Event::startTimeMs),
                TIMEOUT));
    if (nights.stream().anyMatch(night -> night.saleState(nowMs) == EventRows.SaleState.OPEN)) {
      return MakeUp.ALSO_ONLINE;
    }
    return nights.isEmpty() ? MakeUp.NONE : MakeUp.AT_COUNTER;
  }

  /**
   * Whether this reservation's reminder is the one of its bill. Each reservation has a job, and the
   * groups send theirs at different times. So the choice is among those that were open when this
   * one became due, whatever has become of them since: the one that was due first speaks for all.
   */
  private boolean remindsOfBill(SeatGroups seats, BookingRecord reservation, Addressee to) {
    long dueMs = Reservations.remindMs(reservation);
    var key = User.bookingKey(reservation.getEventId(), reservation.getBookingId());
    return await(CustomerBill.reservationsOf(seats, to.userId(), TIMEOUT)).stream()
        .map(BookingStatus::booking)
        .filter(each -> Reservations.remindMs(each) != 0 && Reservations.closeTimeMs(each) >= dueMs)
        .filter(each ->
            to.user().hasSameAddress(User.bookingKey(each.getEventId(), each.getBookingId()), key))
        .min(
            Comparator.comparingLong(Reservations::remindMs)
                .thenComparing(UserBookingsQuery.Order.OLDEST_FIRST))
        .filter(first -> BookingRefs.of(first).equals(BookingRefs.of(reservation)))
        .filter(first -> Reservations.checkOpen(first).isEmpty())
        .isPresent();
  }

  /**
   * Empty unless the reservation is open. A confirmation is also empty if the customer has nothing
   * else to pay, since a single reservation has a mail of its own.
   */
  private Optional<Letter> billLetter(
      SeatGroups seats, BookingRecord reservation, Addressee to, boolean isReminder) {
    if (!Reservations.isOpen(reservation)) {
      return Optional.empty();
    }
    var key = User.bookingKey(reservation.getEventId(), reservation.getBookingId());
    var ids = await(directory.replica().readStale(view -> view.idsOfCustomer(to.userId())));
    var bill =
        await(
            CustomerBill.read(
                seats,
                ids,
                each ->
                    each.getUserId().equals(to.userId())
                        && to.user()
                            .hasSameAddress(
                                User.bookingKey(each.getEventId(), each.getBookingId()), key),
                TIMEOUT));
    if (bill.items().size() < (isReminder ? 1 : 2) && bill.extrasOfLetter().isEmpty()) {
      return Optional.empty();
    }
    var settings = await(directory.replica().readStale(AccountDirectoryView::house));
    var said =
        BillPapers.of(
            bill, reservation, papers, settings, await(papers.letterhead(settings)), to.language());
    return Optional.of(
        BillLetter.write(said, signer().billLink(to.user(), reservation), isReminder));
  }

  BookingLetters letters(
      Replica<SeatGroupView> group,
      BookingPapers booking,
      Addressee to,
      BookingLetters.Accounts accounts) {
    var pictureId = booking.event().getPictureId();
    var picture = await(group.readStale(view -> view.picture(pictureId)));
    return new BookingLetters(
        booking,
        signer().bookingLink(to.user(), booking.booking()),
        printer,
        () -> picture.map(file -> pictures.of(pictureId, file)).orElse(ByteString.EMPTY),
        accounts);
  }

  BookingPapers complete(BookingPapers.Stored stored, Addressee to) {
    var booking = stored.booking();
    var parties =
        await(
            directory
                .replica()
                .readStale(
                    view -> ReceiptParties.of(view, booking.getEventId(), booking.getBookingId())));
    return await(papers.complete(stored.readBy(to.userId()), parties, to.language(), TIMEOUT));
  }

  /** The address at the other end of a transfer; empty for other jobs, and if there is none. */
  private String otherParty(MailJob job, BookingRecord booking) {
    if (job.getKind() == MailJob.Kind.KIND_SENT) {
      var receiverId = TicketHolders.holderOfIssue(booking, job.getIssue());
      return await(
          directory
              .replica()
              .readStale(view -> PurchaseAddress.typedFor(view, receiverId, booking)));
    }
    if (job.getKind() != MailJob.Kind.KIND_TRANSFER) {
      return "";
    }
    var other =
        new Reader(TicketHolders.senderOfIssue(booking, job.getIssue()), booking.getOrderId());
    return await(directory.replica().readStale(view -> Addressee.find(view, other, job)))
        .map(Addressee::address)
        .orElse("");
  }

  private Supplier<Optional<Mail>> prepareForWish(
      Replica<SeatGroupView> group, MailJob job, Addressee to) {
    var series = await(group.readStale(view -> view.ledger().lastReceipt().getSeries()));
    var house = await(directory.replica().readStale(AccountDirectoryView::house));
    var letterhead = await(papers.letterhead(house));
    if (job.getForWish()) {
      var wish = await(group.readStale(view -> WishLetters.find(view, job)));
      var link = wishLink(job, to);
      return () ->
          wish.flatMap(
                  found -> found.write(job, letterhead, to.language(), papers.clusterZone(), link))
              .map(letter -> letter.to(to.address(), id(job, series)));
    }
    var offer = await(group.readStale(view -> OfferLetter.find(view, job)));
    var link =
        to.user().guest()
            ? wishLink(job, to)
            : "/events/" + job.getEventId() + "/holds/" + job.getBookingId();
    return () ->
        offer
            .map(found -> found.write(letterhead, to.user(), papers.clusterZone(), link))
            .map(letter -> letter.to(to.address(), id(job, series)));
  }

  /** Opens a wish without a login. Every mail about the wish of a guest needs it. */
  private String wishLink(MailJob job, Addressee owner) {
    var wish = new WaitlistTokens.OwnedWish(owner.user(), job.getEventId(), job.getBookingId());
    return WaitlistTokens.link(job.getEventId(), new WaitlistTokens(signer()).of(wish));
  }

  LinkSigner signer() {
    return await(links.get(TIMEOUT))
        .orElseThrow(() -> new IllegalStateException("the secret for links is not ready"));
  }

  /** A restored cluster gives revisions again, but has a new series. */
  private static String id(MailJob job, String series) {
    var kind = job.getKind().name().substring("KIND_".length()).toLowerCase(Locale.ROOT);
    var id = String.join(".", kind, series, Long.toString(job.getRevision()), job.getBookingId());
    return job.getIssue() == 0 ? id : id + "." + job.getIssue();
  }

  /**
   * A voucher's new code comes by the job that brought the old one. Its mail needs another id,
   * since a mailbox may drop one that it has already.
   */
  private static String renewalOf(MailJob job, Addressee to) {
    var purchase = User.bookingKey(job.getEventId(), job.getBookingId());
    return job.getAgain() ? ".v" + to.user().linkVersionOf(purchase) : "";
  }

  <T> T await(CompletionStage<T> stage) {
    return environment.await(stage, TIMEOUT.multipliedBy(2));
  }
}
