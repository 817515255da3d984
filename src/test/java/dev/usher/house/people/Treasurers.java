package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.seatNames;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CreditTicketsRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.order.v1.CreditOrderRequest;
import dev.usher.api.order.v1.GetOrderRequest;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.TakeCreditRequest;
import dev.usher.api.order.v1.UpdatePurchaseRequest;
import dev.usher.api.payment.v1.CancelPaymentRequest;
import dev.usher.api.payment.v1.CapturePaymentRequest;
import dev.usher.api.payment.v1.CreatePaymentMethodRequest;
import dev.usher.api.payment.v1.CreatePaymentRequest;
import dev.usher.api.payment.v1.CreateRefundRequest;
import dev.usher.api.payment.v1.ListPendingSettlementsRequest;
import dev.usher.api.payment.v1.ListPendingSettlementsResponse;
import dev.usher.api.payment.v1.Payment;
import dev.usher.api.payment.v1.PaymentMethod;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.ResendRefundsRequest;
import dev.usher.api.payment.v1.ResendRefundsResponse;
import dev.usher.api.payment.v1.WriteOffSettlementRequest;
import dev.usher.api.report.v1.GetSalesReportRequest;
import dev.usher.api.report.v1.GetSalesReportRequest.Grouping;
import dev.usher.api.report.v1.SalesReport;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPayer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finance, and the buyers' banks. */
final class Treasurers {
  static final String ORDER_NUMBER = "4711";

  private final SimulatedHouse house;
  private final ApiCaller finance;

  /** By the id of their payment. */
  private final SortedMap<String, ModelPayer> openDisputes = new TreeMap<>();

  private final List<ModelPayer> lostDisputes = new ArrayList<>();
  private final List<ModelPayer> wonDisputes = new ArrayList<>();

  /** The orders whose donation finance is changing. */
  private final Set<ModelOrder> lowering = new HashSet<>();

  Treasurers(SimulatedHouse house, ApiCaller finance) {
    this.house = house;
    this.finance = finance;
  }

  void credit() {
    house.withBooking(
        booking -> booking.isPaid() && booking.total() > 0 && !booking.show().isCancelled(),
        (booking, errand) -> {
          var tickets = house.someOf(booking.tickets());
          var each = house.chance(30) ? OptionalLong.empty() : OptionalLong.of(house.upTo(1_500));
          var request =
              CreditTicketsRequest.newBuilder()
                  .setName(booking.name())
                  .addAllSeats(seatNames(booking, tickets))
                  .setReason("restricted view");
          each.ifPresent(cents -> request.setAmount(euros(cents)));
          booking.credited(tickets, each, Preview.credit(finance, request, booking));
          house.count(Reached.FINANCE_CREDITS_TICKETS);
        });
  }

  void lowerADonation() {
    house
        .any(
            house.model.orders().stream()
                .filter(order -> order.donation() > 0 && !lowering.contains(order)))
        .ifPresent(order -> lower(order, house.upTo((int) order.donation()), false));
  }

  private void lower(ModelOrder order, long amount, boolean explains) {
    var request =
        CreditOrderRequest.newBuilder()
            .setName(order.name())
            .setExplainsRefund(explains)
            .setReason("mistyped");
    lowering.add(order);
    try {
      finance.call(amount == 0 ? request : request.setDonation(euros(amount)));
      order.loweredDonation(amount);
    } finally {
      lowering.remove(order);
    }
  }

  /** Says that a refund at the provider was for the donation, or for what has been returned. */
  private void explain(ModelOrder order) {
    Order told = finance.call(GetOrderRequest.newBuilder().setName(order.name()));
    if (told.hasUnexplainedRefund()) {
      long amount = Math.min(order.donation(), cents(told.getUnexplainedRefund()));
      if (amount > 0) {
        lower(order, amount, true);
      }
      if (amount < cents(told.getUnexplainedRefund())) {
        lower(order, 0, true);
      }
    }
  }

  void takeMoneyAtProvider() {
    house.withBooking(
        booking ->
            booking.isPaid() && booking.isOnline() && !booking.isPart() && !booking.isPaidAtSite(),
        (booking, errand) -> {
          Booking told = finance.call(GetBookingRequest.newBuilder().setName(booking.name()));
          takeMoney(booking, idOf(told.getPayment()), booking.total());
        });
  }

  void takeMoneyOfAnOrder() {
    house
        .any(house.model.orders().stream().filter(order -> order.charge() > 0))
        .ifPresent(order -> {
          Order told = finance.call(GetOrderRequest.newBuilder().setName(order.name()));
          takeMoney(order, idOf(told.getPayment()), order.charge());
        });
  }

  /** Past Usher: a refund in the provider's Dashboard, a dispute, or both. */
  private void takeMoney(ModelPayer payer, String payment, long total) {
    boolean refunds = house.chance(60);
    if (refunds) {
      long amount = house.chance(30) ? total : house.upTo((int) total);
      payer.refundedByStaff();
      atProvider("/v1/refunds", "payment_intent=" + payment + "&amount=" + amount)
          .ifPresent(any -> house.count(Reached.STAFF_REFUND_AT_THE_PROVIDER));
    }
    if (!refunds || house.chance(30)) {
      payer.disputed();
      atProvider("/usher/disputes", "payment_intent=" + payment + "&status=open")
          .ifPresentOrElse(opened -> openDisputes.put(payment, payer), payer::disputeEnded);
    }
  }

  private Optional<JsonNode> atProvider(String path, String form) {
    house.story.tell("provider", path + " " + form);
    return house.cluster.provider().call("POST", path, form);
  }

  void decideDisputes() {
    while (!openDisputes.isEmpty()) {
      var dispute = openDisputes.pollFirstEntry();
      var status = house.loop.anyOf(List.of("won", "won", "lost", "partly-won", "partly-won"));
      var decided =
          atProvider("/usher/disputes", "payment_intent=" + dispute.getKey() + "&status=" + status);
      Expect.that(
          decided.isPresent(), "the sandbox does not decide the dispute of %s", dispute.getKey());
      house.count(status.equals("won") ? Reached.DISPUTE_IS_WON : Reached.DISPUTE_IS_LOST);
      if (status.equals("won")) {
        wonDisputes.add(dispute.getValue());
      } else {
        if (decided.get().path("balance_transactions").size() > 1) {
          house.count(Reached.DISPUTE_IS_WON_IN_PART);
        }
        lostDisputes.add(dispute.getValue());
      }
    }
  }

  /** Gives an open invoice a later day, and the order number that its buyer has sent. */
  void extendAnInvoice() {
    ListOpenInvoicesResponse open =
        finance.call(ListOpenInvoicesRequest.newBuilder().setParent("events/-").setPageSize(1));
    for (var invoice : open.getBookingsList()) {
      var day =
          Timestamps.add(
              invoice.getBooking().getCounter().getInvoiceDueTime(), Durations.fromDays(1));
      finance.call(
          UpdatePurchaseRequest.newBuilder()
              .setName(invoice.getBooking().getName())
              .setPayByTime(day)
              .setBuyerOrderNumber(ORDER_NUMBER));
    }
  }

  /** Deals with what only a person can settle. Returns all that was pending. */
  List<PendingSettlement> settle() {
    ListPendingSettlementsResponse pending =
        finance.call(ListPendingSettlementsRequest.newBuilder());
    var byBooking =
        pending.getSettlementsList().stream()
            .collect(
                Collectors.groupingBy(
                    PendingSettlement::getBooking, TreeMap::new, Collectors.toList()));
    byBooking.forEach((name, entries) -> {
      if (entries.stream().anyMatch(PendingSettlement::getUnexplained)) {
        explain((ModelOrder) house.model.payer(name).orElseThrow());
      } else if (entries.stream().allMatch(Treasurers::needsAPerson)
          && !resends(name, entries)
          && !(entries.getFirst().getRefundFailed() && house.chance(40) && takesCredit(name))) {
        finance.call(
            WriteOffSettlementRequest.newBuilder().setBooking(name).setReason("paid by transfer"));
        long owed =
            entries.stream()
                .filter(PendingSettlement::getRefundFailed)
                .mapToLong(entry -> cents(entry.getAmount()))
                .sum();
        house.model.payer(name).orElseThrow().paidBackOtherwise(owed);
        house.model.took("other", -owed);
        house.count(
            owed > 0
                ? Reached.FAILED_REFUND_IS_PAID_BY_TRANSFER
                : Reached.MONEY_THAT_LEFT_AT_THE_PROVIDER_IS_WRITTEN_OFF);
      }
    });
    return pending.getSettlementsList();
  }

  /** Only a refund that a low balance has stopped may be offered for sending again. */
  private boolean resends(String name, List<PendingSettlement> entries) {
    var failed = entries.stream().filter(PendingSettlement::getResendable).toList();
    for (var entry : failed) {
      Expect.that(
          entry.getFailureReason().contains("insufficient"), "%s cannot be sent again", entry);
      finance.call(
          ResendRefundsRequest.newBuilder()
              .setBooking(name)
              .setRefundNumber(entry.getRefundNumber()));
      house.count(Reached.FAILED_REFUND_IS_SENT_AGAIN);
    }
    return !failed.isEmpty();
  }

  /**
   * The balance runs out while refunds are made. Finance then sends all again, perhaps too early.
   */
  void runOutOfMoney() {
    var fault = house.loop.anyOf(List.of("low-balance", "low-balance-error"));
    atProvider("/usher/faults", "name=" + fault + "&times=" + house.upTo(3));
    credit();
    house.sleep(Duration.ofSeconds(house.upTo(8)));
    ResendRefundsResponse resent = finance.call(ResendRefundsRequest.newBuilder().setAll(true));
    if (resent.getResentCount() > 0) {
      house.count(Reached.FAILED_REFUND_IS_SENT_AGAIN);
    }
  }

  private boolean takesCredit(String name) {
    house.model.payer(name).orElseThrow().askForCredit();
    return finance.attempt(TakeCreditRequest.newBuilder().setName(name)).isPresent();
  }

  private static boolean needsAPerson(PendingSettlement entry) {
    return entry.getRefundFailed()
        || entry.getKind() == PendingSettlement.Kind.KIND_REFUNDED_AT_PROVIDER
        || entry.getKind() == PendingSettlement.Kind.KIND_DISPUTE_LOST;
  }

  /** Once Usher has had the time to learn of them. */
  void noteDecidedDisputes() {
    wonDisputes.forEach(ModelPayer::disputeEnded);
    wonDisputes.clear();
    lostDisputes.forEach(ModelPayer::chargedBack);
  }

  /** A report has every sale that was confirmed before, at whatever node. */
  void report() {
    long paid = house.model.ticketsPaid();
    SalesReport report =
        finance.call(GetSalesReportRequest.newBuilder().setGrouping(Grouping.GROUPING_EVENT));
    long sold =
        report.getCurrenciesList().stream()
            .mapToLong(each -> each.getTotals().getSoldCount())
            .sum();
    Expect.that(sold >= paid, "a report has %d tickets, after %d were paid", sold, paid);
  }

  /** A payment that has nothing to do with tickets, and which recovery must leave alone. */
  void chargeACard() {
    PaymentMethod card =
        finance.call(
            CreatePaymentMethodRequest.newBuilder()
                .setProviderPaymentMethod(house.enterCard("visa")));
    Payment payment =
        finance.call(
            CreatePaymentRequest.newBuilder()
                .setPaymentMethod(card.getName())
                .setPayment(Payment.newBuilder().setAmount(euros(1_000))));
    if (house.chance(50)) {
      finance.call(CancelPaymentRequest.newBuilder().setName(payment.getName()));
    } else {
      finance.call(CapturePaymentRequest.newBuilder().setName(payment.getName()));
      finance.callOnce(
          CreateRefundRequest.newBuilder().setParent(payment.getName()).setAmount(euros(300)));
    }
  }
}
