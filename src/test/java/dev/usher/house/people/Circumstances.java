package dev.usher.house.people;

import static dev.usher.house.people.Call.CHANGES;
import static dev.usher.house.people.Call.CODES;
import static dev.usher.house.people.Call.EXCHANGES;
import static dev.usher.house.people.Call.ONLINE;
import static dev.usher.house.people.Call.ORDERS;
import static dev.usher.house.people.Call.PAYMENTS;
import static dev.usher.house.people.Call.WISHES;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.seatNames;

import com.google.protobuf.Message;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.counter.v1.RecordBankTransferRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.MoveTicketRequest;
import dev.usher.api.order.v1.ChangeSubscriptionRequest;
import dev.usher.api.order.v1.Voucher;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelImport;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.model.ModelShow.Kind;
import dev.usher.house.model.ModelSubscribers;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.world.Excuse;
import dev.usher.house.world.SeatHistory;
import dev.usher.house.world.VoucherStates;
import dev.usher.seats.booking.VoucherStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What can have been true during a call. It asks the model, and the calls of others, whose effects
 * the model may not have yet.
 */
final class Circumstances {
  private final SimulatedHouse house;
  private final HouseModel model;
  private final List<Call> calls = new ArrayList<>();
  private final Map<Message, Call> byRequest = new HashMap<>();
  private final Map<ModelShow, SeatHistory> halls = new HashMap<>();
  private final VoucherStates voucherStates;
  private final Map<String, Voucher> vouchersByCode = new HashMap<>();
  private final Map<String, List<String>> datesByEtag = new HashMap<>();
  private final Set<String> badCards = new HashSet<>();
  private final Map<ApiCaller, Long> refusedAtTheBankMs = new HashMap<>();

  /**
   * For a booking, or for a user's pay links: every link that was given out from this time on must
   * work. It is the morning after the last report of theft, when no older mail is on its way.
   */
  private final Map<String, Long> linksAreNewMs = new HashMap<>();

  /** The name of the reservation that each moved one has replaced. */
  private final Map<String, String> movedFrom = new HashMap<>();

  private final Set<Message> cancelledOrders = new HashSet<>();

  private final Set<String> withNewCodes = new HashSet<>();

  /** The purchases that were reported as stolen before the model knew their buyers. */
  private final List<ModelPayer> stolenFromUnknown = new ArrayList<>();

  /** These three are as of this morning, when all was quiet. */
  private final Map<String, Integer> usesLeft = new HashMap<>();

  private final Set<ModelBooking> settled = new HashSet<>();
  private final Set<ModelBooking> notPaidToday = new HashSet<>();

  private long morning;

  Circumstances(SimulatedHouse house) {
    this.house = house;
    this.model = house.model;
    this.voucherStates = new VoucherStates(house.cluster);
  }

  /** A request with the id of an earlier one is the same call, and may get its stored outcome. */
  Call begin(ApiCaller caller, Message request, String method, boolean hasId) {
    var call = byRequest.get(request);
    if (call == null) {
      call = new Call(caller, request, method, house);
      if (call.is(Call.REBOOKINGS)) {
        call.dates = datesByEtag.get(call.text("etag"));
      }
      calls.add(call);
      if (hasId) {
        byRequest.put(request, call);
      }
    }
    return call;
  }

  void watch(ModelShow show) {
    halls.put(show, new SeatHistory(house.cluster, idOf(show.name())));
  }

  void noteCode(Voucher voucher) {
    vouchersByCode.put(voucher.getCode(), voucher);
  }

  void noteSubscription(String etag, List<ModelBooking> dates) {
    datesByEtag.put(etag, dates.stream().map(ModelBooking::name).toList());
  }

  void noteNotPaid(ModelBooking booking) {
    notPaidToday.add(booking);
  }

  void noteBadCard(String paymentMethod) {
    badCards.add(paymentMethod);
  }

  void noteRefusalAtTheBank(ApiCaller buyer) {
    refusedAtTheBankMs.put(buyer, house.loop.millis());
  }

  void noteEndedLinks(ModelBooking booking) {
    // The pay links of the reservations from which it was moved end with its own.
    for (var name = booking.name(); name != null; name = movedFrom.get(name)) {
      linksAreNewMs.put(name, Long.MAX_VALUE);
    }
  }

  void noteMove(ModelBooking old, ModelBooking next) {
    movedFrom.put(next.name(), old.name());
  }

  /** Staff end the order that this request has made. */
  void noteCancelledOrder(Message request) {
    cancelledOrders.add(request);
  }

  boolean isCancelledByStaff(Call call) {
    return cancelledOrders.contains(call.request);
  }

  /** Also those of purchases that the model does not know yet. */
  void noteAllLinksEnded(List<String> users) {
    users.forEach(user -> linksAreNewMs.put("all of " + user, Long.MAX_VALUE));
  }

  /** The pay links of these users have ended. */
  void noteTheft(List<String> users) {
    users.forEach(user -> linksAreNewMs.put(user, Long.MAX_VALUE));
  }

  /** The pay links of its buyer have ended, whom the model may get to know later. */
  void noteTheftFromUnknown(ModelPayer stolen) {
    stolenFromUnknown.add(stolen);
    linksAreNewMs.put("buyer of " + stolen.name(), Long.MAX_VALUE);
  }

  /** All earlier calls have had their effect, and the model has it. */
  void beginDay() {
    morning = model.nextMoment();
    linksAreNewMs.replaceAll((name, timeMs) -> Math.min(timeMs, house.loop.millis()));
    model.bookings().stream().filter(ModelBooking::isPaid).forEach(settled::add);
    notPaidToday.clear();
    for (var show : model.shows()) {
      var uses = model.usesOfCodes(show);
      for (var promo : show.promos().values()) {
        var code = promo.code();
        int kept = model.orders().stream().mapToInt(order -> order.keptUses(show, code)).sum();
        usesLeft.put(show.name() + code, promo.limit() - uses.getOrDefault(code, 0) - kept);
      }
    }
  }

  /** Without previews. */
  Stream<Call> others(Call call, String methods) {
    return calls.stream()
        .filter(other ->
            !other.equals(call)
                && other.is(methods)
                && !other.method.startsWith("Quote")
                && !other.has("validate_only"));
  }

  Stream<Call> today(Call call, String methods) {
    return others(call, methods).filter(other -> other.begunAt > morning);
  }

  /** The model learns of an order at the counter only from its answer. */
  boolean awaitsAnOrderAtTheCounter(String user) {
    return calls.stream()
        .filter(call -> call.is("SellOrder") && call.begunAt > morning)
        .filter(call -> call.text("user").equals(user) && !call.hasFailed())
        .anyMatch(call -> call.answer.filter(Message.class::isInstance).isEmpty());
  }

  /** Whether the user may have bought something that the model does not know yet. */
  boolean mayBeBuying(String user) {
    return !user.isEmpty() && (model.hasOpenPurchase(user) || awaitsAnOrderAtTheCounter(user));
  }

  /** Whether the user may have bought something since that moment. */
  boolean mayHaveBoughtSince(String user, long moment) {
    return mayBeBuying(user)
        || (!user.isEmpty()
            && model.bookingsOf(user).stream().anyMatch(each -> each.isSoldSince(moment)));
  }

  boolean hasRival(Call call, String methods) {
    return today(call, methods)
        .anyMatch(other ->
            other.text("name").equals(call.text("name"))
                && (other.is(PAYMENTS) || !other.hasFailed()));
  }

  /**
   * Whether a booking's show is cancelled, or a call other than this one has moved money for it
   * today.
   */
  boolean mayHaveOtherMoney(ModelBooking booking, Message own) {
    return booking.show().wasAsked(Kind.CANCEL)
        || today(byRequest.get(own), "Settle PayBooking RecordBankTransfer RecordPayout TakeCredit")
            .filter(other -> other.names().contains(booking.name()) && !other.hasFailed())
            // A correction follows a payment, which counts unless it is this call.
            .anyMatch(other ->
                !(other.request instanceof RecordBankTransferRequest transfer
                    && transfer.getKind() == RecordBankTransferRequest.Kind.KIND_CORRECTION));
  }

  /** All, if it names none. */
  Stream<ModelShow> shows(Call call) {
    var named = namedShows(call).toList();
    return (named.isEmpty() ? model.shows() : named).stream();
  }

  /** An order names the shows of its parts. */
  Stream<ModelShow> namedShows(Call call) {
    var orders =
        model.orders().stream().filter(each -> call.names().contains(each.name())).toList();
    return model.shows().stream()
        .filter(show -> call.isAbout(show) || orders.stream().anyMatch(each -> each.isFor(show)));
  }

  Stream<ModelBooking> booking(Call call) {
    return call.names().stream().flatMap(name -> model.booking(name.replace("/bill", "")).stream());
  }

  /** All that are left, if it names none. */
  Stream<ModelTicket> tickets(Call call) {
    var seats = call.texts("seats", "new_seats", "exchange_seats");
    return booking(call)
        .flatMap(booking ->
            seats.isEmpty() || call.is(Call.REBOOKINGS)
                ? booking.ticketsLeft().stream()
                : booking.tickets().stream()
                    .filter(ticket -> seats.containsAll(seatNames(booking, List.of(ticket)))));
  }

  Stream<Call> forTheSameTickets(Call call, String methods) {
    var own = tickets(call).toList();
    return today(call, methods).filter(other -> tickets(other).anyMatch(own::contains));
  }

  /** The lock of a failed exchange may outlast its answer. */
  boolean mayBeLocked(Call call) {
    return forTheSameTickets(call, EXCHANGES + Call.REBOOKINGS).findAny().isPresent()
        || (call.is("CancelBooking")
            && today(call, EXCHANGES).anyMatch(other -> other.names().contains(call.text("name"))));
  }

  Stream<Patron> patron(Call call) {
    return Stream.concat(house.customers.values().stream(), house.siteBuyers.values().stream())
        .filter(each -> each.caller.equals(call.caller));
  }

  boolean isOfErased(Call call) {
    return booking(call)
        .map(each -> house.customers.get(each.user()))
        .anyMatch(buyer -> buyer != null && buyer.isErased);
  }

  boolean mayBePast(long timeMs) {
    return house.loop.millis() + house.faults.largestClockError().toMillis() >= timeMs;
  }

  /** A node judges some reads and fields by its own clock. */
  boolean isPast(long timeMs, Call call) {
    return house.loop.millis() >= timeMs
        || (house.loop.millis() + call.clockErrorMs >= timeMs
            && house.story.excuses(Excuse.WRONG_CLOCK));
  }

  boolean mayBePast(Deadline deadline, Call call) {
    return shows(call).anyMatch(show -> isPast(show.earliestMs(deadline, call.begunAt), call));
  }

  /** It was told so just before. */
  boolean hasTurn(Call call) {
    return call.is("CreateHold")
        && today(call, "GetRoomEntry")
            .filter(poll ->
                poll.caller.equals(call.caller) && house.loop.millis() - poll.begunMs < 3_000)
            .flatMap(poll -> poll.answered(RoomEntry.class))
            .anyMatch(entry -> entry.getState() == RoomEntry.State.STATE_TURN)
        && today(call, PAYMENTS + "SendMessage")
            .noneMatch(other -> other.caller.equals(call.caller));
  }

  boolean inHall(Call call, Predicate<Stream<SeatHistory.Place>> condition) {
    return shows(call).anyMatch(show -> halls.get(show).anySince(call.begunMs, condition));
  }

  /** Standing places count only if it asks for them. */
  static long freeFor(Call call, Stream<SeatHistory.Place> places) {
    return places
        .filter(SeatHistory.Place::isFree)
        .filter(place ->
            call.has("category")
                ? place.category().equals(call.text("category"))
                : place.category().equals("Yard") == call.has("standing"))
        .filter(place -> !call.has("row") || place.row().equals(call.text("row")))
        .count();
  }

  /** A standing place that is named stands for any place of its area. */
  boolean hadTooFewSeats(Call call) {
    long standing = call.texts("seats").stream().filter(seat -> seat.contains("/yard-")).count();
    return inHall(call, places -> freeFor(call, places) < call.seatCount())
        || inHall(
            call,
            places ->
                places.filter(each -> each.isFree() && each.category().equals("Yard")).count()
                    < standing);
  }

  /** The seats of a series must be the same at all dates, which one hall cannot tell. */
  boolean hadNoneSideBySide(Call call) {
    return call.seatCount() > 1
        && (!call.is("CreateHold")
            || inHall(call, places -> SeatHistory.longestFreeRun(places) < call.seatCount()));
  }

  /** Guests may hold four fifths of the unsold seats. */
  boolean wereMostHeld(Call call) {
    long wanted = Math.max(call.seatCount(), tickets(call).count());
    return inHall(
        call,
        places ->
            places.mapToInt(each -> each.isFree() ? 4 : each.isHeld() ? -1 : 0).sum() < 5 * wanted);
  }

  /** The total of an exchange includes what the old tickets pay. Settlers know the balance. */
  boolean hasTooLargeACashPart(Call call) {
    long old = call.is("ExchangeTickets") ? tickets(call).mapToLong(ModelTicket::value).sum() : 0;
    return call.has("cash_part")
        && !call.is("Settle")
        && call.answered(CallRefused.class)
            .anyMatch(told -> told.total - old < call.cents("cash_part"));
  }

  boolean isUnconfirmed(Call call) {
    return patron(call).anyMatch(buyer -> !buyer.isConfirmed);
  }

  boolean wasASeatTaken(Call call) {
    var wanted =
        switch (call.request) {
          case ExchangeTicketsRequest exchange -> exchange.getChoice().getSeatsList();
          case MoveTicketRequest move -> move.getNewSeatsList();
          case ChangeSubscriptionRequest change ->
              change.getChoice().getSeatsList().stream()
                  .filter(seat -> tickets(call).noneMatch(own -> own.seat().equals(idOf(seat))))
                  .toList();
          default -> call.texts("seats", "seat_id");
        };
    var ids = wanted.stream().map(SimulatedHouse::idOf).toList();
    boolean isStaff = !call.is(ONLINE) || call.has("at_counter");
    boolean opensBlock =
        call.text("promo_code").equals(Organizers.BLOCK_CODE)
            || shows(call).allMatch(show -> isReleased(show, call.begunMs));
    Predicate<SeatHistory.Place> isOpen =
        place ->
            place.isFree()
                || (isStaff && !place.block().isEmpty())
                || (opensBlock && place.block().equals(Organizers.BLOCK));
    return inHall(
        call, places -> places.anyMatch(place -> ids.contains(place.id()) && !isOpen.test(place)));
  }

  /** Whether staff could not have had the seat at some instant from then until now. */
  boolean wasOutOfReach(ModelShow show, String seat, long sinceMs) {
    Predicate<SeatHistory.Place> isOpen =
        place -> place.id().equals(seat) && (place.isFree() || !place.block().isEmpty());
    return show.wasAsked(Kind.CANCEL)
        || halls.get(show).anySince(sinceMs, places -> places.noneMatch(isOpen));
  }

  /** An entry releases one block, and those of all shows may be due. */
  private boolean isReleased(ModelShow show, long timeMs) {
    return halls.get(show).entriesBetween(show.latestMs(Deadline.RELEASE), timeMs)
        > model.shows().size();
  }

  static boolean namesASeatWithoutKinds(Call call) {
    return call.texts("seats").stream()
        .anyMatch(seat -> !ModelShow.categoryOf(idOf(seat)).equals("Standard"));
  }

  int mostSeatsOfBuyer(Call call, ModelShow show) {
    var users = patron(call).map(buyer -> buyer.user).toList();
    var own =
        model.bookingsOf(show).stream()
            .filter(each ->
                users.contains(each.user()) && (settled.contains(each) || each.bill().isPresent()))
            .toList();
    // A return of today may have come after the refusal.
    int booked =
        own.stream()
            .mapToInt(each ->
                today(call, CHANGES).anyMatch(other -> other.names().contains(each.name()))
                    ? each.tickets().size()
                    : each.ticketsLeft().size())
            .sum();
    return booked
        + users.stream().mapToInt(user -> seatsOfUnknownRenewal(call, show, user)).sum()
        + Stream.concat(
                others(call, WISHES),
                today(call, ONLINE + "SendMessage ExchangeTickets ChangeSubscription"))
            .filter(other -> other.isAbout(show) && !other.hasFailed())
            .filter(other ->
                other.caller.equals(call.caller)
                    || booking(other).anyMatch(old -> users.contains(old.user())))
            .mapToInt(Call::seatCount)
            .sum();
  }

  /** A renewal reserves a subscriber's seats before its answer lets the model enter them. */
  private int seatsOfUnknownRenewal(Call call, ModelShow show, String user) {
    boolean mayBeInvited =
        today(call, "RenewSeries")
            .filter(other -> other.has("reserve") && !other.hasFailed())
            .anyMatch(other -> List.of("", user).contains(other.text("subscriber")));
    if (!mayBeInvited) {
      return 0;
    }
    var next = subscribersOf(SeriesBuyers.NEXT);
    boolean isEntered = !next.invitationsOf(user).stream().allMatch(ModelBooking::hasLapsed);
    return isEntered || !next.shows().contains(show)
        ? 0
        : subscribersOf(SeriesBuyers.FIRST).toRenew(user, any -> true).size();
  }

  private ModelSubscribers subscribersOf(String series) {
    return new ModelSubscribers(model, series, SeriesBuyers.showsOf(house, series));
  }

  /** A reservation keeps its code. */
  String codeOf(Call call) {
    return booking(call)
        .filter(any -> call.is("UpdateReservation QuoteSeats"))
        .flatMap(each -> each.promoCode().stream())
        .findAny()
        .orElse(call.text("promo_code"));
  }

  boolean mayBeUsedUp(Call call) {
    var code = codeOf(call);
    return !code.isEmpty()
        && shows(call)
            .anyMatch(show ->
                Math.max(1, call.seatCount())
                        + today(call, CODES)
                            .filter(other ->
                                other.isAbout(show)
                                    && codeOf(other).equals(code)
                                    && !other.hasFailed())
                            .mapToInt(Call::seatCount)
                            .sum()
                    > usesLeft.get(show.name() + code));
  }

  boolean mayHaveEnded(Call call, String hold) {
    return today(call, "CreateHold HoldSeats GetHold")
        .flatMap(other -> other.answered(Hold.class))
        .anyMatch(told ->
            told.getName().equals(hold)
                && (told.getOffer() || isPast(Timestamps.toMillis(told.getExpireTime()), call)));
  }

  Stream<String> vouchers(Call call) {
    return Stream.concat(
        call.texts("voucher_codes").stream().map(code -> vouchersByCode.get(code).getName()),
        call.names().stream().filter(name -> name.startsWith("vouchers/")));
  }

  /** By staff, by a refund after a void, or by the correction of its source's address. */
  boolean mayBeReplaced(Call call, String code) {
    var voucher = vouchersByCode.get(code);
    return voucher != null
        && (withNewCodes.contains(voucher.getSource())
            || others(call, "ReplaceVoucherCode VoidVoucher RedirectBooking")
                .map(other -> other.text("name"))
                .anyMatch(
                    name -> name.equals(voucher.getName()) || name.equals(voucher.getSource())));
  }

  /** The vouchers that came with this purchase get new codes. */
  void noteNewCodes(ModelPayer payer) {
    withNewCodes.add(payer.name());
  }

  Stream<VoucherStatus> statesOfVouchers(Call call) {
    return vouchers(call).flatMap(name -> voucherStates.since(name, call.begunMs));
  }

  /** An order plans with the balance at its start. Only an unused voucher can be returned. */
  boolean wasAVoucherSpent(Call call) {
    return hasAVoucherChanged(call, call.begunMs)
        || statesOfVouchers(call)
            .anyMatch(each ->
                each.availableMinor() == 0
                    || each.reservedMinor() > 0
                    || (call.is("ReturnVoucher") && !each.isUnused()));
  }

  boolean hasAVoucherChangedSinceTheQuote(Call call) {
    return calls.stream()
        .filter(quote -> quote.is("QuoteCounterOrder") && quote.begunAt > morning)
        .filter(quote ->
            quote.texts("holds", "voucher_codes").equals(call.texts("holds", "voucher_codes")))
        .anyMatch(quote -> hasAVoucherChanged(call, quote.begunMs));
  }

  private boolean hasAVoucherChanged(Call call, long sinceMs) {
    return vouchers(call)
        .map(name -> voucherStates.since(name, sinceMs).map(VoucherStatus::availableMinor))
        .anyMatch(balances -> balances.distinct().count() > 1);
  }

  boolean wasAWishMet(Call call) {
    Predicate<SeatHistory.Place> fits =
        place -> !call.has("category") || place.category().equals(call.text("category"));
    return inHall(
        call,
        places -> places.filter(fits.and(SeatHistory.Place::isFree)).count() >= call.seatCount());
  }

  boolean mayOweItsInvoice(ModelBooking booking) {
    return (booking.isOnInvoice() && !settled.contains(booking)) || notPaidToday.contains(booking);
  }

  /** An account logs in again. A guest's session lasts at least while the day's crowd does. */
  boolean mayBeLoggedOut(Call call) {
    boolean isNew =
        house.isBusy()
            && today(call, "CreateGuestSession")
                .anyMatch(login -> login.caller.equals(call.caller));
    return patron(call)
        .anyMatch(buyer -> buyer.isErased || buyer.wasLoggedOut || (buyer.isGuest && !isNew));
  }

  boolean mayHaveAnEndedLink(Call call) {
    var recovered = others(call, "RecoverAccount").map(other -> other.caller.name).toList();
    long givenMs = house.cluster.relay().firstDeliveryMs(call.caller.link()).orElse(call.begunMs);
    Predicate<String> isOlder = name -> givenMs < linksAreNewMs.getOrDefault(name, 0L);
    Predicate<String> hasLostPayLinks =
        isOlder.or(user ->
            stolenFromUnknown.stream()
                .filter(stolen -> model.personOf(stolen).contains(user))
                .anyMatch(stolen -> isOlder.test("buyer of " + stolen.name())));
    return booking(call)
            .anyMatch(each ->
                isOlder.test(each.name())
                    || isOlder.test("all of " + each.user())
                    || (each.wasReserved() && hasLostPayLinks.test(each.user())))
        || booking(call)
            .map(each -> house.customers.get(each.user()))
            .anyMatch(buyer -> buyer != null && recovered.contains(buyer.caller.name));
  }

  /** A guest gets its only session before it buys, and so before any report of theft. */
  boolean mayHaveLostAGuestSession(Call call) {
    return house.customers.values().stream()
        .anyMatch(each ->
            each.isGuest
                && each.caller.equals(call.caller)
                && linksAreNewMs.containsKey(each.user));
  }

  boolean isRefusedByTheBank(Call call) {
    return badCards.contains(call.text("provider_payment_method"))
        || refusedAtTheBankMs.getOrDefault(call.caller, 0L) >= call.begunMs;
  }

  /** An order locks reservations until a moment after its end. */
  boolean mayBeLockedByAnOrder(Call call) {
    var own = booking(call).toList();
    return today(call, ORDERS + Call.REBOOKINGS + "Settle")
        .flatMap(this::booking)
        .anyMatch(own::contains);
  }

  private Stream<ModelImport> imports(Call call) {
    return model.imports().stream().filter(each -> each.name().equals(call.text("name")));
  }

  /** Whether anybody has tried to scan, change or spend a part of the import. */
  boolean mayBeInUse(Call call) {
    return imports(call)
        .anyMatch(file ->
            file.bookings().stream()
                    .anyMatch(each ->
                        each.wasVisitedSince(0)
                            || withNewCodes.contains(each.name())
                            || each.show().wasAsked(ModelShow.Kind.CANCEL))
                || others(
                        call,
                        CHANGES + "CreditTickets RedirectBooking SellOrder ReplaceVoucherCode")
                    .filter(other -> other.is(EXCHANGES + ORDERS) || !other.hasFailed())
                    .anyMatch(other -> isAbout(other, file)));
  }

  boolean mayBeTakenBack(Call call) {
    return others(call, "TakeBackImport")
        .filter(other -> !other.hasFailed())
        .flatMap(this::imports)
        .anyMatch(file -> isAbout(call, file));
  }

  private boolean isAbout(Call call, ModelImport file) {
    return booking(call).anyMatch(file.bookings()::contains)
        || vouchers(call).anyMatch(file.voucher()::equals)
        || Stream.ofNullable(vouchersByCode.get(call.text("code")))
            .anyMatch(each -> each.getName().equals(file.voucher()));
  }

  /** Whether the call names an order of which something has been or is being given back. */
  boolean hasChangedOrder(Call call) {
    return model.payer(call.text("name")).orElse(null) instanceof ModelOrder order
        && (hasRival(call, "CreditOrder ReturnVoucher")
            || model.bookings().stream()
                .filter(part -> part.order().equals(Optional.of(order)))
                .anyMatch(part ->
                    part.isTaken() || part.hasChanged() || part.show().wasAsked(Kind.CANCEL)));
  }
}
