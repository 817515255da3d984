package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import dev.usher.house.model.ModelShow.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mails that one booking calls for. A mail is written when it is sent, so one that has nothing
 * left to say by then may be missing.
 */
public final class ModelMail {
  /**
   * A balance that the log has had.
   *
   * @param back what was paid back, written off or charged back
   * @param atCounter the part of what is owed that the buyer can collect
   */
  public record Logged(
      long value, long paid, long setOff, long back, long toPay, long owed, long atCounter) {}

  /**
   * A mail in somebody's mailbox. Its repetitions have the same id.
   *
   * @param balances takes a member's name for each of some purchases, and gives all sums that these
   *     have had between the mail's cause and its delivery
   */
  public record Delivered(
      String id,
      String kind,
      String to,
      MailText text,
      Function<List<String>, List<Logged>> balances) {
    boolean isOfPayment() {
      return kind.equals("payment");
    }

    void expectOneOf(Figure figure, Collection<Long> sums) {
      Expect.that(
          sums.contains(text.sum(figure)),
          "the mail %s has %s %s, whose sum is none of %s",
          id,
          figure,
          text.amounts(figure),
          sums);
    }

    void expect(Figure figure, Stream<Long> amounts) {
      Expect.equal(
          text.amounts(figure), amounts.sorted().toList(), "%s in the mail %s", figure, id);
    }

    /** Equal for its repetitions, which are written anew. */
    List<String> identity() {
      return List.of(id, kind, to);
    }

    Delivered with(String otherText) {
      return new Delivered(id, kind, to, new MailText(otherText), balances);
    }
  }

  /**
   * @param isAskedFor whether it goes out even if a site delivers the tickets
   */
  private record Expected(String kind, String to, BooleanSupplier isDue, boolean isAskedFor) {
    Expected(String kind, String to, BooleanSupplier isDue) {
      this(kind, to, isDue, kind.equals("message"));
    }
  }

  final MailSums sums;
  private final ModelBooking booking;
  private final Set<String> buyers = new HashSet<>();
  private final List<Expected> expected = new ArrayList<>();
  private final SortedSet<String> readers = new TreeSet<>();
  private String buyer;

  /** How often the booking's codes were replaced. Each time its vouchers are mailed again. */
  int renewals;

  private boolean isCertain = true;
  private boolean hasToldOldTickets;
  private boolean hasToldRefund;
  private List<Delivered> received = List.of();

  ModelMail(ModelBooking booking) {
    this.booking = booking;
    this.buyer = booking.purchase.address;
    this.sums = new MailSums(booking);
    readers.add(buyer);
    buyers.add(buyer);
  }

  /** The address that the booking's mail goes to; empty for none. */
  public String buyer() {
    return buyer;
  }

  /** Whether the address is or was that of the buyer, or of a friend with a ticket. */
  public boolean hasReader(String address) {
    return readers.contains(address);
  }

  /** A friend may get the tickets before their sender gets the answer. */
  public void mayGoTo(String address) {
    readers.add(address);
  }

  boolean mustArrive(Predicate<String> isReachable) {
    return isCertain && buyers.stream().allMatch(isReachable);
  }

  public String holderOf(ModelTicket ticket) {
    return ticket.friend.isEmpty() ? buyer : ticket.friend;
  }

  public void expect(String kind, String to) {
    add(kind, to, () -> true);
  }

  void expectRefund(long credit) {
    sums.credited(credit);
    expect("refund", buyer);
  }

  /**
   * The old tickets of an exchange have a mail of their own only if that of the new ones lacks
   * them.
   */
  void expectExchange(long refund, ModelMail next) {
    sums.credited(refund);
    expectIf("refund", () -> !next.hasToldOldTickets && next.isCertain && next.buyers.size() == 1);
  }

  /** Either booking may have the one mail about a return of both, and a late step has its own. */
  void requireRefundUnlessToldBy(ModelMail other) {
    requireAllowed(
        "refund",
        () ->
            !other.hasToldRefund
                && other.isCertain
                && other.buyers.size() == 1
                && buyers.size() == 1);
  }

  /** Call it for all bookings before any {@link #check}. */
  void receive(List<Delivered> mailed) {
    received = mailed;
    hasToldRefund = mailed.stream().anyMatch(mail -> mail.kind().equals("refund"));
    hasToldOldTickets =
        mailed.stream()
            .anyMatch(mail -> mail.kind().equals("tickets") && mail.text().tellsOldTickets());
  }

  void expectIf(String kind, BooleanSupplier isDue) {
    add(kind, buyer, isDue);
  }

  public void allow(String kind, String to) {
    add(kind, to, () -> false);
  }

  /** The last such mail that was allowed is due, as long as the condition holds. */
  public void requireAllowed(String kind, BooleanSupplier isDue) {
    expected.reversed().stream()
        .filter(each -> each.kind().equals(kind))
        .findFirst()
        .ifPresent(
            last -> expected.set(expected.lastIndexOf(last), new Expected(kind, last.to(), isDue)));
  }

  /** It replaces such mails that still wait. */
  public void resendTickets() {
    expected.replaceAll(each ->
        each.kind().equals("tickets")
            ? new Expected(each.kind(), each.to(), () -> false, each.isAskedFor())
            : each);
    expected.add(new Expected("tickets", buyer, () -> true, true));
  }

  void expectWhileHeld(String kind, String to, List<ModelTicket> tickets) {
    var issues = tickets.stream().map(ticket -> ticket.heldSince).toList();
    add(
        kind,
        to,
        () ->
            !booking.show.isCancelled()
                && !booking.mayHaveBeenBlocked()
                && tickets.stream()
                    .anyMatch(ticket -> !ticket.isReturned && issues.contains(ticket.heldSince)));
  }

  private void add(String kind, String to, BooleanSupplier isDue) {
    readers.add(to);
    expected.add(new Expected(kind, to, isDue));
  }

  /** From now on no mail is demanded: its buyer is erased, or Usher has reported one as failed. */
  public void mayBeMissing() {
    isCertain = false;
  }

  /** The model has learned of the booking late, so its mail may have gone to an earlier address. */
  public void mayHaveGoneToBuyersOf(ModelMail older) {
    older.buyers.forEach(this::mayHaveGoneTo);
  }

  public void mayHaveGoneTo(String earlier) {
    var now = buyer;
    if (!earlier.equals(now)) {
      readdress(earlier);
      readdress(now);
    }
  }

  /** Mails that were on their way may reach either address. */
  void readdress(String address) {
    var old = buyer;
    for (var each : List.copyOf(expected)) {
      if (each.to().equals(old)) {
        expected.remove(each);
        allow(each.kind(), old);
        allow(each.kind(), address);
      }
    }
    buyer = address;
    buyers.add(address);
    readers.add(address);
    booking.tickets.forEach(
        ticket -> ticket.heldSince = ticket.friend.isEmpty() ? Long.MAX_VALUE : ticket.heldSince);
  }

  /**
   * @param isReachable whether an address takes mail
   */
  void check(List<Delivered> mailed, Predicate<String> isReachable, HouseModel house) {
    mailed.forEach(mail -> sums.check(mail, buyers::contains, house));
    var all = new ArrayList<>(expected);
    for (var reader : readers) {
      addNotices(all, "moved", Kind.MOVE, reader);
      addNotices(all, "message", Kind.MESSAGE, reader);
      addNotices(all, "renamed", Kind.RENAME, reader);
      if (buyers.contains(reader) && sums.mayBeRemindedOf()) {
        all.add(new Expected("reminder", reader, () -> false));
      }
      addNotices(all, "cancelled", Kind.CANCEL, reader);
      all.addAll(
          Collections.nCopies(
              booking.toVouchers.size() * (1 + renewals),
              new Expected("credit", reader, () -> false)));
    }
    if (booking.isWithoutMail()) {
      all.removeIf(each -> buyers.contains(each.to()) && !each.isAskedFor());
    }
    var seen = new HashSet<List<String>>();
    var got =
        mailed.stream()
            .filter(mail -> !mail.kind().equals("owed") || !booking.mayHaveFailedRefund())
            // The mails about payments and invoices are counted for the whole purchase.
            .filter(mail -> !mail.kind().matches("payment|invoice") || !buyers.contains(mail.to()))
            .filter(mail -> seen.add(mail.identity()))
            .collect(
                Collectors.groupingBy(
                    mail -> mail.kind() + " to " + mail.to(), TreeMap::new, Collectors.counting()));
    var wanted =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    mail -> mail.kind() + " to " + mail.to(), TreeMap::new, Collectors.toList()));
    got.forEach((mail, count) ->
        Expect.that(
            count <= wanted.getOrDefault(mail, List.of()).size(),
            "%s has %d mails '%s', which is more than anybody caused",
            booking.name,
            count,
            mail));
    wanted.forEach((mail, causes) -> {
      long due =
          causes.stream()
              .filter(
                  each -> isCertain && isReachable.test(each.to()) && each.isDue().getAsBoolean())
              .count();
      Expect.that(
          got.getOrDefault(mail, 0L) + toldByRestOfNight(causes.getFirst(), house) >= due,
          "%s has %d mails '%s', but needs %d",
          booking.name,
          got.getOrDefault(mail, 0L),
          mail,
          due);
    });
  }

  /** The buyer gets one notice for a night, which any of its bookings may have. */
  private long toldByRestOfNight(Expected notice, HouseModel house) {
    if (!notice.kind().matches("moved|message|renamed|cancelled")
        || !buyers.contains(notice.to())) {
      return 0;
    }
    var others = house.restOfNight(booking).stream().map(each -> each.mail).toList();
    // The mail of such a booking may be missing, or have gone to another address.
    if (others.stream().anyMatch(each -> !each.isCertain || each.buyers.size() > 1)) {
      return Integer.MAX_VALUE;
    }
    return others.stream()
        .flatMap(each -> each.received.stream())
        .filter(mail -> mail.kind().equals(notice.kind()) && mail.to().equals(notice.to()))
        .map(Delivered::id)
        .distinct()
        .count();
  }

  private void addNotices(List<Expected> all, String mail, Kind kind, String reader) {
    for (var change : booking.show.changes(kind)) {
      boolean isDue =
          booking.isPaid
              && (kind == Kind.CANCEL
                  || (!booking.show.isCancelled() && !booking.mayHaveBeenBlocked()))
              && booking.ticketsLeft().stream()
                  .anyMatch(ticket ->
                      holderOf(ticket).equals(reader)
                          && ticket.heldSince < change.askedAt
                          && (kind != Kind.RENAME
                              || (ticket.seat.startsWith("stalls-b-") && !ticket.hasMoved)));
      all.add(new Expected(mail, reader, () -> isDue));
    }
  }
}
