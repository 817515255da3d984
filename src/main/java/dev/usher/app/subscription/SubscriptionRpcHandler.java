package dev.usher.app.subscription;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitAll;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.type.Money;
import dev.usher.api.order.v1.ChangeSubscriptionRequest;
import dev.usher.api.order.v1.DeclineSubscriptionRequest;
import dev.usher.api.order.v1.GiveNoticeRequest;
import dev.usher.api.order.v1.SeriesServiceGrpc;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.order.v1.SubscriptionChange;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.BookingRpcHandler;
import dev.usher.app.booking.SeatRequests;
import dev.usher.app.counter.TillPayment;
import dev.usher.app.order.OrderReads;
import dev.usher.app.party.Successor;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingRefusals;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.ResourceIds;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.HoldLock;
import dev.usher.seats.proto.OpenOrder;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.OrderTermsOrBuilder;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.PurchaseReader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Shows, changes and declines a subscription, and takes its notice. One order without money locks
 * all dates, stores the new agreement, and then changes the dates. So recovery finishes or undoes a
 * call that breaks off.
 */
public record SubscriptionRpcHandler(BookingCoordinator bookings, Environment environment) {
  /** How long the dates stay locked if a call breaks off before its decision. */
  private static final Duration TTL = Duration.ofMinutes(1);

  public void register(RpcRegistry rpcs) {
    rpcs.expensive(
        SeriesServiceGrpc.getGetSubscriptionMethod(),
        (in, call) -> show(HeldSubscription.read(in.getName(), call), in.getAllowEnded(), call));
    rpcs.unary(SeriesServiceGrpc.getChangeSubscriptionMethod(), this::change);
    rpcs.unary(SeriesServiceGrpc.getDeclineSubscriptionMethod(), this::decline);
    rpcs.unary(SeriesServiceGrpc.getGiveNoticeMethod(), this::giveNotice);
  }

  private SubscriptionChange change(ChangeSubscriptionRequest in, CallContext call) {
    if (!in.getValidateOnly()) {
      return run(in, in, false, held -> planChange(in, held, call), call);
    }
    var held = HeldSubscription.read(in.getName(), call);
    var plan = planChange(in, held, call);
    parts(in, orderId(in, call), plan.bookings(), call);
    var preview = new ChangePreview(held, plan);
    return in.getPayLater() ? preview.withRefund(call) : preview.sums();
  }

  private SubscriptionChange decline(DeclineSubscriptionRequest request, CallContext call) {
    var in =
        ChangeSubscriptionRequest.newBuilder()
            .setName(request.getName())
            .setEtag(request.getEtag())
            .setRequestId(request.getRequestId())
            .setAllowEnded(request.getAllowEnded())
            .build();
    return run(
        in,
        in,
        in.getAllowEnded(),
        held -> {
          requireCurrent(in, held, held.canDecline());
          return SubscriptionPlan.decline(held, call);
        },
        call);
  }

  private SubscriptionChange giveNotice(GiveNoticeRequest request, CallContext call) {
    var in =
        ChangeSubscriptionRequest.newBuilder()
            .setName(request.getName())
            .setEtag(request.getEtag())
            .setRequestId(request.getRequestId())
            .setAllowEnded(true)
            .build();
    return run(
        in,
        request,
        !request.getWithdraw(),
        held -> {
          if (!NextSubscription.allowsNotice(held, NextSubscription.of(held, call))) {
            throw ApiErrors.of(
                ErrorReason.NOT_RESERVED,
                "The subscription of "
                    + in.getName()
                    + " has ended, or is renewed already. To undo a renewal, decline the new"
                    + " subscription.",
                Map.of("name", in.getName()));
          }
          requireCurrent(in, held, true);
          return SubscriptionPlan.notice(held, !request.getWithdraw());
        },
        call);
  }

  private static String orderId(ChangeSubscriptionRequest in, CallContext call) {
    return ResourceIds.orderId(call.userId(), "subscription/" + in.getRequestId());
  }

  /**
   * Carries a plan out.
   *
   * @param asked tells a repeated call from another one with its request id
   * @param endsInvitation whether the subscriber leaves, and so does not want next season's seats
   */
  private SubscriptionChange run(
      ChangeSubscriptionRequest in,
      Message asked,
      boolean endsInvitation,
      Function<HeldSubscription, SubscriptionPlan> plan,
      CallContext call) {
    call.fields().required("request_id", in.getRequestId(), RequestIds.MAX_ID_LENGTH);
    var held = HeldSubscription.read(in.getName(), call);
    var id = orderId(in, call);
    var saga = OrderReads.saga(call);
    var digest = RequestIds.sha256(HexFormat.of().formatHex(asked.toByteArray()));
    var order = OpenOrder.newBuilder().setUserId(call.userId()).setTtlMillis(TTL.toMillis());
    var terms = order.getTermsBuilder().setStaffUserId(call.userId());
    terms.setRequestDigest(ByteString.copyFrom(digest, 0, SeatLimits.MAX_ORDER_DIGEST_BYTES));
    terms.getKeepingBuilder().setId(id);
    // A repeated call sends only its digest, and goes on with the order of the first.
    if (await(saga.read(id)).isEmpty()) {
      try {
        add(in, plan.apply(held), held, terms, call);
        if (endsInvitation) {
          NextSubscription.invitationOf(held, call)
              .ifPresent(next -> add(in, SubscriptionPlan.decline(next, call), next, terms, call));
        }
        if (terms.getPartsCount() == 0 && !terms.hasSubscriptionWrite()) {
          return outcome(in, held, terms, call);
        }
        order.setCurrency(held.currency());
      } catch (ApiErrors.CallException refused) {
        // A copy of this call may have begun meanwhile, and have locked what this one has read.
        if (await(saga.read(id)).isEmpty()) {
          throw refused;
        }
      }
    }
    var decided = await(saga.keep(await(saga.begin(id, order.build()))));
    await(saga.finish(decided));
    if (!decided.isKept()) {
      throw ApiErrors.refusal(BookingRpcHandler.markedFinal(decided.refusal().orElseThrow()));
    }
    return ApiErrors.readBack(() -> {
      refund(decided.terms().getPartsList(), call);
      return outcome(in, HeldSubscription.read(in.getName(), call), decided.terms(), call);
    });
  }

  /** Adds to the order a subscription's new rows, and a part for each booking that changes. */
  private static void add(
      ChangeSubscriptionRequest in,
      SubscriptionPlan plan,
      HeldSubscription held,
      OrderTerms.Builder terms,
      CallContext call) {
    var changes = plan.bookings();
    var parts = parts(in, terms.getKeeping().getId(), changes, call);
    requireExpected(
        in.getExpectedTotal(), new ChangePreview(held, plan).sums().getNewTotal(), call);
    if (!parts.isEmpty()) {
      pay(in, changes, parts, call);
      addDueDates(changes.keySet(), parts, call);
      parts.getLast().getRebookingBuilder().setMails(true);
    }
    var olds = Maps.uniqueIndex(changes.keySet(), BookingRefs::of);
    for (var part : parts) {
      var old = Objects.requireNonNull(olds.get(part.getBooking()));
      var nextId = part.getRebooking().getNewBookingId();
      if (!nextId.isEmpty()) {
        new Successor(old, call).passOn(BookingRefs.of(old.getEventId(), nextId));
      }
      terms.addParts(part);
    }
    var write = terms.getSubscriptionWriteBuilder().setChanges(true).addAllRows(plan.rows());
    held.holder().remove(plan.oldRows(), write);
    terms.addAllKeptEventIds(plan.keptEventIds()).addAllShortEventIds(plan.shortEventIds());
  }

  private static Subscription show(HeldSubscription held, boolean allowEnded, CallContext call) {
    return new SubscriptionMessages(held, call).toProto(allowEnded);
  }

  private static SubscriptionChange outcome(
      ChangeSubscriptionRequest in,
      HeldSubscription held,
      OrderTermsOrBuilder terms,
      CallContext call) {
    return SubscriptionChange.newBuilder()
        .setSubscription(show(held, in.getAllowEnded(), call))
        .addAllKeptNights(Lists.transform(terms.getKeptEventIdsList(), ResourceNames::event))
        .addAllShortNights(Lists.transform(terms.getShortEventIdsList(), ResourceNames::event))
        .build();
  }

  /**
   * @param worksWithoutDates whether the call is possible if no date is left
   */
  private static void requireCurrent(
      ChangeSubscriptionRequest in, HeldSubscription held, boolean worksWithoutDates) {
    if (held.dates().isEmpty() && !(in.getAllowEnded() && worksWithoutDates)) {
      throw ApiErrors.of(
          ErrorReason.NOT_RESERVED,
          "The subscription of "
              + in.getName()
              + " has no date left. Each date has begun, has a ticket that was admitted, or has"
              + " ended.",
          Map.of("name", in.getName()));
    }
    if (ContentEtag.isStale(in.getEtag(), held.etag())) {
      throw ApiErrors.refusal(Subscriptions.changedMeanwhile());
    }
  }

  private static SubscriptionPlan planChange(
      ChangeSubscriptionRequest in, HeldSubscription held, CallContext call) {
    requireCurrent(in, held, held.canChange());
    var choice = in.getChoice();
    var wanted = CreateHold.newBuilder().setEventId(held.choiceEventId());
    SeatRequests.parse(choice, "choice.seats", wanted, call.fields());
    if (!choice.getPromoCode().isEmpty()
        || choice.getStandingCount() > 0
        || (choice.hasBestAvailable()
            && (held.series().getSameSeat() || held.changingDates().isEmpty()))) {
      call.fields()
          .add(
              "choice",
              "must have no promo code and no standing places, and must name its seats if the"
                  + " series has same_seat or no date is left");
    }
    call.check();
    if (choice.getKindIdsCount() == 0) {
      var kinds = new LinkedHashMap<String, String>();
      held.seats().forEach(seat -> kinds.put(seat.getSeatId(), seat.getKindId()));
      SeatRequests.keepKinds(kinds, wanted);
    }
    var spelled = SeatRequests.spell(wanted, call);
    var plan = SubscriptionPlan.change(held, spelled, orderId(in, call), call);
    held.ofOthers(Set.copyOf(wanted.getSeatIdsList()), call).requireNone();
    return plan;
  }

  /**
   * Returns one part for each booking that changes. The bookings that end come first, so that the
   * mail, which goes with the last part, lists all that is left.
   */
  private static List<OrderPart.Builder> parts(
      ChangeSubscriptionRequest in,
      String orderId,
      Map<BookingRecord, List<TicketLine>> changes,
      CallContext call) {
    if (changes.size() > Orders.MAX_PARTS) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID,
          "name",
          "is a subscription of more than "
              + Orders.MAX_PARTS
              + " bookings; return or exchange them one by one");
    }
    var parts = new ArrayList<OrderPart.Builder>();
    long payByMs =
        changes.keySet().stream().findFirst().map(first -> deadlineMs(first, call)).orElse(0L);
    changes.forEach((booking, lines) -> {
      var key = orderId + "/" + booking.getBookingId();
      var part =
          OrderPart.newBuilder()
              .setBooking(BookingRefs.of(booking))
              .setHoldId(ResourceIds.holdId(call.userId(), key));
      var change =
          part.getRebookingBuilder()
              .setRevision(booking.getRevision())
              .addAllLines(lines)
              .setPayLater(in.getPayLater())
              .setStaffUserId(call.userId());
      if (!lines.isEmpty() && !Reservations.isOpen(booking)) {
        change.setNewBookingId(ResourceIds.partId(key, booking.getEventId()));
      }
      if (!BookingStatus.hasSeats(booking)) {
        change.setReinstates(true).setPayByMillis(payByMs);
      }
      requireLockable(orderId, part.build(), call);
      parts.add(part);
    });
    parts.sort(Comparator.comparing(part -> part.getRebooking().getLinesCount() > 0));
    return parts;
  }

  /** Tells each part that sells tickets when the rest of its purchase is due. */
  private static void addDueDates(
      Set<BookingRecord> olds, List<OrderPart.Builder> parts, CallContext call) {
    var purchases = await(PurchaseReader.read(olds, call.seats(), call.timeout()));
    for (var part : parts) {
      purchases
          .find(part.getBooking())
          .filter(purchase -> part.getRebooking().getLinesCount() > 0)
          .ifPresent(purchase -> part.getRebookingBuilder().setDue(purchase.due()));
    }
  }

  /** A reinstated reservation keeps its deadline. If that has passed, it gets an invoice's time. */
  private static long deadlineMs(BookingRecord first, CallContext call) {
    if (BookingStatus.hasSeats(first) || !Subscriptions.isUnsold(first)) {
      return 0;
    }
    long oldMs = first.getCounter().getPayByMillis();
    return call.readStale(
        first.getEventId(),
        view ->
            oldMs > view.timeMs()
                ? oldMs
                : Math.min(
                    view.timeMs() + Duration.ofDays(Invoices.DEFAULT_DAYS).toMillis(),
                    view.event(first.getEventId()).orElseThrow().startTimeMs()));
  }

  private static void requireLockable(String orderId, OrderPart part, CallContext call) {
    var eventId = part.getBooking().getEventId();
    var lock =
        HoldLock.newBuilder()
            .setOrderId(orderId)
            .setPart(part)
            .setStaffUserId(call.userId())
            .build();
    var found =
        call.readStale(
            eventId, view -> view.orders().previewLock(lock, view.revision(), view.timeMs()));
    if (found.hasRefusal()) {
      throw SubscriptionPlan.refusal(eventId, found.getRefusal());
    }
  }

  private static void requireExpected(Money expected, Money total, CallContext call) {
    if (!expected.equals(Money.getDefaultInstance()) && !expected.equals(total)) {
      var actual = MoneyCodec.parse(total, "expected_total", call.fields()).orElseThrow();
      throw ApiErrors.refusal(
          BookingRefusals.priceChanged(new BookingTerms.Price(actual.minor(), actual.currency())));
    }
  }

  /**
   * Splits the one payment at the till over the parts, so that each date gets its own surcharge.
   */
  private static void pay(
      ChangeSubscriptionRequest in,
      Map<BookingRecord, List<TicketLine>> changes,
      List<OrderPart.Builder> parts,
      CallContext call) {
    var dues = new HashMap<BookingRef, Long>();
    changes.forEach(
        (old, lines) -> dues.put(BookingRefs.of(old), Subscriptions.surcharge(old, lines)));
    long totalMinor = dues.values().stream().mapToLong(Long::longValue).sum();
    if (totalMinor == 0 || (!in.hasTender() && parts.getFirst().getRebooking().getPayLater())) {
      return;
    }
    if (!in.hasTender()) {
      throw ApiErrors.of(
          ErrorReason.EXCHANGE_UNPAID,
          "The new tickets cost more than the old ones; take the difference at a till.",
          Map.of("name", in.getName()));
    }
    var till = TillPayment.parse(in.getTender(), call.fields());
    if (till.cashPart().minor() > totalMinor) {
      call.fields().add("tender.cash_part", "must not be more than the payment");
    }
    call.check();
    var shift = till.findShift(call);
    var left = new ArrayDeque<>(CounterMoney.completed(till.payments(), totalMinor));
    for (var part : parts) {
      var change = part.getRebookingBuilder().setShift(shift);
      for (long due = dues.getOrDefault(part.getBooking(), 0L); due > 0; ) {
        var money = left.remove();
        long minor = Math.min(due, money.getAmountMinor());
        change.addPayments(money.toBuilder().setAmountMinor(minor));
        if (minor < money.getAmountMinor()) {
          left.push(money.toBuilder().setAmountMinor(money.getAmountMinor() - minor).build());
        }
        due -= minor;
      }
    }
  }

  /** Tries the refunds once, and leaves them to recovery if that takes long. */
  private void refund(List<OrderPart> parts, CallContext call) {
    var refunds =
        parts.stream()
            .flatMap(part -> call.readBooking(part.getBooking()).stream())
            .filter(BookingPayments::awaitsRefund)
            .map(old ->
                environment.orElseAfter(bookings.refund(old), call.timeout().dividedBy(2), old))
            .toList();
    awaitAll(refunds);
  }
}
