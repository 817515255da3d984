package dev.usher.mail.outbox;

import dev.usher.document.BookingPapers;
import dev.usher.document.PapersReader;
import dev.usher.mail.letter.BookingLetters.NightBooking;
import dev.usher.mail.outbox.ActReader.Step;
import dev.usher.mail.outbox.JobMailer.Addressee;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MailJob.Kind;
import dev.usher.seats.purchase.Night;
import dev.usher.seats.purchase.Purchase;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads for the mail about a call for a whole night. {@link ActReader} decides which job has that
 * mail. The calls block, and throw if a group cannot be reached.
 */
record NightMailer(OrderMailer orders) {
  private static final Set<Kind> KINDS_OF_STEPS =
      EnumSet.of(Kind.KIND_REFUND, Kind.KIND_REISSUE, Kind.KIND_SEAT_MOVE, Kind.KIND_CORRECTION);

  /** Returns the job's step, if the job tells a buyer about a call for a whole night. */
  private Optional<Step> step() {
    var job = orders.job();
    return (KINDS_OF_STEPS.contains(job.getKind())
            ? orders.recordsOfJob()
            : List.<LedgerRecord>of())
        .stream()
            .filter(record -> record.hasAct() && record.getIssue() == job.getIssue())
            .findFirst()
            .flatMap(record -> orders.booking().map(booking -> new Step(booking, record)))
            .filter(Step::isMailedToBuyer);
  }

  private ActReader acts(Step step) {
    return new ActReader(orders, orders.purchaseOf(step.booking()));
  }

  OptionalLong unfinishedSinceMs() {
    return step().map(own -> acts(own).unfinishedSinceMs(own)).orElse(OptionalLong.empty());
  }

  /** Whether the mail of an earlier step tells the job's step too. */
  boolean isToldByEarlierStep(Addressee to) {
    return step()
        .filter(own -> !acts(own).toldWith(own, orders.membersOpenTo(to)).getFirst().isSame(own))
        .isPresent();
  }

  /** Returns the further bookings that the job's mail is about; none unless it is about a night. */
  List<NightBooking> others(BookingRecord booking, Addressee to) {
    var own = step();
    if (own.isEmpty() && !orders.job().getWholeNight() && !tellsWhatStays(booking)) {
      return sharing(booking, to);
    }
    var purchase = orders.purchaseOf(booking);
    var isOpen = orders.membersOpenTo(to);
    var records = new LinkedHashMap<BookingRecord, Optional<LedgerRecord>>();
    Night.of(purchase, booking, isOpen)
        .others()
        .forEach(each -> records.put(each, Optional.empty()));
    own
        .map(step -> new ActReader(orders, purchase).toldWith(step, isOpen))
        .orElse(List.of())
        .stream()
        .filter(step -> !step.booking().getBookingId().equals(booking.getBookingId()))
        .forEach(step -> records.put(step.booking(), Optional.of(step.record())));
    var found =
        records.entrySet().stream()
            .map(each -> read(each.getKey(), each.getValue(), purchase, to))
            .toList();
    requireStillOpen(records.keySet(), to);
    return found;
  }

  /** The mail about a return from one booking lists the valid tickets of its whole night. */
  private boolean tellsWhatStays(BookingRecord booking) {
    var job = orders.job();
    return job.getKind() == Kind.KIND_REFUND
        && job.getIssue() == 0
        && orders.readOwn(view -> Night.mayHaveOthers(booking, view));
  }

  private List<NightBooking> sharing(BookingRecord booking, Addressee to) {
    var told = new SharedMail(orders).others(to);
    if (told.isEmpty()) {
      return List.of();
    }
    var purchase = orders.purchaseOf(booking);
    var found =
        told.stream().map(each -> read(each.booking(), each.record(), purchase, to)).toList();
    requireStillOpen(told.stream().map(SharedMail.Told::booking).toList(), to);
    return found;
  }

  /**
   * Returns the bookings that were added to an order's purchase or exchanged into it, and have
   * tickets; none unless the job asks for them.
   */
  List<BookingPapers> besides(BookingRecord order, Purchase purchase, Addressee to) {
    if (!orders.job().getWholeNight()) {
      return List.of();
    }
    var further =
        purchase.members().stream()
            .filter(each -> !each.hasOrder() && !Orders.isPartOf(each, order.getBookingId()))
            .filter(each -> BookingStatus.hasTickets(each) && each.getUserId().equals(to.userId()))
            .filter(orders.membersOpenTo(to))
            .toList();
    var found = further.stream().map(each -> papersOf(each, to)).toList();
    requireStillOpen(further, to);
    return found;
  }

  /**
   * Codes that were renewed since the recipient was read must not go to the address of that time.
   */
  private void requireStillOpen(Collection<BookingRecord> bookings, Addressee to) {
    var now = orders.mailer().readAgain(to, orders.job());
    if (now.filter(again -> bookings.stream().allMatch(orders.membersOpenTo(again))).isEmpty()) {
      throw new IllegalStateException("an address has just changed");
    }
    orders.requireSameAddress(to);
  }

  private BookingPapers papersOf(BookingRecord booking, Addressee to) {
    var eventId = booking.getEventId();
    var stored =
        orders.read(eventId, view -> PapersReader.find(view, eventId, booking.getBookingId()));
    return orders.mailer().complete(stored.orElseThrow(), to);
  }

  private NightBooking read(
      BookingRecord booking, Optional<LedgerRecord> step, Purchase purchase, Addressee to) {
    return new NightBooking(
        papersOf(booking, to),
        orders.links(to).apply(booking).orElseThrow(),
        purchase.expectedRefundsOf(booking),
        step);
  }
}
