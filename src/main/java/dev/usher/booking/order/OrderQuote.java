package dev.usher.booking.order;

import dev.usher.booking.BookingRefusals;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.error.ErrorReason;
import dev.usher.payment.stripe.StripeCurrency;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.booking.TicketLinks;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.subscription.SubscriptionReader;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Prices a basket, and decides what pays for it: old tickets, then vouchers, then money. It only
 * reads, so the log checks each amount again.
 */
public final class OrderQuote {
  private final Basket basket;

  private final OpenOrder.Builder order;
  private final OrderTerms.Builder terms;
  private final Map<String, List<SubscriptionPrice.Evening>> bySeries = new TreeMap<>();

  /** The dates that were over when a subscriber joined, by id. */
  private final Map<String, SeatGroupView.Event> skipped = new HashMap<>();

  /** A hold that old tickets may pay at another price. */
  private record Single(OrderPart.Builder part, HoldRecord hold, List<FreeChange.Ticket> tickets) {}

  private final List<Single> singles = new ArrayList<>();
  private Set<String> withoutFreeChange = Set.of();

  /** The reserved dates of subscriptions that the order takes over from a duplicate of its user. */
  private final List<BookingRecord> takenOver = new ArrayList<>();

  /** The tickets that the order takes in exchange, and their booking. */
  private List<FreeChange.Ticket> given = List.of();

  private BookingRecord old = BookingRecord.getDefaultInstance();

  private OrderQuote(Basket basket) {
    this.basket = basket;

    this.order = basket.draft();
    this.terms = order.getTermsBuilder();
  }

  /** The command that opens the order, or that records why it cannot be made. */
  public static CompletionStage<OpenOrder> of(Basket basket, SeatSteps log) {
    var wanted = basket.wanted();
    var quote = new OrderQuote(basket);
    var refusal = CompletableFuture.completedStage(Optional.<Refusal>empty());
    for (var part : quote.terms.getPartsBuilderList()) {
      refusal =
          orRead(refusal, log, part.getBooking().getEventId(), view -> quote.price(part, view));
    }
    var held = refusal;
    refusal =
        held.thenCompose(any ->
            quote.bySeries.isEmpty()
                ? held
                : orRead(
                    quote.readSkipped(held, log),
                    log,
                    BookingName.ORDERS,
                    quote::priceSubscriptions));
    if (wanted.hasOldTickets()) {
      refusal = orRead(refusal, log, BookingName.ORDERS, quote::readSwitches);
      refusal =
          orRead(
              refusal, log, wanted.getOldTickets().getBooking().getEventId(), quote::spendTickets);
    }
    for (var id : basket.voucherIds()) {
      var before = refusal;
      refusal =
          before.thenCompose(found -> found.isPresent() ? before : quote.spendVoucher(id, log));
    }
    return refusal.thenCompose(found ->
        found
            .or(quote::checkMoney)
            .map(why -> CompletableFuture.completedStage(basket.refused(why)))
            .orElseGet(
                () -> quote.passLinksOn(log).thenCompose(done -> quote.withSubscriptions(log))));
  }

  /** Lets the new tickets stand for what a subscriber's old ones did. */
  private CompletionStage<Void> passLinksOn(SeatSteps log) {
    return new SubscriptionReader(log.seats(), log.timeout())
        .links(old, given.stream().map(FreeChange.Ticket::asLink).toList())
        .thenAccept(replaced -> {
          if (replaced.isEmpty()) {
            return;
          }
          var next = singles.stream().flatMap(each -> each.tickets().stream());
          var links =
              TicketLinks.passOn(replaced, next.map(FreeChange.Ticket::asLink).toList()).iterator();
          for (var single : singles) {
            var part = single.part();
            for (var line : single.hold().getLinesList()) {
              part.addLinks(TicketLinks.inPart(part, line.getSeatId(), links.next()));
            }
          }
        });
  }

  /** Adds the rows that the order writes once it is paid or kept. */
  private CompletionStage<OpenOrder> withSubscriptions(SeatSteps log) {
    if (bySeries.isEmpty() && takenOver.isEmpty()) {
      return CompletableFuture.completedStage(order.build());
    }
    var sale = new SubscriptionSale(basket, new SubscriptionReader(log.seats(), log.timeout()));
    return sale.write(bySeries, takenOver)
        .thenApply(write -> order.setTerms(terms.setSubscriptionWrite(write)).build());
  }

  /**
   * Runs a step on a linearizable read, unless an earlier step was refused. The steps run one after
   * the other, since each adds to the same builder.
   */
  private static CompletionStage<Optional<Refusal>> orRead(
      CompletionStage<Optional<Refusal>> before,
      SeatSteps log,
      String eventId,
      Function<SeatGroupView, Optional<Refusal>> step) {
    return before.thenCompose(refusal ->
        refusal.isPresent() ? before : log.seats().groupOf(eventId).read(step, log.timeout()));
  }

  private Optional<Refusal> price(OrderPart.Builder part, SeatGroupView view) {
    holdOf(part, view).map(HoldRecord::getSeriesId).ifPresent(part::setSeriesId);
    var lock = OrderSaga.lockOf(basket.orderId(), basket.userId(), basket.wanted(), part.build());
    var found = view.orders().previewLock(lock.build(), view.revision(), view.timeMs());
    if (found.hasRefusal()) {
      return Optional.of(OrderSaga.naming(part.build(), found.getRefusal()));
    }
    if (part.getReservation()) {
      var reservation = found.getDone().getBooking();
      part.setAmountMinor(CounterMoney.paymentDue(reservation))
          .setSeatCount(reservation.getSeatIdsCount())
          .setSeriesId(reservation.getSeriesId())
          .setNoReturn(reservation.getNoReturn());
      if (!reservation.getSeriesId().isEmpty()
          && !reservation.getUserId().equals(basket.userId())) {
        takenOver.add(reservation);
      }
      return takeCurrency(reservation.getCurrency());
    }
    var hold = found.getDone().getHold();
    part.setAmountMinor(TicketLines.left(Subscriptions.linesOf(part.build(), hold)))
        .setSeatCount(hold.getSeatIdsCount());
    // The dates of a lapsed subscription come with their agreed shares.
    if (!hold.getSeriesId().isEmpty() && part.getSharesCount() == 0) {
      bySeries
          .computeIfAbsent(hold.getSeriesId(), id -> new ArrayList<>())
          .add(SubscriptionPrice.Evening.of(part, hold, view));
    } else if (terms.hasOldTickets()) {
      singles.add(
          new Single(part, hold, FreeChange.tickets(hold.getEventId(), hold.getLinesList(), view)));
    }
    return takeCurrency(hold.getCurrency());
  }

  /**
   * Returns the part's hold, even if it has ended. Without its series, an ended hold would be
   * refused as a date that is ordered alone.
   */
  private Optional<HoldRecord> holdOf(OrderPart.Builder part, SeatGroupView view) {
    var eventId = part.getBooking().getEventId();
    return view.holdStatus(eventId, part.getHoldId(), basket.userId()).orElse(null)
            instanceof SeatGroupView.HoldStatus.Ended(var hold)
        ? Optional.of(hold)
        : view.hold(eventId, part.getHoldId());
  }

  private CompletionStage<Optional<Refusal>> readSkipped(
      CompletionStage<Optional<Refusal>> before, SeatSteps log) {
    var ids =
        bySeries.values().stream()
            .flatMap(List::stream)
            .flatMap(date -> date.hold().getSkippedEventIdsList().stream());
    var refusal = before;
    for (var id : ids.distinct().toList()) {
      refusal =
          orRead(
              refusal,
              log,
              id,
              view -> {
                view.event(id).ifPresent(event -> skipped.put(id, event));
                return Optional.empty();
              });
    }
    return refusal;
  }

  private Optional<Refusal> priceSubscriptions(SeatGroupView view) {
    for (var held : bySeries.entrySet()) {
      var series = view.orders().series(held.getKey()).orElse(null);
      var refusal =
          series == null
              ? Optional.of(BookingRefusals.notFound(Subscriptions.name(held.getKey())))
              : takeCurrency(series.getCurrency())
                  .or(() -> SubscriptionPrice.apply(series, held.getValue(), skipped, terms));
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return Optional.empty();
  }

  private Optional<Refusal> takeCurrency(String currency) {
    if (order.getCurrency().isEmpty()) {
      order.setCurrency(currency);
    }
    return order.getCurrency().equals(currency)
        ? Optional.empty()
        : Optional.of(
            BookingRefusals.of(
                ErrorReason.ORDER_CURRENCY.name(),
                "One order cannot have "
                    + order.getCurrency()
                    + " and "
                    + currency
                    + "; pay them separately."));
  }

  private Optional<Refusal> readSwitches(SeatGroupView view) {
    withoutFreeChange = FreeChange.switchedOff(view);
    return Optional.empty();
  }

  private Optional<Refusal> spendTickets(SeatGroupView view) {
    var found =
        view.exchanges()
            .previewLock(
                OrderSaga.lockOfTickets(basket.orderId(), basket.userId(), basket.wanted()),
                view.timeMs());
    if (found.hasRefusal()) {
      return Optional.of(found.getRefusal());
    }
    old = found.getDone().getBooking();
    var exchange = Exchanges.find(old, Orders.ref(basket.orderId())).orElseThrow();
    terms
        .getOldTicketsBuilder()
        .clearSeatIds()
        .addAllSeatIds(exchange.getSeatIdsList())
        .setValueMinor(exchange.getValueMinor());
    // New tickets inherit a ban on returns. Otherwise an exchange and then a return would get round
    // it.
    terms
        .getPartsBuilderList()
        .forEach(part -> part.setNoReturn(part.getNoReturn() || old.getNoReturn()));
    for (var part : terms.getPartsBuilderList()) {
      part.getExchangedBuilder()
          .setSeriesId(part.getSeriesId().isEmpty() ? Subscriptions.seriesOf(old) : "");
    }
    var lines = Exchanges.lines(old, exchange);
    given = FreeChange.tickets(old.getEventId(), lines, view);
    var change = new FreeChange(old, lines, withoutFreeChange, view);
    for (var single : singles) {
      var part = single.part().addAllShares(change.take(single.tickets()));
      part.setAmountMinor(TicketLines.left(Subscriptions.linesOf(part.build(), single.hold())));
    }
    spend(Method.METHOD_EXCHANGE, "", exchange.getValueMinor());
    return takeCurrency(old.getCurrency());
  }

  private CompletionStage<Optional<Refusal>> spendVoucher(String id, SeatSteps log) {
    record Read(Optional<VoucherStatus> voucher, long timeMs) {}
    var unknown = Optional.of(BookingRefusals.notFound(VoucherStatus.name(id)));
    return log.seats()
        .groupOf(BookingName.ORDERS)
        .read(view -> new Read(view.orders().voucher(id), view.timeMs()), log.timeout())
        .thenCompose(read ->
            read.voucher().isEmpty()
                ? CompletableFuture.completedStage(unknown)
                : log.seats()
                    .withDispute(read.voucher().get(), log.timeout())
                    .thenApply(voucher -> spend(voucher, read.timeMs())));
  }

  private Optional<Refusal> spend(VoucherStatus voucher, long timeMs) {
    var refusal = voucher.check(1, order.getCurrency(), timeMs);
    if (refusal.isEmpty()) {
      spend(Method.METHOD_VOUCHER, voucher.record().getVoucherId(), voucher.availableMinor());
    }
    return refusal;
  }

  private void spend(Method method, String reference, long availableMinor) {
    long minor =
        Math.min(
            availableMinor, Orders.ticketsMinor(terms) - CounterMoney.sum(terms.getPrepaidList()));
    if (minor > 0) {
      terms.addPrepaidBuilder().setMethod(method).setReference(reference).setAmountMinor(minor);
    }
  }

  private Optional<Refusal> checkMoney() {
    var currency = order.getCurrency();
    long minimum =
        basket.isOnline() && Orders.moneyMinor(terms) > 0
            ? StripeCurrency.minimumMinor(currency)
            : 0;
    while (Orders.moneyMinor(terms) < minimum && terms.getPrepaidCount() > 0) {
      var last = terms.getPrepaidList().getLast();
      long shortfall = minimum - Orders.moneyMinor(terms);
      terms.removePrepaid(terms.getPrepaidCount() - 1);
      spend(last.getMethod(), last.getReference(), last.getAmountMinor() - shortfall);
    }
    var price = new BookingTerms.Price(Orders.moneyMinor(terms), currency);
    if (price.totalMinor() < minimum) {
      return Optional.of(BookingRefusals.belowMinimum(price, minimum));
    }
    var expected = basket.expected();
    return expected.getCurrency().isEmpty()
            || price.equals(new BookingTerms.Price(expected.getMinor(), expected.getCurrency()))
        ? Optional.empty()
        : Optional.of(BookingRefusals.priceChanged(price));
  }
}
