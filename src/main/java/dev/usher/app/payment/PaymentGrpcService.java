package dev.usher.app.payment;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.payment.v1.GetPaymentRequest;
import dev.usher.api.payment.v1.ListPaymentsRequest;
import dev.usher.api.payment.v1.ListPaymentsResponse;
import dev.usher.api.payment.v1.Payment;
import dev.usher.api.payment.v1.PaymentMethod;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.app.MoneyCodec;
import dev.usher.app.Paginator;
import dev.usher.auth.Role;
import dev.usher.booking.audit.BookingInvariantChecker;
import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.payment.PaymentClient;
import dev.usher.payment.PaymentProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Payment methods, payments and reconciliation. */
public final class PaymentGrpcService {
  private static final int DEFAULT_PAGE_SIZE = 50;

  /** The largest page that Stripe returns. */
  private static final int MAX_PAGE_SIZE = 100;

  private final PaymentClient payments;
  private final NonBookingPaymentRpcHandler calls;
  private final PaymentMethodRpcHandler methods;
  private final PaymentReconciliation reconciliation;
  private final Function<CallContext, List<String>> reportCheck;
  private final SettlementRpcHandler settlements;

  /**
   * @param reportCheck describes where sales reports disagree
   */
  public PaymentGrpcService(
      PaymentClient payments,
      NonBookingPaymentRpcHandler calls,
      PaymentMethodRpcHandler methods,
      PaymentReconciliation reconciliation,
      Function<CallContext, List<String>> reportCheck,
      SettlementRpcHandler settlements) {
    this.payments = payments;
    this.calls = calls;
    this.methods = methods;
    this.reconciliation = reconciliation;
    this.reportCheck = reportCheck;
    this.settlements = settlements;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unary(PaymentServiceGrpc.getCreatePaymentMethodMethod(), methods::create);
    rpcs.unary(PaymentServiceGrpc.getListPaymentMethodsMethod(), methods::list);
    rpcs.unary(PaymentServiceGrpc.getDeletePaymentMethodMethod(), methods::delete);
    rpcs.unary(PaymentServiceGrpc.getGetPaymentMethod(), this::getPayment);
    rpcs.unary(PaymentServiceGrpc.getGetPaymentOutcomeMethod(), PaymentOutcomes::get);
    rpcs.unary(PaymentServiceGrpc.getListPaymentsMethod(), this::listPayments);
    rpcs.unary(PaymentServiceGrpc.getCreatePaymentMethod(), calls::create);
    rpcs.unary(PaymentServiceGrpc.getCapturePaymentMethod(), calls::capture);
    rpcs.unary(PaymentServiceGrpc.getCancelPaymentMethod(), calls::cancel);
    rpcs.unary(PaymentServiceGrpc.getCreateRefundMethod(), calls::refund);
    rpcs.unary(PaymentServiceGrpc.getCheckPaymentSetupMethod(), calls::checkSetup);
    rpcs.unary(PaymentServiceGrpc.getReconcilePaymentsMethod(), this::reconcilePayments);
    rpcs.unary(
        PaymentServiceGrpc.getListPendingSettlementsMethod(), (in, call) -> settlements.list(call));
    rpcs.unary(PaymentServiceGrpc.getResendRefundsMethod(), settlements::resend);
    rpcs.unary(PaymentServiceGrpc.getWriteOffSettlementMethod(), settlements::writeOff);
  }

  private Payment getPayment(GetPaymentRequest in, CallContext call) {
    var paymentId = ResourceNames.parse(in.getName(), "payments", "name", call.fields());
    call.check();
    var payment =
        PaymentMessages.requireFound(await(payments.withTimeout(call.timeout()).find(paymentId)));
    return payment
        .filter(p -> p.userId().equals(call.userId()) || call.has(Role.FINANCE))
        .map(PaymentMessages::of)
        .orElseThrow(() -> ApiErrors.notFound(in.getName()));
  }

  private ListPaymentsResponse listPayments(ListPaymentsRequest in, CallContext call) {
    var userId = parseUser(in.getUser(), call);
    var pages =
        new Paginator("ListPayments " + userId.orElse("-"), DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    call.check();
    if (!userId.equals(Optional.of(call.userId())) && !call.has(Role.FINANCE)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "Only finance may list the payments of other users.",
          Map.of("roles", Role.FINANCE.name()));
    }
    var page =
        PaymentMessages.requireFound(
            await(
                payments.withTimeout(call.timeout()).list(userId, window.size(), window.after())));
    return response(page, pages);
  }

  /** The user whose payments are listed; empty for all users. */
  private static Optional<String> parseUser(String user, CallContext call) {
    if (user.isEmpty()) {
      return Optional.of(call.userId());
    }
    var id = ResourceNames.parse(user, "users", "user", call.fields());
    return switch (id) {
      case "me" -> Optional.of(call.userId());
      case ResourceNames.ANY -> Optional.empty();
      default -> Optional.of(id);
    };
  }

  private static ListPaymentsResponse response(PaymentProvider.Page page, Paginator pages) {
    var response = ListPaymentsResponse.newBuilder();
    for (var payment : page.payments()) {
      response.addPayments(PaymentMessages.of(payment));
    }
    if (page.hasMore() && !page.payments().isEmpty()) {
      var last = page.payments().get(page.payments().size() - 1);
      response.setNextPageToken(pages.encodeToken(last.paymentId()));
    }
    return response.build();
  }

  private ReconcilePaymentsResponse reconcilePayments(
      ReconcilePaymentsRequest in, CallContext call) {
    try {
      var report = await(reconciliation.run(in.getRepair(), startMs(in, call), call::isExpired));
      var owedBySites = call.readAllStale(view -> List.of(view.owedBySitesCount()));
      return response(report, reportCheck.apply(call)).toBuilder()
          .setSiteRefundCount(owedBySites.stream().reduce(0, Integer::sum))
          .build();
    } catch (PaymentReconciliation.PaymentsUnavailableException unavailable) {
      throw PaymentMessages.providerUnavailable();
    }
  }

  private static long startMs(ReconcilePaymentsRequest in, CallContext call) {
    if (!Timestamps.isValid(in.getStartTime())) {
      call.fields()
          .add("start_time", "must be in the years 1 to 9999", ViolationCode.YEAR_OUT_OF_RANGE);
    }
    call.check();
    return Timestamps.toMillis(in.getStartTime());
  }

  private static ReconcilePaymentsResponse response(
      BookingInvariantChecker.Report report, List<String> ofReports) {
    var response =
        ReconcilePaymentsResponse.newBuilder()
            .setPaymentCount(report.payments())
            .setBookingCount(report.bookings())
            .setMadeBookingCount(report.madeBookings())
            .setBookedSeatCount(report.bookedSeats())
            .setPendingSettlementCount(report.pendingSettlements())
            .setPendingSagaCount(report.pendingSagas())
            .setOmittedDifferenceCount(report.omittedDifferences());
    var differences = new ArrayList<>(report.differences());
    ofReports.forEach(text ->
        differences.add(
            new BookingInvariantChecker.Difference(
                BookingInvariantChecker.Promise.REPORTS_AGREE, "reports/sales", text)));
    for (var difference : differences) {
      response
          .addDifferencesBuilder()
          .setPromise(difference.promise().name())
          .setMeaning(difference.meaning())
          .setName(difference.name())
          .setDescription(difference.description());
    }
    return response.build();
  }

  /** Converts payments to messages of the public API. */
  public static final class PaymentMessages {
    private PaymentMessages() {}

    static Payment of(PaymentProvider.Payment payment) {
      var currency = payment.currency();
      return Payment.newBuilder()
          .setName(ResourceNames.payment(payment.paymentId()))
          .setState(
              switch (payment.state()) {
                case REQUIRES_ACTION -> Payment.State.STATE_REQUIRES_ACTION;
                case DECLINED -> Payment.State.STATE_DECLINED;
                case AUTHORIZED -> Payment.State.STATE_AUTHORIZED;
                case CAPTURED -> Payment.State.STATE_CAPTURED;
                case VOIDED -> Payment.State.STATE_VOIDED;
                case REFUNDED -> Payment.State.STATE_REFUNDED;
              })
          .setUser(ResourceNames.user(payment.userId()))
          .setBooking(payment.bookingName())
          .setWayToPay(payment.way().field())
          .setAmount(MoneyCodec.toProto(payment.amountMinor(), currency))
          .setCaptured(MoneyCodec.toProto(payment.capturedMinor(), currency))
          .setRefunded(MoneyCodec.toProto(payment.refundedMinor(), currency))
          .setCreateTime(Timestamps.fromMillis(payment.createTimeMs()))
          .setNextActionUri(payment.nextActionUri().orElse(""))
          .setDeclineCode(payment.declineCode().orElse(""))
          .build();
    }

    static PaymentMethod of(AccountDirectoryView.PaymentMethod method) {
      return PaymentMethod.newBuilder()
          .setName(ResourceNames.paymentMethod(method.paymentMethodId()))
          .setBrand(method.brand())
          .setLast4(method.last4())
          .setExpMonth(method.expMonth())
          .setExpYear(method.expYear())
          .build();
    }

    static ApiErrors.CallException declined(PaymentProvider.Declined no) {
      return ApiErrors.of(
          ErrorReason.PAYMENT_DECLINED, no.message(), Map.of("declineCode", no.declineCode()));
    }

    static ApiErrors.CallException rejected(PaymentProvider.RequestRejected no) {
      return ApiErrors.of(ErrorReason.PAYMENT_REJECTED, no.message(), Map.of("code", no.code()));
    }

    public static <T> T requireFound(PaymentProvider.Lookup<T> lookup) {
      return switch (lookup) {
        case PaymentProvider.Found<T> found -> found.value();
        case PaymentProvider.LookupFailed<T> failed -> throw providerUnavailable();
      };
    }

    public static ApiErrors.CallException providerUnavailable() {
      return ApiErrors.of(
          ErrorReason.PROVIDER_UNAVAILABLE, "The payment provider did not answer; try again.");
    }
  }
}
