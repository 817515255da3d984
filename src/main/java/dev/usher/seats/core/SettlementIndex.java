package dev.usher.seats.core;

import dev.usher.seats.SeatGroupView.SettlementBacklog;
import dev.usher.seats.SeatGroupView.SettlementKind;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.PaymentStandings;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Finds the bookings of a {@link BookingTable} whose money is not settled: those with a pending
 * capture, void or refund, those with an open reversal, and those that have something to pass on to
 * another booking.
 */
public final class SettlementIndex {
  private record Pending(long sinceRevision, ResourceKey key) {}

  private static final Comparator<Pending> OLDEST_FIRST =
      Comparator.comparingLong(Pending::sinceRevision).thenComparing(Pending::key);

  private final Function<ResourceKey, BookingRecord> bookingOf;
  private final ToLongFunction<ResourceKey> pendingSinceMs;
  private final Function<BookingRecord, ResourceKey> sharedKeyOf;
  private final TreeSet<Pending> settlements = new TreeSet<>(OLDEST_FIRST);
  private final TreeSet<Pending> capturesAndVoids = new TreeSet<>(OLDEST_FIRST);
  private final TreeSet<Pending> dueRefunds = new TreeSet<>(OLDEST_FIRST);
  private final Map<String, TreeSet<Pending>> owedBySite = new TreeMap<>();
  // These two include archived bookings.
  private final TreeSet<ResourceKey> openReversals = new TreeSet<>(BookingTable.BY_EVENT);
  private final TreeSet<ResourceKey> toPassOn = new TreeSet<>(BookingTable.BY_EVENT);

  SettlementIndex(
      Function<ResourceKey, BookingRecord> bookingOf,
      ToLongFunction<ResourceKey> pendingSinceMs,
      Function<BookingRecord, ResourceKey> sharedKeyOf) {
    this.bookingOf = bookingOf;
    this.pendingSinceMs = pendingSinceMs;
    this.sharedKeyOf = sharedKeyOf;
  }

  static Set<SettlementKind> pendingKinds(BookingRecord booking) {
    var kinds = EnumSet.noneOf(SettlementKind.class);
    if (booking.getCapturePending()) {
      kinds.add(SettlementKind.CAPTURE);
    }
    if (booking.getVoidPending()) {
      kinds.add(SettlementKind.VOID);
    }
    if (booking.getRefundPending()) {
      kinds.add(SettlementKind.REFUND);
    }
    return kinds;
  }

  /**
   * @param sinceRevision the same for each state of the booking, up to the one that is settled
   */
  void indexPending(long sinceRevision, ResourceKey key, BookingRecord booking) {
    var pending = new Pending(sinceRevision, key);
    index(settlements, pending, BookingPayments.hasPendingSettlement(booking));
    index(capturesAndVoids, pending, BookingPayments.isUndecided(booking));
    index(dueRefunds, pending, hasRefundToSend(booking));
    if (booking.getRefundsCount() > 0 && SiteMoney.payment(booking).isPresent()) {
      var ofSite =
          owedBySite.computeIfAbsent(SiteMoney.siteId(booking), _ -> new TreeSet<>(OLDEST_FIRST));
      index(ofSite, pending, !SiteMoney.due(booking).isEmpty());
    }
  }

  private static void index(TreeSet<Pending> set, Pending pending, boolean belongs) {
    if (belongs) {
      set.add(pending);
    } else {
      set.remove(pending);
    }
  }

  /** A booking from before cluster version 5 does not list its refunds. */
  private static boolean hasRefundToSend(BookingRecord booking) {
    return BookingPayments.awaitsRefund(booking)
        && !BookingPayments.isUndecided(booking)
        && !SiteMoney.awaitsOnlySite(booking)
        && (booking.getRefundsCount() == 0
            || booking.getRefundsList().stream()
                .anyMatch(refund -> refund.getState() == RefundRecord.State.STATE_DUE));
  }

  /** Whether {@link #indexReversals} needs the booking. Once it does, it always will. */
  static boolean isIndexed(BookingRecord booking) {
    return booking.getReversalsCount() > 0
        || booking.hasPayerStanding()
        || booking.hasEndedLinksToPassOn();
  }

  /** Takes each state of a booking in turn; the last one counts. */
  public void indexReversals(BookingRecord booking) {
    if (!isIndexed(booking)) {
      return;
    }
    if (booking.getEndedLinksToPassOn() > 0 || !PaymentStandings.uninformed(booking).isEmpty()) {
      toPassOn.add(sharedKeyOf.apply(booking));
    } else {
      toPassOn.remove(BookingTable.keyOf(booking));
    }
    if (!BookingMoney.open(booking).isEmpty()) {
      openReversals.add(sharedKeyOf.apply(booking));
    } else {
      openReversals.remove(BookingTable.keyOf(booking));
    }
  }

  void purged(ResourceKey key) {
    openReversals.remove(key);
  }

  /** Oldest first. */
  List<ResourceKey> pendingKeys() {
    return settlements.stream().map(Pending::key).toList();
  }

  /** Oldest first. */
  public List<BookingRecord> pending(Predicate<String> except, int limit) {
    return oldest(settlements, except, limit);
  }

  /** Oldest first. */
  public List<BookingRecord> pendingCapturesAndVoids(Predicate<String> except, int limit) {
    return oldest(capturesAndVoids, except, limit);
  }

  /** Oldest first. */
  public List<BookingRecord> dueRefunds(Predicate<String> except, int limit) {
    return oldest(dueRefunds, except, limit);
  }

  /** Oldest first. */
  public List<BookingRecord> owedBySite(String siteId, int limit) {
    return oldest(owedBySite.getOrDefault(siteId, new TreeSet<>(OLDEST_FIRST)), _ -> false, limit);
  }

  public int owedBySitesCount() {
    return owedBySite.values().stream().mapToInt(TreeSet::size).sum();
  }

  private List<BookingRecord> oldest(
      TreeSet<Pending> pending, Predicate<String> except, int limit) {
    return pending.stream()
        .map(Pending::key)
        .filter(key -> !except.test(SeatResourceName.booking(key)))
        .limit(limit)
        .map(bookingOf)
        .toList();
  }

  public List<BookingRecord> withOpenReversals(int limit) {
    return openReversals.stream().limit(limit).map(bookingOf).toList();
  }

  public List<BookingRecord> toPassOn(Predicate<String> except, int limit) {
    return toPassOn.stream()
        .filter(key -> !except.test(SeatResourceName.booking(key)))
        .limit(limit)
        .map(bookingOf)
        .toList();
  }

  public Map<SettlementKind, SettlementBacklog> backlog() {
    return backlog(settlements);
  }

  /** Without the refunds that wait for the provider or a dispute, which may take weeks. */
  public Map<SettlementKind, SettlementBacklog> dueBacklog() {
    var due = new TreeSet<>(capturesAndVoids);
    dueRefunds.stream()
        .filter(refund ->
            !BookingMoney.has(
                bookingOf.apply(refund.key()), ReversalRecord.State.STATE_DISPUTE_OPEN))
        .forEach(due::add);
    return backlog(due);
  }

  private Map<SettlementKind, SettlementBacklog> backlog(Set<Pending> some) {
    Map<SettlementKind, SettlementBacklog> all = new EnumMap<>(SettlementKind.class);
    for (var pending : some) {
      var one = new SettlementBacklog(1, pendingSinceMs.applyAsLong(pending.key()));
      pendingKinds(bookingOf.apply(pending.key()))
          .forEach(kind -> all.merge(kind, one, SettlementBacklog::plus));
    }
    return all;
  }

  void clear() {
    settlements.clear();
    capturesAndVoids.clear();
    dueRefunds.clear();
    owedBySite.clear();
    openReversals.clear();
    toPassOn.clear();
  }
}
