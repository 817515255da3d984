package dev.usher.app.exchange;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitAll;

import com.google.protobuf.ByteString;
import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.exchange.v1.ExchangeServiceGrpc;
import dev.usher.api.exchange.v1.ExchangeSums;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.app.MoneyCodec;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.booking.HolderViews;
import dev.usher.app.booking.MakeUps;
import dev.usher.app.booking.Nights;
import dev.usher.app.booking.Payouts;
import dev.usher.app.booking.SeatRequests;
import dev.usher.app.booking.TicketCodeService;
import dev.usher.app.booking.TicketKinds;
import dev.usher.app.counter.NewInvoice;
import dev.usher.app.counter.TillPayment;
import dev.usher.app.party.Successor;
import dev.usher.app.seatmap.LostSeats;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.exchange.ExchangeOrder;
import dev.usher.booking.exchange.ExchangeSaga;
import dev.usher.booking.order.FreeChange;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CancelledNights;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.exchange.ExchangeParts;
import dev.usher.seats.exchange.ExchangePrice;
import dev.usher.seats.exchange.ExchangeSale;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.ExchangeCommand;
import dev.usher.seats.proto.ExchangeOffer;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SellTickets;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Exchanges tickets. */
public record ExchangeRpcHandler(
    BookingCoordinator bookings,
    TicketCodeService ticketCodes,
    Payouts payouts,
    Environment environment) {

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ExchangeServiceGrpc.getMoveTicketMethod(), MoveRpcHandler::move);
    rpcs.unary(ExchangeServiceGrpc.getExchangeTicketsMethod(), this::exchange);
  }

  /**
   * What one old booking would give and get.
   *
   * @param locked the old booking after its lock
   */
  private record Quoted(ExchangeOrder order, BookingRecord locked, ExchangeSale sale) {
    ExchangePrice price() {
      return sale.price();
    }
  }

  private ExchangeTicketsResponse exchange(ExchangeTicketsRequest in, CallContext call) {
    var lock = parseLock(in, call);
    var newBooking = lock.getLock().getNewBooking();
    boolean paysOut = in.hasPayout() && !in.getValidateOnly();
    if (paysOut && (in.getAdd() || in.getMakeUp())) {
      call.fields().add("payout", "does not go with add or make_up");
    }
    var terms = parseTerms(in, newBooking.getEventId(), call);
    var payment =
        Optional.of(in)
            .filter(ExchangeTicketsRequest::hasTender)
            .map(paid -> TillPayment.parse(paid.getTender(), call.fields()));
    call.check();
    var locks = locksOf(in, lock, call);
    var payoutId =
        paysOut
            ? payouts.idOf(
                in.getPayout(), BookingRefs.name(locks.getFirst().getLock().getNewBooking()), call)
            : "";
    call.check();
    payment.ifPresent(paid -> terms.addAllPayments(paid.payments()).setShift(paid.findShift(call)));
    if (!in.getValidateOnly() && (in.getAdd() || in.getPayLater())) {
      NewInvoice.dueOf(lock.getBooking(), call).ifPresent(terms::setDue);
    }
    LostSeats.requireNone(terms.getSeats(), call);
    terms.setSeats(SeatRequests.spell(terms.getSeats().toBuilder(), call));
    var orders = locks.stream().map(each -> orderOf(each, payoutId, terms.build(), call)).toList();
    if (in.getAdd()) {
      return add(in, orders.getFirst(), call);
    }
    if (in.getMakeUp()) {
      MakeUps.require(lock.getBooking(), call.userId(), call);
    }
    orders = withFreeSeats(orders, call);
    if (in.getValidateOnly()) {
      return preview(quote(orders, call), call);
    }
    // A repeated call that finds its sale completes the first.
    if (paysOut && call.readBooking(orders.getFirst().newBooking()).isEmpty()) {
      requirePayout(in, quote(orders, call), call);
    }
    orders = orders.stream().map(order -> passOn(order, call)).toList();
    var response = run(orders, lock.getBooking(), call);
    return paysOut ? payOut(in, orders, lock.getBooking(), response, call) : response;
  }

  private static List<ExchangeCommand> locksOf(
      ExchangeTicketsRequest in, ExchangeCommand lock, CallContext call) {
    if (in.getAdd() || in.getMakeUp()) {
      return List.of(lock);
    }
    var newEventId = lock.getLock().getNewBooking().getEventId();
    var night = new NightLocks(lock, old -> newBookingOf(old.getBookingId(), newEventId, in, call));
    var seatIds = lock.getLock().getSeatIdsList();
    return call.readBooking(lock.getBooking())
        .filter(named -> in.getWholeNight() || Nights.mayBeElsewhere(seatIds, named))
        .map(named -> night.divide(named, call))
        .orElse(List.of(lock));
  }

  /** No exchange has the empty request id, so a preview never finds an earlier one. */
  private static BookingRef newBookingOf(
      String oldId, String newEventId, ExchangeTicketsRequest in, CallContext call) {
    var requestId = in.getValidateOnly() ? "" : in.getRequestId();
    return BookingRefs.of(
        newEventId, ResourceIds.exchangeId(call.userId(), oldId, newEventId, requestId));
  }

  private static ExchangeOrder orderOf(
      ExchangeCommand lock, String payoutId, SellTickets terms, CallContext call) {
    var own = terms.toBuilder();
    call.readBooking(lock.getBooking())
        .ifPresent(old -> passTermsOn(old, own.getExchangeBuilder()));
    return new ExchangeOrder(
        lock.toBuilder().setLock(lock.getLock().toBuilder().setPayoutId(payoutId)).build(),
        own.build());
  }

  /** Gives the new booking the old one's address and details, and its tickets' links. */
  private static ExchangeOrder passOn(ExchangeOrder order, CallContext call) {
    var old = call.readBooking(order.oldBooking()).orElse(null);
    if (old == null) {
      return order;
    }
    var successor = new Successor(old, call);
    successor.passOn(order.newBooking());
    var links = successor.links(old.getLinesList());
    return new ExchangeOrder(order.lock(), order.terms().toBuilder().addAllReplaced(links).build());
  }

  private void requirePayout(ExchangeTicketsRequest in, List<Quoted> parts, CallContext call) {
    if (sum(parts, part -> part.price().refundMinor()) == 0) {
      throw ApiErrors.of(
          ErrorReason.NO_PAYOUT_DUE,
          "The exchange refunds nothing, so it was not made; leave out the payout.",
          Map.of("name", in.getName()));
    }
    payouts.requirePossible(in.getPayout(), afterExchange(parts), openMinor(parts), call);
  }

  private ExchangeTicketsResponse payOut(
      ExchangeTicketsRequest in,
      List<ExchangeOrder> orders,
      BookingRef named,
      ExchangeTicketsResponse made,
      CallContext call) {
    // Nothing is owed until the old tickets are returned.
    for (var order : orders) {
      if (Exchanges.find(readBack(order.oldBooking(), call), order.newBooking())
          .filter(ExchangeRecord::getLocked)
          .isPresent()) {
        throw ApiErrors.outcomeUnknown();
      }
    }
    var response = made.toBuilder();
    payouts
        .pay(in.getPayout(), BookingRefs.name(orders.getFirst().newBooking()), call)
        .ifPresent(response::setPaidOut);
    return response.setOldBooking(show(readBack(named, call), call)).build();
  }

  private static BookingRecord readBack(BookingRef ref, CallContext call) {
    return ApiErrors.readBack(() -> call.readBooking(ref)).orElseThrow();
  }

  private static Booking show(BookingRecord booking, CallContext call) {
    return HolderViews.of(booking, call.userId(), true).orElseThrow();
  }

  /** Returns the old bookings as an exchange with a refund would leave them. */
  private List<BookingRecord> afterExchange(List<Quoted> parts) {
    return parts.stream()
        .map(part ->
            Purchase.afterExchange(
                part.locked(),
                part.order().newBooking(),
                part.price().carriedMinor(),
                environment.millis()))
        .toList();
  }

  /** Returns what the new bookings would leave to pay. */
  private static long openMinor(List<Quoted> parts) {
    return sum(parts, part -> part.sale().openMinor());
  }

  private static <T> long sum(List<T> all, ToLongFunction<T> minor) {
    return all.stream().mapToLong(minor).sum();
  }

  private BookingRecord previewLock(ExchangeOrder order, CallContext call) {
    return read(
            order.oldBooking().getEventId(),
            view -> view.exchanges().previewLock(order.lock(), view.timeMs()),
            call)
        .getBooking();
  }

  /**
   * Names the new seats that the subscriber's free change covers. The sale takes their prices from
   * the locked tickets.
   */
  private static List<ExchangeOrder> withFreeSeats(List<ExchangeOrder> orders, CallContext call) {
    var olds =
        orders.stream().flatMap(each -> call.readBooking(each.oldBooking()).stream()).toList();
    if (olds.size() < orders.size() || olds.stream().noneMatch(BookingRecord::getNoReturn)) {
      return orders;
    }
    var given =
        IntStream.range(0, orders.size()).mapToObj(i -> given(orders.get(i), olds.get(i))).toList();
    var seats = orders.getFirst().seatsFor(given.stream().flatMap(List::stream).toList());
    var eventId = seats.getEventId();
    var quote =
        call.read(eventId, view -> view.counter().quote(seats, view.revision(), view.timeMs()));
    if (quote.hasRefusal()) {
      // A repeated call finds its seats sold, and has the outcome of the first.
      if (call.readBooking(orders.getFirst().newBooking()).isPresent()) {
        return orders;
      }
      throw ApiErrors.refusal(quote.getRefusal());
    }
    var hold = quote.getDone().getHold();
    var unpaired = new ArrayList<>(hold.getLinesList());
    var changed = new ArrayList<ExchangeOrder>();
    for (int i = 0; i < orders.size(); i++) {
      var terms = orders.get(i).terms().toBuilder();
      for (var pair : freePairs(olds.get(i), given.get(i), eventId, List.copyOf(unpaired), call)) {
        unpaired.remove(pair.line());
        terms
            .getExchangeBuilder()
            .addFreeSeatsBuilder()
            .setSeatId(pair.line().getSeatId())
            .setOldSeatId(pair.old().getSeatId());
      }
      if (seats.hasBest() || seats.getStandingCount() > 0) {
        terms
            .getSeatsBuilder()
            .clearBest()
            .clearStanding()
            .clearSeatIds()
            .addAllSeatIds(hold.getSeatIdsList());
      }
      changed.add(new ExchangeOrder(orders.get(i).lock(), terms.build()));
    }
    return changed;
  }

  /** Returns the tickets that an old booking gives. A repeated call finds them in its own lock. */
  private static List<TicketLine> given(ExchangeOrder order, BookingRecord old) {
    var named = order.lock().getLock().getSeatIdsList();
    var left =
        order.lock().getLock().getMakeUp() ? CancelledNights.lines(old) : Reservations.lines(old);
    return Exchanges.find(old, order.newBooking())
        .map(own -> Exchanges.lines(old, own))
        .orElse(left)
        .stream()
        .filter(line -> named.isEmpty() || named.contains(line.getSeatId()))
        .toList();
  }

  private ExchangeTicketsResponse add(
      ExchangeTicketsRequest in, ExchangeOrder order, CallContext call) {
    var eventId = order.oldBooking().getEventId();
    if (!eventId.equals(order.newBooking().getEventId())
        || in.getSeatsCount() > 0
        || in.getKeepTerms()
        || in.getMakeUp()
        || in.getWaive()) {
      call.fields()
          .add(
              "add",
              "needs the old booking's event, and none of seats, keep_terms, make_up and waive");
    }
    call.check();
    var old =
        call.readBooking(order.oldBooking())
            .filter(found -> !found.getUserId().isEmpty())
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    var command = order.addition(old);
    var response = ExchangeTicketsResponse.newBuilder();
    if (in.getValidateOnly()) {
      require(ExchangeSale.checkAddition(old));
      var price = quote(command, call).getFirst().price();
      long paid = BalanceMessages.paidByRefund(old, price.paymentMinor(), call);
      var sums = sums(List.of(price), eventId, old.getCurrency(), 0);
      return response.setSums(withRefund(sums, paid, price.paymentMinor())).build();
    }
    new Successor(old, call).passOn(order.newBooking());
    var sold =
        call.propose("", SeatCommand.newBuilder().setSellTickets(command).build()).getBooking();
    var joined = ApiErrors.readBack(() -> call.readBooking(order.oldBooking())).orElse(old);
    var price = ExchangePrice.asSold(sold, ExchangeRecord.getDefaultInstance());
    return response
        .setSums(sums(List.of(price), eventId, old.getCurrency(), 0))
        .setOldBooking(show(joined, call))
        .setNewBooking(ticketCodes.sign(show(sold, call), call.timeout()))
        .build();
  }

  /**
   * The new tickets keep the series of the old ones. They cannot be returned if the old ones
   * cannot, or an exchange and a return would do what a return may not.
   */
  private static void passTermsOn(BookingRecord old, ExchangeOffer.Builder offer) {
    offer.setNoReturn(old.getNoReturn());
    var seriesId = Subscriptions.seriesOf(old);
    if (!seriesId.isEmpty()) {
      offer.getMarkBuilder().setSeriesId(seriesId);
    }
  }

  private static ExchangeCommand parseLock(ExchangeTicketsRequest in, CallContext call) {
    var old = ResourceNames.parseEventResource(in.getName(), "bookings", "name", call.fields());
    var newEventId = ResourceNames.parse(in.getNewEvent(), "events", "new_event", call.fields());
    if (!in.getValidateOnly()) {
      call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    }
    byte[] digest = RequestIds.sha256(HexFormat.of().formatHex(in.toByteArray()));
    var command = ExchangeCommand.newBuilder().setBooking(BookingRefs.of(old.eventId(), old.id()));
    var lock =
        command
            .getLockBuilder()
            .setNewBooking(newBookingOf(old.id(), newEventId, in, call))
            .setStaffUserId(call.userId())
            .setMakeUp(in.getMakeUp())
            .setReason(call.fields().lines("reason", in.getReason(), SeatLimits.MAX_TEXT_LENGTH))
            .setOrderDigest(ByteString.copyFrom(digest, 0, SeatLimits.MAX_ORDER_DIGEST_BYTES));
    if (in.getSeatsCount() > 0) {
      lock.addAllSeatIds(
          ResourceNames.parseSeats(in.getSeatsList(), old.eventId(), "seats", call.fields()));
    }
    if (in.getWaive() && lock.getReason().isEmpty() && !in.getValidateOnly()) {
      call.fields().add("reason", "is required to waive a difference", ViolationCode.REQUIRED);
    }
    lock.setPayLater(in.getPayLater());
    return command.build();
  }

  private static SellTickets.Builder parseTerms(
      ExchangeTicketsRequest in, String eventId, CallContext call) {
    var terms =
        SellTickets.newBuilder()
            .setSeats(SeatRequests.ofSale(eventId, in.getChoice(), in.getHold(), call));
    boolean keepsTerms = !in.getAdd() && (!in.hasKeepTerms() || in.getKeepTerms());
    var offer = terms.getExchangeBuilder().setWaive(in.getWaive()).setKeepTerms(keepsTerms);
    if (keepsTerms && terms.getSeats().getKindIdsCount() == 0) {
      // Kinds that are all `full` are otherwise left out, and so would give way to the old ones.
      terms
          .getSeatsBuilder()
          .addAllKindIds(Collections.nCopies(in.getChoice().getKindIdsCount(), ""));
    }
    if (in.getWaive() && in.hasTender()) {
      call.fields().add("waive", "give either tender or waive");
    }
    if (in.hasExpectedDifference()) {
      offer.setExpectedDifferenceMinor(
          MoneyCodec.parseSigned(in.getExpectedDifference(), "expected_difference", call.fields()));
    }
    return terms;
  }

  private ExchangeTicketsResponse preview(List<Quoted> parts, CallContext call) {
    var first = parts.getFirst();
    var currency = first.locked().getCurrency();
    var sums =
        sums(
            parts.stream().map(Quoted::price).toList(),
            first.order().newBooking().getEventId(),
            currency,
            sum(parts, part -> laterPayout(part.locked(), part.price())));
    boolean refunds = sum(parts, part -> part.price().refundMinor()) > 0;
    long payment = sum(parts, part -> part.price().paymentMinor());
    if (first.order().lock().getLock().getPayLater() && payment > 0) {
      // The refund of one booking pays the others' unpaid tickets first, and then their surcharge.
      long unpaid = refunds ? Math.max(0, openMinor(parts) - payment) : 0;
      var changed = refunds ? afterExchange(parts) : List.of(first.locked());
      long paid = BalanceMessages.paidByRefund(changed, unpaid + payment, call) - unpaid;
      sums = withRefund(sums, paid, payment);
    }
    var response = ExchangeTicketsResponse.newBuilder();
    if (refunds) {
      payouts.payable(afterExchange(parts), openMinor(parts), call).ifPresent(response::setPayable);
    }
    boolean isFree = parts.stream().allMatch(part -> isFreeChange(part, call));
    return response.setSums(sums.toBuilder().setFreeChange(isFree)).build();
  }

  private static boolean isFreeChange(Quoted part, CallContext call) {
    var given = given(part.order(), part.locked());
    var lines = part.price().lines();
    var eventId = part.order().newBooking().getEventId();
    return !part.order().lock().getLock().getMakeUp()
        && lines.size() == given.size()
        && freePairs(part.locked(), given, eventId, lines, call).size() == given.size();
  }

  /** Adds how much of the payment a waiting refund of the purchase pays. */
  private static ExchangeSums withRefund(ExchangeSums sums, long paidMinor, long paymentMinor) {
    var currency = sums.getPayment().getCurrencyCode();
    return paidMinor <= 0
        ? sums
        : sums.toBuilder()
            .setPaidByRefund(MoneyCodec.toProto(paidMinor, currency))
            .setLeftToPay(MoneyCodec.toProto(paymentMinor - paidMinor, currency))
            .build();
  }

  private List<Quoted> quote(List<ExchangeOrder> orders, CallContext call) {
    var locked = orders.stream().map(order -> previewLock(order, call)).toList();
    var sales = quote(ExchangeOrder.sale(orders, locked), call);
    return IntStream.range(0, orders.size())
        .mapToObj(i -> new Quoted(orders.get(i), locked.get(i), sales.get(i)))
        .toList();
  }

  private List<ExchangeSale> quote(SellTickets command, CallContext call) {
    var choice = command.getSeats();
    var quote =
        read(
            choice.getEventId(),
            view -> view.counter().quote(choice, view.revision(), view.timeMs()),
            call);
    require(ExchangeParts.check(quote.getHold(), command));
    var sales =
        ExchangeParts.of(quote.getHold(), command).stream().map(ExchangeParts.Part::sale).toList();
    sales.forEach(sale -> require(sale.checkPrice()));
    return sales;
  }

  private static void require(Optional<Refusal> check) {
    if (check.isPresent()) {
      throw ApiErrors.refusal(check.get());
    }
  }

  /** The caller has just read both groups linearizably. */
  private static List<FreeChange.Pair> freePairs(
      BookingRecord old,
      List<TicketLine> given,
      String eventId,
      List<TicketLine> lines,
      CallContext call) {
    var switchedOff = call.read(BookingName.ORDERS, FreeChange::switchedOff);
    var change =
        call.readStale(old.getEventId(), view -> new FreeChange(old, given, switchedOff, view));
    return change.pair(call.readStale(eventId, view -> FreeChange.tickets(eventId, lines, view)));
  }

  private Done read(String eventId, Function<SeatGroupView, SeatResult> query, CallContext call) {
    var result = call.read(eventId, query);
    if (result.hasRefusal()) {
      throw ApiErrors.refusal(result.getRefusal());
    }
    return result.getDone();
  }

  private ExchangeTicketsResponse run(
      List<ExchangeOrder> orders, BookingRef named, CallContext call) {
    var patience = call.timeout().dividedBy(2);
    var made = await(new ExchangeSaga(call.seats(), patience).run(orders));

    // Tries the refund of a surplus once, and leaves it to recovery if that takes long.
    var olds =
        awaitAll(
            made.stream()
                .map(ExchangeSaga.Exchanged::oldBooking)
                .map(old -> environment.orElseAfter(bookings.refund(old), patience, old))
                .toList());
    var prices = new ArrayList<ExchangePrice>();
    var shown = new ArrayList<Booking>();
    long payout = 0;
    for (int i = 0; i < made.size(); i++) {
      var old = olds.get(i);
      var sold = made.get(i).newBooking();
      var exchange = Exchanges.find(old, BookingRefs.of(sold)).orElseThrow();
      var price = ExchangePrice.asSold(sold, exchange);
      payout +=
          exchange.getLocked()
              ? laterPayout(old, price)
              : Math.min(
                  price.refundMinor(), Balance.shareOf(old).get(Balance.Line.OWED_AT_COUNTER));
      prices.add(price);
      shown.add(ticketCodes.sign(show(sold, call), call.timeout()));
    }
    var old =
        olds.stream()
            .filter(each -> BookingRefs.of(each).equals(named))
            .findFirst()
            .orElseGet(() -> readBack(named, call));
    var eventId = orders.getFirst().newBooking().getEventId();
    return ExchangeTicketsResponse.newBuilder()
        .setOldBooking(show(old, call))
        .setSums(sums(prices, eventId, old.getCurrency(), payout))
        .setNewBooking(shown.getFirst().toBuilder().addAllNight(shown.subList(1, shown.size())))
        .build();
  }

  /** What the old booking will owe at the counter once its tickets are returned. */
  private static long laterPayout(BookingRecord old, ExchangePrice price) {
    return BookingPayments.divide(old, price.refundMinor()).stream()
        .filter(refund -> refund.getState() == RefundRecord.State.STATE_AT_COUNTER)
        .mapToLong(RefundRecord.Builder::getAmountMinor)
        .sum();
  }

  private static ExchangeSums sums(
      List<ExchangePrice> prices, String eventId, String currency, long payoutMinor) {
    Function<ToLongFunction<ExchangePrice>, Money> total =
        minor -> MoneyCodec.toProto(sum(prices, minor), currency);
    var sums =
        ExchangeSums.newBuilder()
            .setOldValue(total.apply(ExchangePrice::valueMinor))
            .setNewTotal(total.apply(ExchangePrice::totalMinor))
            .setDifference(total.apply(ExchangePrice::differenceMinor))
            .setPayment(total.apply(ExchangePrice::paymentMinor))
            .setWaived(total.apply(ExchangePrice::waivedMinor))
            .setRefund(total.apply(ExchangePrice::refundMinor))
            .setPayout(MoneyCodec.toProto(payoutMinor, currency));
    BalanceMessages.set(sums::setOffInvoice, sum(prices, ExchangePrice::offInvoiceMinor), currency);
    prices.stream()
        .flatMap(price -> price.lines().stream())
        .forEach(line -> sums.addNewPrices(TicketKinds.toProto(eventId, currency, line)));
    return sums.build();
  }
}
