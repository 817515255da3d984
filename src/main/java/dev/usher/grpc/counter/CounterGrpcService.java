package dev.usher.grpc.counter;

import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.replica.ClusterFeature;
import java.time.Clock;
import java.util.function.Predicate;

/** Sales by staff, reservations, payouts and shifts. */
public final class CounterGrpcService {
  private CounterGrpcService() {}

  public static void register(
      RpcRegistry all, Predicate<User> isUnproved, TicketCodeService ticketCodes, Clock clock) {
    var log = new CounterLog(ticketCodes);
    var sales = new CounterSaleRpcHandler(log, isUnproved);
    var open = new OpenBookingRpcHandler(log, clock);
    var shifts = new ShiftRpcHandler();
    var rpcs = all.requiring(CounterGrpcService::requireCounter);
    rpcs.unaryAsync(CounterServiceGrpc.getQuoteSeatsMethod(), sales::quote);
    rpcs.unaryAsync(CounterServiceGrpc.getHoldSeatsMethod(), sales::hold);
    rpcs.unaryAsync(CounterServiceGrpc.getReleaseSeatsMethod(), sales::release);
    rpcs.unaryAsync(CounterServiceGrpc.getSellTicketsMethod(), sales::sell);
    rpcs.unaryAsync(CounterServiceGrpc.getReserveTicketsMethod(), sales::reserve);
    rpcs.unaryAsync(CounterServiceGrpc.getUpdateReservationMethod(), ReservationUpdate::run);
    rpcs.unaryAsync(CounterServiceGrpc.getPayBookingMethod(), open::pay);
    rpcs.unaryAsync(CounterServiceGrpc.getRecordPayoutMethod(), open::payOut);
    rpcs.unaryAsync(CounterServiceGrpc.getListReservationsMethod(), open::reservations);
    rpcs.unaryAsync(CounterServiceGrpc.getListPayoutsDueMethod(), open::payoutsDue);
    rpcs.unaryAsync(CounterServiceGrpc.getListOpenInvoicesMethod(), open::openInvoices);
    rpcs.unaryAsync(
        CounterServiceGrpc.getRecordBankTransferMethod(), BankTransferRpcHandler::record);
    rpcs.unaryAsync(CounterServiceGrpc.getOpenShiftMethod(), shifts::open);
    rpcs.unaryAsync(CounterServiceGrpc.getGetShiftMethod(), shifts::get);
    rpcs.unaryAsync(CounterServiceGrpc.getListShiftsMethod(), shifts::list);
    rpcs.unaryAsync(CounterServiceGrpc.getCloseShiftMethod(), shifts::close);
    var corrections = new CorrectionRpcHandler(log);
    var newer = all.requiring(CounterGrpcService::requireTill);
    newer.unaryAsync(CounterServiceGrpc.getAddShiftEntryMethod(), shifts::addEntry);
    newer.unaryAsync(CounterServiceGrpc.getCorrectMethodMethod(), corrections::method);
    newer.unaryAsync(CounterServiceGrpc.getCorrectKindMethod(), corrections::kind);
  }

  private static void requireCounter(CallContext call) {
    ApiErrors.requireSupported(
        ClusterFeature.BOX_OFFICE.isOn(call.directory().replica())
            && ClusterFeature.BOX_OFFICE.isOn(call.seats().all()));
  }

  private static void requireTill(CallContext call) {
    ApiErrors.requireSupported(
        ClusterFeature.TILL.isOn(call.directory().replica())
            && ClusterFeature.TILL.isOn(call.seats().all()));
  }
}
