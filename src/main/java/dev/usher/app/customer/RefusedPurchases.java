package dev.usher.app.customer;

import static dev.usher.environment.Waiting.awaitAll;

import com.google.common.collect.Lists;
import com.google.common.collect.Ordering;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.customer.v1.ListRefusalsRequest;
import dev.usher.api.customer.v1.ListRefusalsResponse;
import dev.usher.api.customer.v1.RefusedPurchase;
import dev.usher.api.customer.v1.RefusedPurchase.Charge;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.BookingProtoMapper;
import dev.usher.app.report.ReportSources;
import dev.usher.app.search.KnownUser;
import dev.usher.booking.BookingRefusals;
import dev.usher.booking.PaidSeats;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.payment.PaymentClient;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.HoldStatus;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.purchase.Balance;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lists refusals for one call. The seat log has the refused bookings, the unfinished payments and
 * the ended holds. A card that was declined at once is only in the provider's list.
 */
final class RefusedPurchases {
  static final int MAX_ROWS = 100;

  /** Each user costs one search at the provider. */
  private static final int MAX_USERS = 10;

  /** An export searches the provider for this many users, {@link #MAX_USERS} at a time. */
  private static final int MAX_SEARCHES = 100;

  /** Only the newest rows are described, since that takes further reads. */
  private record Row(long timeMs, Supplier<RefusedPurchase.Builder> describe) {}

  private record Rejected(BookingRecord booking, Refusal refusal) {
    String name() {
      return BookingName.of(booking.getEventId(), booking.getBookingId());
    }
  }

  private final ReportSources sources;
  private final CallContext call;
  private final ListRefusalsResponse.Builder response = ListRefusalsResponse.newBuilder();

  RefusedPurchases(ReportSources sources, CallContext call) {
    this.sources = sources;
    this.call = call;
  }

  ListRefusalsResponse list(ListRefusalsRequest in, PaymentClient provider) {
    var buyer = buyerOf(in);
    // The audit log takes its subject from here if the request has only a number.
    buyer.map(ResourceNames::user).ifPresent(response::setParent);
    return list(buyer.map(this::usersOf).orElse(List.of()), provider);
  }

  /** Returns the refusals of exactly these users. */
  ListRefusalsResponse of(List<User> users, PaymentClient provider) {
    return list(users.stream().filter(this::isBuyer).map(User::userId).toList(), provider);
  }

  private ListRefusalsResponse list(List<String> userIds, PaymentClient provider) {
    var payments = paymentsOf(userIds, provider);
    var rows = new ArrayList<Row>();
    for (var attempt : unfinishedOf(userIds)) {
      payments.remove(nameOf(attempt));
      rows.add(new Row(attempt.getCreateTimeMillis(), () -> describe(attempt)));
    }
    for (var rejected : rejectedOf(userIds)) {
      var payment = Optional.ofNullable(payments.remove(rejected.name()));
      rows.add(
          new Row(rejected.booking().getCreateTimeMillis(), () -> describe(rejected, payment)));
    }
    payments.values().forEach(payment -> rowOf(payment).ifPresent(rows::add));
    for (var hold : endedHoldsOf(userIds)) {
      rows.add(new Row(hold.getExpireTimeMillis(), () -> describe(hold)));
    }
    rows.sort(Comparator.comparingLong(Row::timeMs).reversed());
    for (var row : rows.subList(0, Math.min(rows.size(), MAX_ROWS))) {
      response.addRefusals(row.describe().get().setRefuseTime(Timestamps.fromMillis(row.timeMs())));
    }
    return response.setIncomplete(response.getIncomplete() || rows.size() > MAX_ROWS).build();
  }

  private Optional<String> buyerOf(ListRefusalsRequest in) {
    if (in.getNumber().isEmpty()) {
      return Optional.of(ResourceNames.parse(in.getParent(), "users", "parent", call.fields()));
    }
    var number = BookingNumber.parse(in.getNumber());
    if (number.isEmpty() || !in.getParent().isEmpty()) {
      call.fields().add("number", "must be a number such as 7KQ2-M9XD, and come without parent");
    }
    call.check();
    return call
        .readAll(
            view -> List.of(view.refusedUsersByNumber(number.orElseThrow())), Ordering.allEqual())
        .stream()
        .flatMap(users -> users)
        .filter(id -> call.readDirectory(view -> view.user(id).filter(this::isBuyer).isPresent()))
        .findFirst();
  }

  private boolean isBuyer(User user) {
    return user.mayBeCustomer() && !user.isStandIn();
  }

  /** A guest who tries again in another browser is another user at the same address. */
  private List<String> usersOf(String userId) {
    var known = KnownUser.withDuplicates(userId, call);
    var own = known.stream().map(KnownUser::user).toList();
    var atAddresses =
        call.readDirectory(view ->
            known.stream()
                .flatMap(user -> user.emails().stream())
                .distinct()
                .flatMap(email -> view.usersAt(email, MAX_USERS + 1))
                .limit(MAX_USERS + 1)
                .toList());
    var ids =
        Stream.of(own.subList(0, 1), atAddresses, own)
            .flatMap(List::stream)
            .filter(this::isBuyer)
            .map(User::userId)
            .distinct()
            .toList();
    response.setIncomplete(ids.size() > MAX_USERS);
    return ids.subList(0, Math.min(ids.size(), MAX_USERS));
  }

  /** Returns the newest payment of each booking that this house has tried to make, by its name. */
  private Map<String, Payment> paymentsOf(List<String> userIds, PaymentClient provider) {
    var payments = new LinkedHashMap<String, Payment>();
    response.setIncomplete(response.getIncomplete() || userIds.size() > MAX_SEARCHES);
    for (var part : Lists.partition(userIds.stream().limit(MAX_SEARCHES).toList(), MAX_USERS)) {
      if (response.getProviderUnavailable()) {
        break;
      }
      var client = provider.withTimeout(call.timeout().dividedBy(2));
      var searches = part.stream().map(id -> client.list(Optional.of(id), MAX_ROWS, "")).toList();
      for (var search : awaitAll(searches)) {
        search.orElse(message -> response.setProviderUnavailable(true)).stream()
            .flatMap(page -> page.payments().stream())
            .filter(payment -> payment.ownCluster() && !payment.bookingName().isEmpty())
            .forEach(payment -> payments.putIfAbsent(payment.bookingName(), payment));
      }
    }
    return payments;
  }

  private List<Rejected> rejectedOf(List<String> userIds) {
    return call.readAll(
        view ->
            userIds.stream()
                .flatMap(id -> view.refusedOf(id, MAX_ROWS + 1).stream())
                .flatMap(booking ->
                    view.refusal(booking.getEventId(), booking.getBookingId()).stream()
                        .map(refusal -> new Rejected(booking, refusal)))
                .toList(),
        Comparator.comparing(Rejected::name));
  }

  private List<PaymentAttempt> unfinishedOf(List<String> userIds) {
    return call.readAll(
        view -> userIds.stream().flatMap(id -> unfinishedOf(id, view)).toList(),
        Comparator.comparing(RefusedPurchases::nameOf));
  }

  private static Stream<PaymentAttempt> unfinishedOf(String userId, SeatGroupView view) {
    var orders =
        view.orders().openOf(userId).stream()
            .filter(order -> StoredOrder.Kind.of(order.terms()) == StoredOrder.Kind.ONLINE)
            .flatMap(order -> order.attempt().stream());
    return Stream.concat(view.attemptsOf(userId).stream(), orders);
  }

  private static String nameOf(PaymentAttempt attempt) {
    return BookingName.of(attempt.getOrder().getEventId(), attempt.getOrder().getBookingId());
  }

  private List<HoldRecord> endedHoldsOf(List<String> userIds) {
    return call.readAll(
        view ->
            userIds.stream().flatMap(id -> view.endedHoldsOf(id, MAX_ROWS + 1).stream()).toList(),
        Comparator.comparing(HoldRecord::getHoldId));
  }

  /** The log knows a fenced booking without its buyer, and an immediate decline not at all. */
  private Optional<Row> rowOf(Payment payment) {
    var name = BookingName.parse(payment.bookingName()).orElse(null);
    if (name == null || payment.state() == PaymentProvider.PaymentState.CAPTURED) {
      return Optional.empty();
    }
    var booking =
        BookingRecord.newBuilder()
            .setEventId(name.eventId())
            .setBookingId(name.bookingId())
            .setUserId(payment.userId())
            .setTotalMinor(payment.amountMinor())
            .setCurrency(payment.currency());
    Optional<Refusal> refusal =
        payment.state() == PaymentProvider.PaymentState.DECLINED
            ? Optional.of(BookingRefusals.declined(payment))
            : call.readStale(
                name.eventId(),
                view -> {
                  view.booking(name.eventId(), name.bookingId()).ifPresent(booking::mergeFrom);
                  return view.refusal(name.eventId(), name.bookingId());
                });
    return refusal
        .map(found -> new Rejected(booking.build(), found))
        .map(found -> new Row(payment.createTimeMs(), () -> describe(found, Optional.of(payment))));
  }

  private RefusedPurchase.Builder describe(Rejected rejected, Optional<Payment> payment) {
    var booking = rejected.booking();
    var message =
        summary(booking)
            .setRefusal(BookingProtoMapper.refusal(rejected.refusal()))
            .setCharge(chargeOf(booking));
    var taken =
        rejected.refusal().getDetailsList().stream()
            .filter(detail -> detail.getKey().equals("seats") && !detail.getValue().isEmpty())
            .flatMap(detail -> Stream.of(detail.getValue().split(",")))
            .toList();
    var seats = seatsOf(booking, taken);
    payment
        .flatMap(found -> PaidSeats.parse(found.label().seats()))
        .ifPresent(paid ->
            paid.byEvent()
                .forEach((eventId, ids) ->
                    seats.merge(eventId, ids, (own, any) -> own.isEmpty() ? ids : own)));
    seats.forEach((eventId, ids) -> message.addShows(show(eventId, ids)));
    return message;
  }

  private RefusedPurchase.Builder describe(PaymentAttempt attempt) {
    var booking = StoredOrder.of(attempt).record();
    var message =
        summary(booking)
            .setCharge(Charge.CHARGE_UNFINISHED)
            .setExpireTime(Timestamps.fromMillis(attempt.getExpireTimeMillis()));
    seatsOf(booking, attempt.getSeatIdsList())
        .forEach((eventId, ids) -> message.addShows(show(eventId, ids)));
    return message;
  }

  private static RefusedPurchase.Builder summary(BookingRecord booking) {
    var message =
        RefusedPurchase.newBuilder()
            .setName(BookingName.of(booking.getEventId(), booking.getBookingId()))
            .setNumber(BookingNumber.of(booking.getEventId(), booking.getBookingId()))
            .setUser(ResourceNames.user(booking.getUserId()));
    if (booking.getCurrency().isEmpty()) {
      return message;
    }
    long byVoucher =
        booking.getOrder().getPrepaidList().stream()
            .filter(each -> each.getMethod() == MoneyMovement.Method.METHOD_VOUCHER)
            .mapToLong(MoneyMovement::getAmountMinor)
            .sum();
    if (byVoucher > 0) {
      message.setVoucherAmount(MoneyCodec.toProto(byVoucher, booking.getCurrency()));
    }
    return message.setTotal(MoneyCodec.toProto(booking.getTotalMinor(), booking.getCurrency()));
  }

  private static Charge chargeOf(BookingRecord refused) {
    if (refused.getPaidAtSite()) {
      return Charge.CHARGE_AT_SITE;
    }
    if (BookingPayments.taken(refused) > 0) {
      return Balance.shareOf(refused).refundsDue() > 0
          ? Charge.CHARGE_REFUND_DUE
          : Charge.CHARGE_REFUNDED;
    }
    if (BookingPayments.awaitsVoid(refused)) {
      return Charge.CHARGE_RELEASING;
    }
    return BookingPayments.idAtProvider(refused).isEmpty()
        ? Charge.CHARGE_NONE
        : Charge.CHARGE_RELEASED;
  }

  /** Returns the seats that the log knows, by event, or else the named ones. */
  private Map<String, List<String>> seatsOf(BookingRecord booking, List<String> named) {
    var seats = new LinkedHashMap<String, List<String>>();
    for (var part : booking.getOrder().getPartsList()) {
      seats.put(part.getBooking().getEventId(), seatsOf(part, booking.getUserId()));
    }
    if (!booking.getEventId().equals(BookingName.ORDERS)) {
      seats.put(
          booking.getEventId(), booking.getSeatIdsCount() > 0 ? booking.getSeatIdsList() : named);
    }
    return seats;
  }

  private List<String> seatsOf(OrderPart part, String userId) {
    var eventId = part.getBooking().getEventId();
    return call.readStale(eventId, view -> view.holdStatus(eventId, part.getHoldId(), userId))
        .<List<String>>map(status ->
            switch (status) {
              case HoldStatus.Live live -> live.hold().getSeatIdsList();
              case HoldStatus.Ended(var hold) -> hold.getSeatIdsList();
              case HoldStatus.Booked(var booking) -> booking.getSeatIdsList();
            })
        .orElse(List.of());
  }

  private RefusedPurchase.Builder describe(HoldRecord hold) {
    var refusal =
        BookingRefusals.of(
            ErrorReason.HOLD_EXPIRED.name(),
            "The hold ended without a purchase: its time ran out, or the seats were given back.");
    return RefusedPurchase.newBuilder()
        .setName(ResourceNames.hold(hold.getEventId(), hold.getHoldId()))
        .setUser(ResourceNames.user(hold.getUserId()))
        .setRefusal(BookingProtoMapper.refusal(refusal))
        .setTotal(MoneyCodec.toProto(hold.getTotalMinor(), hold.getCurrency()))
        .addShows(show(hold.getEventId(), hold.getSeatIdsList()));
  }

  private RefusedPurchase.Show show(String eventId, List<String> seatIds) {
    var event = call.readStale(eventId, view -> sources.event(view, eventId));
    return RefusedPurchase.Show.newBuilder()
        .setEvent(event)
        .addAllSeats(seatIds.stream().map(id -> ResourceNames.seat(eventId, id)).toList())
        .build();
  }
}
