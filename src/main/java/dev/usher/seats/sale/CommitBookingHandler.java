package dev.usher.seats.sale;

import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.GroupVersion;
import dev.usher.seats.core.OrderPrice;
import dev.usher.seats.core.SeatAssignment;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatCore;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.event.TurnRule;
import dev.usher.seats.hold.CompanionRule;
import dev.usher.seats.hold.HoldHandler;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.PromoTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import java.util.List;
import java.util.Optional;

/**
 * Books seats, a hold or a reservation, or rejects the booking. Both are recorded together with the
 * settlement of the authorization: a pending capture or a pending void (G2,
 * docs/internals/bookings.md T4).
 *
 * <p>The first buyer of a seat wins here. Every node applies the log's entries one at a time and in
 * the same order, so a later sale finds the seat {@link SeatAssignment.Taken}, and is rejected.
 */
public final class CommitBookingHandler {
  private sealed interface Decision {}

  /**
   * @param held the seats are in the live hold that the command names
   */
  private record Accepted(
      EventTable.LiveEvent event, List<String> seatIds, boolean held, OrderPrice.Priced price)
      implements Decision {}

  private record Rejected(Refusal refusal) implements Decision {}

  private final GroupVersion version;
  private final EventTable events;
  private final HoldHandler holds;
  private final BookingTable bookings;
  private final AttemptTable attempts;
  private final BookingRejections rejections;
  private final Bookkeeper books;
  private final OrderCommit orders;

  CommitBookingHandler(
      SeatCore core, HoldHandler holds, AttemptTable attempts, BookingRejections rejections) {
    this.version = core.version();
    this.books = core.books();
    this.orders = new OrderCommit(attempts, rejections, books);
    this.attempts = attempts;
    this.rejections = rejections;
    this.events = core.events();
    this.holds = holds;
    this.bookings = core.bookings();
  }

  SeatResult commit(long index, long timeMs, CommitBooking command) {
    var malformed = SeatCommandChecks.order(command);
    if (malformed.isPresent()) {
      return SeatResults.refused(malformed.get());
    }
    var existing = bookings.find(new ResourceKey(command.getEventId(), command.getBookingId()));
    if (existing.isPresent()) {
      return repeat(index, timeMs, existing.get(), command);
    }
    if (Orders.isOrder(command.getEventId())) {
      return orders.commit(index, timeMs, command);
    }
    return switch (decide(index, timeMs, command)) {
      case Accepted accepted -> book(index, timeMs, accepted, command);
      case Rejected(var refusal) -> {
        rejections.reject(index, timeMs, command, requestedSeats(command), refusal);
        yield SeatResults.refused(refusal);
      }
    };
  }

  /** The booking id exists: the command is a repetition, or another order (G7). */
  private SeatResult repeat(
      long index, long timeMs, BookingRecord existing, CommitBooking command) {
    var key = BookingTable.keyOf(existing);
    var name = SeatResourceName.booking(key);
    // The id of a site's booking follows from the site, which may have erased the buyer since.
    boolean isOwner = existing.getUserId().equals(command.getUserId()) || command.hasSitePayment();
    if (isOwner && isOtherOrder(existing, command)) {
      return SeatResults.refused(
          ErrorReason.REQUEST_ID_REUSED,
          name,
          name + " already exists for another order; use another request id.");
    }
    return switch (existing.getState()) {
      case STATE_FENCED, STATE_REJECTED -> {
        if (existing.getState() == State.STATE_REJECTED && !isOwner) {
          yield SeatResults.refused(SeatResults.notFound(name));
        }
        rejections.addPendingVoid(index, timeMs, existing, command);
        yield SeatResults.refused(rejections.refusalOf(existing).orElseThrow());
      }
      case STATE_COMMITTED, STATE_CONFIRMED, STATE_CANCELLED, STATE_RELEASED, STATE_RESERVED ->
          isOwner ? SeatResults.done(existing) : SeatResults.refused(SeatResults.notFound(name));
      case STATE_UNSPECIFIED, UNRECOGNIZED -> throw BookingTable.missingState(key);
    };
  }

  private static boolean isOtherOrder(BookingRecord existing, CommitBooking command) {
    return !BookingRejections.isUnpriced(existing)
        && !existing.getOrderDigest().isEmpty()
        && !command.getOrderDigest().isEmpty()
        && !existing.getOrderDigest().equals(command.getOrderDigest());
  }

  private Decision decide(long index, long timeMs, CommitBooking command) {
    var malformed = checkFields(command);
    if (malformed.isPresent()) {
      return new Rejected(malformed.get());
    }
    var decision = decideSeats(index, timeMs, command);
    return decision instanceof Accepted accepted ? checkPrice(accepted, command) : decision;
  }

  public SeatGroupView.Quote quote(long index, long timeMs, CommitBooking command) {
    if (Orders.isOrder(command.getEventId())) {
      return orders.quote(command);
    }
    var malformed = checkSelection(command);
    if (malformed.isPresent()) {
      return new SeatGroupView.Refused(malformed.get());
    }
    return switch (decideSeats(index, timeMs, command)) {
      case Accepted accepted ->
          new SeatGroupView.Offer(
              accepted.price().totalMinor(),
              accepted.event().currency(),
              accepted.held()
                  ? holds
                      .table()
                      .find(new ResourceKey(command.getEventId(), command.getHoldId()))
                      .map(HoldRecord::getExpireTimeMillis)
                      .orElseThrow()
                  : Long.MAX_VALUE);
      case Rejected(var refusal) -> new SeatGroupView.Refused(refusal);
    };
  }

  /** Checks everything except the total of the command. */
  private Decision decideSeats(long index, long timeMs, CommitBooking command) {
    var decision = decideSale(index, timeMs, command);
    return decision instanceof Accepted accepted ? checkStart(accepted, command) : decision;
  }

  private static Decision checkStart(Accepted accepted, CommitBooking command) {
    return SeatResults.eventMoved(accepted.event().row(), command.getExpectedStartTimeMillis())
        .<Decision>map(Rejected::new)
        .orElse(accepted);
  }

  private Decision decideSale(long index, long timeMs, CommitBooking command) {
    var found = events.find(command.getEventId());
    if (found.isEmpty()) {
      return new Rejected(SeatResults.notFound(SeatResourceName.event(command.getEventId())));
    }
    var event = found.get();
    if (!command.getReservationId().isEmpty()) {
      return decideReservation(event, command);
    }

    var promo = promoOf(command);
    int count = SeatAssignment.count(command.getSeatIdsList(), command.getStandingList());
    var notOnSale =
        command.getHoldId().isEmpty()
            ? holds
                .codes()
                .checkUse(event.id(), command.getPromoKey(), timeMs, count)
                .or(() -> event.checkOnSale(timeMs, promo))
                .or(() -> TurnRule.check(event.row(), command.getHasTurn() || command.getByStaff()))
            : event
                .checkHoldPayable(timeMs, promo)
                .filter(closed -> !isHonoured(event, timeMs, command));
    if (notOnSale.isPresent()) {
      return new Rejected(notOnSale.get());
    }
    return command.getHoldId().isEmpty()
        ? decideSeats(index, timeMs, event, command)
        : decideHold(index, event, command);
  }

  /** The counter has promised these seats and prices, so no rule of the online sale applies. */
  private Decision decideReservation(EventTable.LiveEvent event, CommitBooking command) {
    var reservation = reservationOf(command).orElse(null);
    if (reservation == null) {
      return new Rejected(
          SeatResults.notFound(
              SeatResourceName.booking(new ResourceKey(event.id(), command.getReservationId()))));
    }
    var price =
        new OrderPrice.Priced(
            reservation.getPriceList(),
            Reservations.lines(reservation),
            PromoTerms.getDefaultInstance());
    return event
        .checkNotCancelled()
        .or(() -> Reservations.checkOpen(reservation))
        .or(() ->
            Optional.of(reservation.getSeriesId())
                .filter(id -> !id.isEmpty())
                .map(Subscriptions::notAloneReserved))
        .<Decision>map(Rejected::new)
        .orElseGet(() -> new Accepted(event, reservation.getSeatIdsList(), false, price));
  }

  private Optional<BookingRecord> reservationOf(CommitBooking command) {
    return command.getReservationId().isEmpty()
        ? Optional.empty()
        : bookings
            .find(new ResourceKey(command.getEventId(), command.getReservationId()))
            .filter(found -> found.getUserId().equals(command.getUserId()));
  }

  private boolean isHonoured(EventTable.LiveEvent event, long timeMs, CommitBooking command) {
    return version.has(ClusterFeature.HONOURED_HOLDS)
        && event.honoursHolds(timeMs)
        && holds
            .table()
            .find(AttemptTable.holdOf(command))
            .filter(hold -> !hold.getAtCounter())
            .isPresent();
  }

  /** The terms that the order's hold has, live or ended, or else those of the order's code now. */
  private PromoTerms promoOf(CommitBooking command) {
    if (command.getHoldId().isEmpty()) {
      return holds.codes().terms(command.getEventId(), command.getPromoKey());
    }
    var key = AttemptTable.holdOf(command);
    return holds
        .table()
        .find(key)
        .or(() -> holds.table().findEnded(key))
        .map(HoldRecord::getPromo)
        .orElse(PromoTerms.getDefaultInstance());
  }

  private static Optional<Refusal> checkSelection(CommitBooking command) {
    if (!command.getHoldId().isEmpty() && command.getKindIdsCount() > 0) {
      return SeatCommandChecks.malformed("kind_ids", "a hold has its own");
    }
    if (!command.getHoldId().isEmpty() && !command.getPromoKey().isEmpty()) {
      return SeatCommandChecks.malformed("promo_key", "a hold has its own");
    }
    boolean hasSeats = command.getSeatIdsCount() + command.getStandingCount() > 0;
    if (!command.getReservationId().isEmpty()) {
      return hasSeats || !command.getHoldId().isEmpty()
          ? SeatCommandChecks.malformed("reservation_id", "it has its own seats")
          : SeatCommandChecks.ids("reservation_id", command.getReservationId());
    }
    return command.getHoldId().isEmpty() != hasSeats
        ? SeatCommandChecks.malformed("seat_ids", "exactly one of seat_ids and hold_id is needed")
        : Optional.empty();
  }

  private static Optional<Refusal> checkFields(CommitBooking command) {
    var selection = checkSelection(command);
    if (selection.isPresent()) {
      return selection;
    }
    if (command.getTotalMinor() < 0) {
      return SeatCommandChecks.malformed("total_minor", "must not be negative");
    }
    if (command.getPaymentId().length() > SeatLimits.MAX_ID_LENGTH) {
      return SeatCommandChecks.malformed(
          "payment_id", "at most " + SeatLimits.MAX_ID_LENGTH + " characters");
    }
    boolean needsProvider = command.getTotalMinor() > 0 && !command.hasSitePayment();
    if (command.getPaymentId().isEmpty() == needsProvider) {
      return SeatCommandChecks.malformed("payment_id", "needed exactly when the total is above 0");
    }
    var site = command.getSitePayment();
    return SeatCommandChecks.text("purchase", command.getPurchase().getBuyerOrderNumber())
        .or(() -> SeatCommandChecks.text("site_payment", site.getReference()))
        .or(() -> SeatCommandChecks.text("site_id", site.getSiteId()));
  }

  private Decision decideSeats(
      long index, long timeMs, EventTable.LiveEvent event, CommitBooking command) {
    var named = command.getSeatIdsList();
    var standing = command.getStandingList();
    int count = SeatAssignment.count(named, standing);
    var invalid =
        SeatAssignment.check(event, named, standing, event.seatLimit())
            .or(() -> holds.checkAllSeats(event, command.getUserId(), count));
    if (invalid.isPresent()) {
      return new Rejected(invalid.get());
    }
    return switch (SeatAssignment.named(
        event, named, standing, command.getByStaff(), promoOf(command).getBlock(), List.of())) {
      case SeatAssignment.Unavailable(var refusal) -> new Rejected(refusal);
      // An earlier entry of the log has sold or held one of the seats: the first buyer wins.
      case SeatAssignment.Taken(var taken) ->
          new Rejected(holds.seatsUnavailable(event, taken, index, timeMs));
      case SeatAssignment.Found(var seatIds) ->
          checkCompanions(event, command, seatIds).orElseGet(() -> price(event, command, seatIds));
    };
  }

  private Optional<Decision> checkCompanions(
      EventTable.LiveEvent event, CommitBooking command, List<String> seatIds) {
    return command.getByStaff()
        ? Optional.empty()
        : holds.companions().checkBooking(event, command.getUserId(), seatIds).map(Rejected::new);
  }

  private Decision price(EventTable.LiveEvent event, CommitBooking command, List<String> seatIds) {
    var list =
        attempts
            .find(AttemptTable.keyOf(command))
            .map(attempt -> event.priceList(attempt.getPriceList()))
            .orElseGet(event::priceList);
    var price =
        OrderPrice.of(
            event, list, seatIds, command.getKindIdsList(), command.getByStaff(), promoOf(command));
    return accept(event, seatIds, false, price);
  }

  private static Decision accept(EventTable.LiveEvent event, HoldRecord hold, boolean held) {
    var list = event.priceList(hold.getPriceList());
    var price =
        OrderPrice.of(
            event, list, hold.getSeatIdsList(), hold.getKindIdsList(), true, hold.getPromo());
    return accept(event, hold.getSeatIdsList(), held, price);
  }

  private static Decision accept(
      EventTable.LiveEvent event, List<String> seatIds, boolean held, OrderPrice price) {
    return switch (price) {
      case OrderPrice.Priced priced -> new Accepted(event, seatIds, held, priced);
      case OrderPrice.NotSold(var refusal) -> new Rejected(refusal);
    };
  }

  /** Number of the list by which a new order at an existing event is priced. */
  int currentPriceList(String eventId) {
    return events.get(eventId).priceList().getNumber();
  }

  private Decision decideHold(long index, EventTable.LiveEvent event, CommitBooking command) {
    var key = new ResourceKey(command.getEventId(), command.getHoldId());
    var live = holds.table().find(key);
    var hold = live.or(() -> holds.table().findEnded(key));
    if (hold.isEmpty()) {
      return new Rejected(
          bookings
              .findByHold(key, command.getUserId())
              .map(booking -> SeatResults.holdBooked(booking, index))
              .orElseGet(() -> SeatResults.holdExpired(key.id(), List.of(), index)));
    }
    if (!hold.get().getUserId().equals(command.getUserId()) || hold.get().getAtCounter()) {
      return new Rejected(SeatResults.notFound(SeatResourceName.hold(key)));
    }
    if (hold.get().hasLock()) {
      return new Rejected(SeatResults.holdLocked(hold.get()));
    }
    if (!hold.get().getSeriesId().equals(command.getSeriesId())) {
      return new Rejected(Subscriptions.notAlone(hold.get()));
    }
    List<String> seatIds = hold.get().getSeatIdsList();
    if (live.isPresent()) {
      return checkCompanions(
              event, command, CompanionRule.appliesTo(hold.get()) ? seatIds : List.of())
          .orElseGet(() -> accept(event, hold.get(), true));
    }
    // Before cluster version 5, an expired hold is booked if its seats are still free.
    var taken = event.seats().taken(seatIds, false);
    return taken.isEmpty() && !holds.endsForGood()
        ? accept(event, hold.get(), false)
        : new Rejected(SeatResults.holdExpired(key.id(), taken, index));
  }

  private static Decision checkPrice(Accepted accepted, CommitBooking command) {
    long totalMinor = accepted.price().totalMinor();
    var currency = accepted.event().currency();
    return totalMinor == command.getTotalMinor() && currency.equals(command.getCurrency())
        ? accepted
        : new Rejected(SeatResults.priceChanged(totalMinor, currency));
  }

  private SeatResult book(long index, long timeMs, Accepted accepted, CommitBooking command) {
    var seats = accepted.event().seats();
    var reservation = reservationOf(command);
    if (reservation.isPresent()) {
      seats.bookHeld(accepted.seatIds(), command.getReservationId(), command.getBookingId(), index);
    } else if (accepted.held()) {
      seats.bookHeld(accepted.seatIds(), command.getHoldId(), command.getBookingId(), index);
    } else {
      seats.book(accepted.seatIds(), command.getBookingId(), index);
    }
    if (!command.getHoldId().isEmpty()) {
      holds.table().remove(new ResourceKey(command.getEventId(), command.getHoldId()));
    }

    var committed =
        BookingTable.newRecord(index, timeMs, command)
            .setHoldId(holds.endsForGood() ? command.getHoldId() : "")
            .addAllSeatIds(accepted.seatIds())
            .setPriceList(accepted.price().list())
            .addAllKindIds(accepted.price().kindIds());
    reservation.ifPresent(paid -> replace(index, timeMs, paid, committed));
    var promo = accepted.price().promo();
    if (!promo.getKey().isEmpty()) {
      // The lines of other bookings follow from the price list.
      committed
          .setPromoId(promo.getId())
          .setPromoSpelling(promo.getSpelling())
          .addAllLines(accepted.price().lines());
      holds.codes().countSale(command.getEventId(), promo, accepted.seatIds().size());
    }
    if (reservation.isEmpty() && (command.hasPurchase() || command.hasSitePayment())) {
      committed.getCounterBuilder().setOnline(true).setPurchase(command.getPurchase());
    }
    var booking = books.sell(index, timeMs, committed, payments(command), Bookkeeper.byBuyer());
    attempts.remove(AttemptTable.keyOf(command));
    for (var rival : attempts.ofHold(AttemptTable.holdOf(command), command.getUserId())) {
      rejections.end(index, timeMs, rival, SeatResults.holdBooked(booking, index));
    }
    return SeatResults.done(booking);
  }

  private static List<MoneyMovement> payments(CommitBooking command) {
    long minor = command.getTotalMinor();
    if (minor == 0) {
      return List.of();
    }
    var site = command.getSitePayment();
    return List.of(
        command.hasSitePayment()
            ? SiteMoney.movement(site.getSiteId(), minor, site.getReference())
            : BookingPayments.byCard(minor, command.getPaymentId()));
  }

  /** Ends a reservation and its other payments, and gives its terms to the booking that pays it. */
  private void replace(
      long index, long timeMs, BookingRecord reservation, BookingRecord.Builder booking) {
    booking
        .addAllLines(Reservations.lines(reservation))
        .getCounterBuilder()
        .setReservationId(reservation.getBookingId());
    Reservations.setCode(booking, reservation.getCounter().getPromo());
    var ended = Reservations.ended(reservation);
    ended
        .getCounterBuilder()
        .getSuccessorBuilder()
        .setEventId(booking.getEventId())
        .setBookingId(booking.getBookingId());
    var refusal = Reservations.checkOpen(books.put(index, timeMs, ended)).orElseThrow();
    for (var rival : attempts.ofUser(booking.getUserId())) {
      if (Reservations.isAttemptAt(rival, reservation)
          && !rival.getOrder().getBookingId().equals(booking.getBookingId())) {
        rejections.end(index, timeMs, rival, refusal);
      }
    }
  }

  /** Empty when the command names too many seats to keep. */
  List<String> requestedSeats(CommitBooking command) {
    var reservation = reservationOf(command);
    if (reservation.isPresent()) {
      return reservation.get().getSeatIdsList();
    }

    if (command.getHoldId().isEmpty()) {
      return SeatCommandChecks.seatIds(command.getSeatIdsList()).isEmpty()
          ? command.getSeatIdsList()
          : List.of();
    }
    var key = new ResourceKey(command.getEventId(), command.getHoldId());
    return holds
        .table()
        .find(key)
        .or(() -> holds.table().findEnded(key))
        .filter(hold -> hold.getUserId().equals(command.getUserId()))
        .<List<String>>map(HoldRecord::getSeatIdsList)
        .orElse(List.of());
  }
}
