package dev.usher.app.catalog;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Lists;
import com.google.type.Money;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.catalog.v1.RefundDestinations;
import dev.usher.app.MoneyCodec;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Refunding;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.RefundTrail.Destination;
import dev.usher.seats.booking.RefundTrail.Share;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds up what the cancellation of an event refunds, and what it takes off open invoices. It reads
 * whole purchases, so its sums are the same before, while and after the bookings are credited. Only
 * the progress of the refunds changes.
 */
final class CancellationTotals {
  /** Keeps each read of the ledger short, since it runs between the entries of the group's log. */
  private static final int BOOKINGS_PER_READ = 50;

  private final SeatGroupView.Event event;
  private final CallContext call;
  private final Map<Destination, Long> sums = new EnumMap<>(Destination.class);
  private final long nowMs;
  private final Set<String> failureReasons = new TreeSet<>();
  private long pendingMinor;
  private long failedMinor;
  private long resendableMinor;

  CancellationTotals(SeatGroupView.Event event, long nowMs, CallContext call) {
    this.event = event;
    this.nowMs = nowMs;
    this.call = call;
  }

  void add(List<Refunding> page) {
    var bookings = page.stream().map(Refunding::booking).toList();
    var purchases = await(PurchaseReader.read(bookings, call.seats(), call.timeout()));
    for (var each : page) {
      var purchase = purchases.of(each.booking());
      var trail = purchase.expectedRefundsOf(each.booking());
      var credit = each.credit();
      add(trail.last(credit.getRefundMinor()), purchase);
      add(trail.unpaid(credit.getAmountMinor() - credit.getRefundMinor()), purchase);
    }
    var credited =
        page.stream()
            .filter(each -> event.row().hasCancellation() && each.credit().getSeatIdsCount() == 0)
            .toList();
    for (var some : Lists.partition(credited, BOOKINGS_PER_READ)) {
      for (var record : call.readStale(event.eventId(), view -> creditsOf(some, view))) {
        var ref = BookingRefs.of(event.eventId(), record.getBookingId());
        var purchase = purchases.find(ref).orElseThrow();
        var trail = purchase.expectedRefundsOf(purchase.member(ref).orElseThrow());
        add(trail.withUnpaid(record), purchase);
      }
    }
  }

  private List<LedgerRecord> creditsOf(List<Refunding> some, SeatGroupView view) {
    return some.stream()
        .flatMap(each ->
            view.ledger().ofBooking(event.eventId(), each.booking().getBookingId()).stream())
        .filter(record -> record.getActor() == LedgerRecord.Actor.ACTOR_EVENT_CANCELLATION)
        .toList();
  }

  private void add(List<Share> shares, Purchase purchase) {
    for (var share : shares) {
      var way = plannedWay(share, purchase);
      sums.merge(way, share.minor(), Long::sum);
      if (way == Destination.PROVIDER) {
        addProgress(share);
      }
    }
  }

  private void addProgress(Share share) {
    if (share.destination() == Destination.PROVIDER && share.isDue()) {
      pendingMinor += share.minor();
    } else if (share.destination() == Destination.OWED) {
      failedMinor += share.minor();
      failureReasons.addAll(FailedRefunds.reasons(share.payer()));
      if (FailedRefunds.resendable(share.payer(), nowMs).contains(share.refund())) {
        resendableMinor += share.minor();
      }
    }
  }

  /** A refund stays in the sum of its first way, also if it fails or staff pay it since. */
  private static Destination plannedWay(Share share, Purchase purchase) {
    return switch (share.destination()) {
      case OWED -> wayOfFailed(share);
      case SETTLED ->
          switch (BookingPayments.methodOf(share.refund())) {
            case METHOD_CARD -> wayOfFailed(share);
            case METHOD_SITE -> Destination.SITE;
            // What had gone back at the provider before is not refunded by the cancellation.
            case METHOD_OTHER -> Destination.SETTLED;
            default -> Destination.COUNTER;
          };
      // An exchange without pay_later does not trace its refunds, but its old tickets were paid.
      case ORDER, OLD_TICKETS -> {
        if (SiteMoney.payment(purchase.first()).isPresent()) {
          yield Destination.SITE;
        }
        yield BookingPayments.takenAtProvider(purchase.first()) > 0
            ? Destination.PROVIDER
            : Destination.COUNTER;
      }
      case PROVIDER, SITE, SPENT_VOUCHER, CREDIT, COUNTER, UNPAID, WITHHELD -> share.destination();
    };
  }

  private static Destination wayOfFailed(Share share) {
    return FailedRefunds.isTooOld(share.payer(), share.refund())
        ? Destination.OWED
        : Destination.PROVIDER;
  }

  CancelEventResponse addTo(CancelEventResponse response) {
    var totals = response.toBuilder();
    if (event.row().hasCancellation()) {
      totals
          .getProgressBuilder()
          .setPending(MoneyCodec.toProto(pendingMinor, event.currency()))
          .setFailed(MoneyCodec.toProto(failedMinor, event.currency()))
          .setResendable(MoneyCodec.toProto(resendableMinor, event.currency()))
          .addAllFailureReasons(failureReasons);
    }
    return totals
        .setDestinations(
            RefundDestinations.newBuilder()
                .setCards(sum(Destination.PROVIDER))
                .setSites(sum(Destination.SITE))
                .setVouchers(sum(Destination.SPENT_VOUCHER, Destination.CREDIT))
                .setCounter(sum(Destination.COUNTER))
                .setOutside(sum(Destination.OWED)))
        .setOffInvoices(sum(Destination.UNPAID))
        .build();
  }

  private Money sum(Destination... ways) {
    long minor = Stream.of(ways).mapToLong(way -> sums.getOrDefault(way, 0L)).sum();
    return MoneyCodec.toProto(minor, event.currency());
  }
}
