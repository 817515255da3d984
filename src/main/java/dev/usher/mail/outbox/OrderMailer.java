package dev.usher.mail.outbox;

import static dev.usher.mail.outbox.JobMailer.TIMEOUT;

import dev.usher.auth.link.PurchaseAddress;
import dev.usher.auth.link.VoucherCodes;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.HouseSettings;
import dev.usher.document.BalanceWording;
import dev.usher.document.BookingPapers;
import dev.usher.document.InvoicePapers;
import dev.usher.document.Letterhead;
import dev.usher.document.OrderPapers;
import dev.usher.document.PapersReader;
import dev.usher.document.VoucherPaper;
import dev.usher.document.WithdrawalText;
import dev.usher.document.Wording;
import dev.usher.document.receipt.ReceiptParties;
import dev.usher.mail.letter.BookingLetters;
import dev.usher.mail.letter.InvoiceLetter;
import dev.usher.mail.letter.Letter;
import dev.usher.mail.letter.OldTickets;
import dev.usher.mail.letter.OpenOrderLetters;
import dev.usher.mail.letter.OrderLetter;
import dev.usher.mail.letter.RefundLetters;
import dev.usher.mail.letter.RefundParagraphs;
import dev.usher.mail.outbox.JobMailer.Addressee;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.RefundTrail.Destination;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.AcceptSetOff;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Reads for the mails of orders, and for those about a booking's payment, credit or failed refund.
 * Its calls block, and throw if a group cannot be reached.
 */
record OrderMailer(JobMailer mailer, SeatGroups seats, MailJob job) {
  /**
   * Of all parts together; as many as the largest booking has. The others have only their links.
   */
  static final int MAX_PRINTED_TICKETS = 100;

  /** For a step that the request itself makes at once. The mails behind this one wait too. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Recovery refunds the bookings of a cancelled event one by one. */
  private static final Duration PATIENCE_OF_NOTICES = Duration.ofMinutes(15);

  static boolean writes(MailJob job) {
    return Orders.isOrder(job.getEventId())
        || job.getForOrder()
        || job.getKind() == MailJob.Kind.KIND_CREDIT
        || job.getKind() == MailJob.Kind.KIND_OWED
        || job.getKind() == MailJob.Kind.KIND_PAYMENT
        || job.getKind() == MailJob.Kind.KIND_INVOICE
        || job.getKind() == MailJob.Kind.KIND_SUBSCRIPTION;
  }

  /**
   * Whether to wait until an order has taken over a refund or has locked its holds, an exchange or
   * a return has made its last step, or a payment has reached all its purchases. A mail that waits
   * no longer may say less.
   */
  boolean isEarly(LongSupplier logTimeMs) {
    var sinceMs =
        switch (job.getKind()) {
          case KIND_REFUND, KIND_CANCELLED, KIND_CORRECTION -> refundUnderWaySinceMs();
          case KIND_TICKETS -> exchangeUnderWaySinceMs();
          case KIND_PAYMENT -> setOffUnderWaySinceMs();
          case KIND_SUBSCRIPTION -> new SubscriptionMailer(this).refundUnderWaySinceMs();
          case KIND_RESERVATION ->
              Orders.isOrder(job.getEventId()) ? lockUnderWaySinceMs() : OptionalLong.empty();
          default -> OptionalLong.empty();
        };
    var patience = job.getKind() == MailJob.Kind.KIND_CANCELLED ? PATIENCE_OF_NOTICES : PATIENCE;
    return Stream.of(
            sinceMs,
            new NightMailer(this).unfinishedSinceMs(),
            new SharedMail(this).underWaySinceMs())
        .flatMapToLong(OptionalLong::stream)
        .anyMatch(since -> logTimeMs.getAsLong() < since + patience.toMillis());
  }

  private OptionalLong refundUnderWaySinceMs() {
    return booking()
        .filter(booking -> booking.getRefundsCount() > 0 || Purchase.isLinked(booking))
        .map(booking -> underWaySinceMs(booking, all -> all.refundsOf(booking).underWaySinceMs()))
        .orElse(OptionalLong.empty());
  }

  private OptionalLong exchangeUnderWaySinceMs() {
    return booking()
        .filter(booking -> booking.getCounter().hasOrigin())
        .map(booking -> underWaySinceMs(booking, Purchase::exchangingSinceMs))
        .orElse(OptionalLong.empty());
  }

  private OptionalLong underWaySinceMs(
      BookingRecord booking, Function<Purchase, OptionalLong> money) {
    var purchase = purchaseOf(booking);
    var acts = new ActReader(this, purchase);
    return LongStream.concat(
            money.apply(purchase).stream(),
            acts.begunBy(job, booking).stream()
                .flatMapToLong(act -> acts.unfinishedSinceMs(act).stream()))
        .max();
  }

  /** Whether the job is a later step of an act, and the mail of the first step tells it. */
  boolean isToldByAct(Addressee to) {
    if (new NightMailer(this).isToldByEarlierStep(to) || new SharedMail(this).isToldByOther(to)) {
      return true;
    }
    boolean mayBeStep =
        switch (job.getKind()) {
          case KIND_REFUND, KIND_PAYMENT -> true;
          case KIND_CREDIT -> !job.getAgain();
          default -> false;
        };
    var step =
        (mayBeStep ? recordsOfJob() : List.<LedgerRecord>of())
            .stream()
                .filter(record ->
                    record.getType() == LedgerRecord.Type.TYPE_REFUND_MADE
                        || !record.getExchangeBooking().isEmpty())
                .findFirst();
    return step.isPresent()
        && booking()
            .filter(member ->
                new ActReader(this, purchaseOf(member))
                    .tells(member, step.get(), membersMailedTo(to)))
            .isPresent();
  }

  private OptionalLong setOffUnderWaySinceMs() {
    var found = booking();
    if (found.filter(each -> !Exchanges.recalls(each).isEmpty()).isPresent()) {
      return recordsOfJob().stream().mapToLong(LedgerRecord::getTimeMillis).max();
    }
    return found.stream()
        .flatMap(booking -> booking.getRefundsList().stream())
        .filter(refund ->
            !refund.getSetOffTo().isEmpty() && refund.getState() == RefundRecord.State.STATE_DUE)
        .mapToLong(RefundRecord::getCreateTimeMillis)
        .max();
  }

  private OptionalLong lockUnderWaySinceMs() {
    return order()
        .filter(order ->
            order.isOpen() && !order.terms().getPartsList().stream().allMatch(this::isLocked))
        .stream()
        .mapToLong(order -> order.record().getCreateTimeMillis())
        .findAny();
  }

  private boolean isLocked(OrderPart part) {
    var eventId = part.getBooking().getEventId();
    return read(eventId, view -> view.hold(eventId, part.getHoldId()))
        .filter(hold -> hold.getLock().getOrderId().equals(job.getBookingId()))
        .isPresent();
  }

  /** As {@link JobMailer#prepare}. */
  Supplier<Optional<Letter>> prepare(Addressee to) {
    if (job.getKind() == MailJob.Kind.KIND_SUBSCRIPTION) {
      return new SubscriptionMailer(this).prepare(to);
    }
    if (job.getForOrder()) {
      var notice = noticeForOrder(to);
      return () -> notice;
    }
    if (job.getKind() != MailJob.Kind.KIND_TICKETS
        && job.getKind() != MailJob.Kind.KIND_RESERVATION) {
      return aboutMoney(to);
    }
    var order =
        order()
            .filter(found ->
                job.getKind() == MailJob.Kind.KIND_TICKETS
                    ? found.terms().getDelivered()
                    : found.isOpen())
            .orElse(null);
    if (order == null) {
      return Optional::empty;
    }
    var items = papersOf(order, to);
    var current = mailer.readAgain(to, job);
    if (current.isEmpty()) {
      return Optional::empty;
    }
    var printer = mailer.printer();
    if (order.isOpen()) {
      var none = new RefundParagraphs(RefundTrail.alone(order.record()), links(current.get()));
      requireSameAddress(to);
      return () -> Optional.of(new OrderLetter(items, none, printer).open());
    }
    var purchase = purchaseOf(order.record());
    var refunds = refunds(purchase, order.record(), current.get());
    var further = new NightMailer(this).besides(order.record(), purchase, current.get());
    var papers =
        items
            .with(purchase, membersOpenTo(current.get()))
            .and(further)
            .asOf(mailer.environment().instant());
    var goods = goods(papers, current.get());
    requireSameAddress(to);
    var sole =
        Orders.solePart(order.terms())
            .filter(part -> further.isEmpty())
            .map(part -> goods.printable().get(part.getBookingId()))
            .filter(part -> refunds.links().apply(part.booking()).isPresent())
            .orElse(null);
    if (sole == null) {
      return () -> Optional.of(new OrderLetter(papers, refunds, printer).delivered(goods));
    }
    var booking =
        mailer.letters(
            seats.groupOf(sole.booking().getEventId()),
            sole,
            current.get(),
            new BookingLetters.Accounts(
                refunds, papers.balance(), goods.invoice(), Optional.empty(), List.of()));
    return () ->
        Optional.of(new OrderLetter(papers, refunds, printer, booking.sold()).besides(goods));
  }

  /** Empty if an order that was open has been paid or has ended since the notice. */
  private Optional<Letter> noticeForOrder(Addressee to) {
    var order =
        read(BookingName.ORDERS, view -> view.orders().find(job.getBookingId()))
            .filter(found -> found.isOpen() || job.getKind() == MailJob.Kind.KIND_CANCELLED)
            .orElse(null);
    if (order == null) {
      return Optional.empty();
    }
    var papers = papersOf(order, to);
    var link = mailer.signer().bookingLink(to.user(), order.record()).pathAndFragment();
    return new OpenOrderLetters(papers, link)
        .write(job, readOwn(view -> view.mail().notice(job.getRevision())));
  }

  /**
   * Codes that were renewed since the recipient was read must not go to the address of that time.
   */
  void requireSameAddress(Addressee to) {
    if (mailer.readAgain(to, job).filter(now -> !now.address().equals(to.address())).isPresent()) {
      throw new IllegalStateException("the address has just changed");
    }
  }

  private OrderLetter.Goods goods(OrderPapers papers, Addressee to) {
    var printable = new HashMap<String, BookingPapers>();
    int room = MAX_PRINTED_TICKETS;
    for (var part : papers.parts()) {
      var booking = part.booking();
      if (OrderPapers.isBooked(part) && booking.getLinesCount() <= room) {
        room -= booking.getLinesCount();
        printable.put(booking.getBookingId(), mailer.complete(part.stored(), to));
      }
    }
    var terms = papers.order().terms();
    var gifts =
        terms.getGiftsList().stream()
            .filter(gift -> !gift.getReturned())
            .flatMap(gift -> voucher(gift.getVoucherId(), papers.house(), to).stream())
            .toList();
    var missing = recordsOfJob().stream().filter(LedgerRecord::hasRefund).toList();
    var spent =
        Orders.byVoucher(terms).stream()
            .flatMap(payment -> voucher(payment.getReference(), papers.house(), to).stream())
            .toList();
    return new OrderLetter.Goods(
        printable,
        gifts,
        spent,
        missing,
        terms.hasOldTickets() ? old(terms.getOldTickets().getBooking(), to) : Optional.empty(),
        WithdrawalText.of(settings(), papers.words()),
        papers.isInvoice()
            ? Optional.of(invoice(papers.house(), papers.balance(), to))
            : Optional.empty());
  }

  private Optional<OldTickets> old(BookingRef ref, Addressee to) {
    return read(
            ref.getEventId(), view -> PapersReader.find(view, ref.getEventId(), ref.getBookingId()))
        .flatMap(stored ->
            stored.records().stream()
                .filter(
                    record -> record.getExchangeBooking().equals(Orders.name(job.getBookingId())))
                .findFirst()
                .map(record ->
                    new OldTickets(
                        mailer.complete(stored, to),
                        record,
                        refunds(purchaseOf(stored.booking()), stored.booking(), to))));
  }

  private Supplier<Optional<Letter>> aboutMoney(Addressee to) {
    var booking = booking().orElse(null);
    if (booking == null) {
      return Optional::empty;
    }
    var house = mailer.await(mailer.papers().letterhead(settings()));
    var words = house.wordsFor(to.language());
    var zone = settings().zone(mailer.papers().clusterZone());
    var purchase = purchaseOf(booking);
    if (job.getKind() == MailJob.Kind.KIND_INVOICE) {
      return invoiceAgain(house, balance(words, zone, List.of(purchase), to), to);
    }
    var records = recordsOfJob();
    var letters =
        new RefundLetters(
            house,
            words,
            refunds(purchase, booking, to),
            listing(
                house,
                balance(words, zone, withOthers(purchase, settledWith(booking, records)), to),
                to));
    if (job.getKind() == MailJob.Kind.KIND_PAYMENT) {
      return () -> letters.settled(records);
    }
    if (job.getKind() == MailJob.Kind.KIND_OWED) {
      return letters::owed;
    }
    var record = records.stream().filter(each -> MailRules.job(each).isPresent()).findFirst();
    if (job.getKind() == MailJob.Kind.KIND_REFUND) {
      return () -> record.map(letters::ofOrder);
    }
    var credit =
        record.stream()
            .flatMap(made -> letters.refunds().trail().of(made).stream())
            .filter(share -> share.destination() == Destination.CREDIT)
            .findFirst()
            .flatMap(share -> voucher(share.refund().getVoucherId(), house, to));
    requireSameAddress(to);
    return () -> credit.map(voucher -> letters.credit(voucher, mailer.printer()));
  }

  private Supplier<Optional<Letter>> invoiceAgain(
      Letterhead house, BalanceWording balance, Addressee to) {
    if (!balance.showsSums()) {
      return () ->
          Optional.of(balance)
              .filter(BalanceWording::isUnpaid)
              .map(unpaid -> InvoiceLetter.withoutSums(house, unpaid));
    }
    var invoice = invoice(house, balance, to);
    return () -> Optional.of(InvoiceLetter.write(invoice, mailer.printer()));
  }

  /**
   * Returns the bookings and orders to which a payment was passed on, or whose money a payout or a
   * voucher includes.
   */
  private Stream<BookingRef> settledWith(BookingRecord member, List<LedgerRecord> ofJob) {
    if (job.getKind() != MailJob.Kind.KIND_PAYMENT && job.getKind() != MailJob.Kind.KIND_CREDIT) {
      return Stream.empty();
    }
    if (!RefundLetters.isPayout(ofJob)) {
      return Exchanges.setOffs(member, RefundRecord.State.STATE_MADE).stream()
          .map(AcceptSetOff::getBooking);
    }
    return records().stream()
        .filter(each -> each.getType() == LedgerRecord.Type.TYPE_SET_OFF)
        .flatMap(each -> BookingName.parse(each.getExchangeBooking()).stream())
        .map(sender -> BookingRefs.of(sender.eventId(), sender.bookingId()));
  }

  /** Returns a purchase, followed by the other purchases that these members belong to. */
  private List<Purchase> withOthers(Purchase own, Stream<BookingRef> members) {
    var others = members.filter(ref -> own.member(ref).isEmpty()).distinct().toList();
    var found = mailer.await(PurchaseReader.readNamed(others, seats, TIMEOUT));
    return Stream.concat(Stream.of(own), others.stream().flatMap(ref -> found.find(ref).stream()))
        .distinct()
        .toList();
  }

  /** Reads nothing for a booking that stands alone. */
  Purchase purchaseOf(BookingRecord member) {
    return mailer.await(PurchaseReader.readAtOnce(List.of(member), seats, TIMEOUT)).of(member);
  }

  /** Reads the booking's purchase only for a mail that tells its buyer about money. */
  BookingLetters.Accounts accounts(BookingPapers papers, Addressee to) {
    var booking = papers.booking();
    boolean hasReceipts =
        job.getKind() == MailJob.Kind.KIND_TICKETS || job.getKind() == MailJob.Kind.KIND_CORRECTION;
    boolean isCredit =
        job.getKind() == MailJob.Kind.KIND_REFUND || job.getKind() == MailJob.Kind.KIND_CANCELLED;
    var night = new NightMailer(this).others(booking, to);
    if (papers.stored().isReceived() || !(hasReceipts || isCredit)) {
      return new BookingLetters.Accounts(
          new RefundParagraphs(RefundTrail.alone(booking), links(to)),
          balance(papers.words(), papers.zone(), List.of(), to),
          Optional.empty(),
          Optional.empty(),
          night);
    }
    var purchase = purchaseOf(booking);
    var sums = balance(papers.words(), papers.zone(), List.of(purchase), to);
    // The mail that brings the tickets of a booking that stands alone shows all that is invoiced.
    boolean showsAll = job.getKind() == MailJob.Kind.KIND_TICKETS && !Purchase.isLinked(booking);
    var balance = showsAll ? sums : listing(papers.house(), sums, to);
    var invoice =
        hasReceipts
                && (papers.needsInvoice(balance)
                    || night.stream().anyMatch(each -> each.papers().needsInvoice(balance)))
            ? Optional.of(invoice(papers.house(), balance, to))
            : Optional.<InvoicePapers>empty();
    var acts = new ActReader(this, purchase);
    var act =
        acts.begunBy(job, booking)
            .filter(found -> membersOpenTo(to).test(found.old()))
            .orElse(null);
    if (act == null) {
      return new BookingLetters.Accounts(
          refunds(purchase, booking, to), balance, invoice, Optional.empty(), night);
    }
    boolean isReturn = job.getKind() == MailJob.Kind.KIND_REFUND;
    var ofNight =
        night.stream()
            .flatMap(each ->
                each.step().map(step -> new ActReader.Step(each.papers().booking(), step)).stream())
            .flatMap(acts::credit);
    var credit =
        Stream.concat(acts.credit(act), ofNight)
            .filter(share -> isReturn && share.isMade() && membersMailedTo(to).test(share.payer()))
            .flatMap(share -> voucher(share.refund().getVoucherId(), papers.house(), to).stream())
            .toList();
    if (!credit.isEmpty()) {
      requireSameAddress(to);
    }
    var ofAct =
        new RefundParagraphs(
            purchase.expectedRefundsOf(act.old()),
            links(to),
            acts.payouts(act, membersMailedTo(to)),
            credit);
    return isReturn
        ? new BookingLetters.Accounts(ofAct, balance, invoice, Optional.empty(), night)
        : new BookingLetters.Accounts(
            refunds(purchase, booking, to),
            balance,
            invoice,
            OldTickets.together(
                Stream.concat(
                        act
                            .returned()
                            .flatMap(record -> oldTickets(act.old(), record, ofAct, to))
                            .stream(),
                        furtherOldTickets(night, acts, to))
                    .toList()),
            night);
  }

  /** Returns the old tickets of the other bookings that the same exchange has sold. */
  private Stream<OldTickets> furtherOldTickets(
      List<BookingLetters.NightBooking> night, ActReader acts, Addressee to) {
    return night.stream()
        .filter(each -> each.step().isPresent())
        .flatMap(each -> acts.begunBy(job, each.papers().booking()).stream())
        .filter(act -> membersOpenTo(to).test(act.old()))
        .flatMap(act ->
            act
                .returned()
                .flatMap(record ->
                    oldTickets(act.old(), record, refunds(acts.purchase(), act.old(), to), to))
                .stream());
  }

  private Optional<OldTickets> oldTickets(
      BookingRecord old, LedgerRecord returned, RefundParagraphs refunds, Addressee to) {
    return read(
            old.getEventId(), view -> PapersReader.find(view, old.getEventId(), old.getBookingId()))
        .map(stored -> new OldTickets(mailer.complete(stored, to), returned, refunds));
  }

  private RefundParagraphs refunds(Purchase purchase, BookingRecord member, Addressee to) {
    return new RefundParagraphs(purchase.expectedRefundsOf(member), links(to));
  }

  BalanceWording balance(Wording words, ZoneId zone, List<Purchase> purchases, Addressee to) {
    return new BalanceWording(
            words, zone, settings().current().getBankAccount(), purchases, membersOpenTo(to))
        .asOf(mailer.environment().instant());
  }

  /** Adds what the open invoices cover to a balance that asks for money. */
  BalanceWording listing(Letterhead house, BalanceWording balance, Addressee to) {
    return balance.showsSums() && balance.isUnpaid()
        ? balance.listing(invoice(house, balance.ofUnpaid(), to).entries())
        : balance;
  }

  /**
   * This node's replicas are new enough, since recipient and purchases were read linearizably. Only
   * a mail to the customer's own address may have the customer's name.
   */
  InvoicePapers invoice(Letterhead house, BalanceWording balance, Addressee to) {
    return InvoicePapers.read(
            house,
            balance,
            mailer.environment().instant(),
            mailer.papers(),
            member ->
                mailer.await(
                    seats
                        .groupOf(member.getEventId())
                        .readStale(view ->
                            PapersReader.find(view, member.getEventId(), member.getBookingId()))),
            member ->
                mailer.await(
                    mailer
                        .directory()
                        .replica()
                        .readStale(view -> ReceiptParties.of(view, member))))
        .orToCustomer(id ->
            mailer
                .await(mailer.directory().replica().readStale(view -> view.contactOf(id)))
                .filter(
                    contact -> contact.isEmailProved() && contact.email().equals(to.address())));
  }

  /** Matches the bookings and orders that are mailed to the same address as the job's. */
  Predicate<BookingRecord> membersOpenTo(Addressee to) {
    var own =
        PurchaseAddress.of(
            to.user(), BookingRefs.of(job.getEventId(), job.getBookingId()), to.orderId());
    var key = User.bookingKey(own.getEventId(), own.getBookingId());
    return other -> to.user().hasSameEmail(PurchaseAddress.keyOf(to.user(), other), key);
  }

  /**
   * Matches the members whose vouchers and payouts a mail may tell. An exchange can have another
   * user than the tickets that have paid for it, so the test may block to read that user's address.
   */
  private Predicate<BookingRecord> membersMailedTo(Addressee to) {
    return membersOpenTo(to)
        .and(other -> other.getUserId().equals(to.userId()) || !mailer.goesElsewhere(other, to));
  }

  Function<BookingRecord, Optional<String>> links(Addressee to) {
    var signer = mailer.signer();
    return other ->
        Optional.of(other)
            .filter(membersOpenTo(to))
            .map(open -> signer.bookingLink(to.user(), open).pathAndFragment());
  }

  private Optional<VoucherPaper> voucher(String id, Letterhead house, Addressee to) {
    var codes = new VoucherCodes(mailer.signer());
    return read(BookingName.ORDERS, view -> view.orders().voucher(id))
        .map(VoucherStatus::record)
        .map(found ->
            new VoucherPaper(
                house,
                house.wordsFor(to.language()),
                settings().zone(mailer.papers().clusterZone()),
                found,
                codes.of(found)));
  }

  private List<LedgerRecord> records() {
    return readOwn(view -> view.ledger().ofBooking(job.getEventId(), job.getBookingId()));
  }

  List<LedgerRecord> recordsOfJob() {
    return records().stream().filter(record -> record.getRevision() == job.getRevision()).toList();
  }

  Optional<BookingRecord> booking() {
    return readOwn(view -> view.booking(job.getEventId(), job.getBookingId()));
  }

  private Optional<StoredOrder> order() {
    return readOwn(view -> view.orders().find(job.getBookingId()));
  }

  private OrderPapers papersOf(StoredOrder order, Addressee to) {
    return mailer.await(
        OrderPapers.read(order, settings(), to.language(), mailer.papers(), seats, TIMEOUT));
  }

  private HouseSettings settings() {
    return mailer.await(mailer.directory().replica().readStale(AccountDirectoryView::house));
  }

  <T> T read(String eventId, Function<SeatGroupView, T> query) {
    return mailer.await(seats.groupOf(eventId).read(query, TIMEOUT));
  }

  /** This node leads the job's group. */
  <T> T readOwn(Function<SeatGroupView, T> query) {
    return mailer.await(seats.groupOf(job.getEventId()).readStale(query));
  }
}
