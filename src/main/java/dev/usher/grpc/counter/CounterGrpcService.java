package dev.usher.grpc.counter;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.counter.v1.CloseShiftRequest;
import dev.usher.api.counter.v1.CounterServicePowerApi;
import dev.usher.api.counter.v1.GetShiftRequest;
import dev.usher.api.counter.v1.HoldSeatsRequest;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.ListPayoutsDueResponse;
import dev.usher.api.counter.v1.ListReservationsRequest;
import dev.usher.api.counter.v1.ListReservationsResponse;
import dev.usher.api.counter.v1.ListShiftsRequest;
import dev.usher.api.counter.v1.ListShiftsResponse;
import dev.usher.api.counter.v1.OpenShiftRequest;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.QuoteSeatsRequest;
import dev.usher.api.counter.v1.RecordPayoutRequest;
import dev.usher.api.counter.v1.ReleaseSeatsRequest;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.counter.v1.Shift;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroups;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Sales by staff, reservations, payouts and shifts. */
public final class CounterGrpcService implements CounterServicePowerApi {
  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final AccountDirectoryClient directory;
  private final CounterSaleRpcHandler sales;
  private final OpenBookingRpcHandler open;
  private final ShiftRpcHandler shifts;

  public CounterGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      AccountDirectoryClient directory,
      Predicate<User> isUnproved,
      TicketCodeService ticketCodes,
      RequestIds requestIds) {
    var log = new CounterLog(seats, ticketCodes);
    this.authorizer = authorizer;
    this.seats = seats;
    this.directory = directory;
    this.sales = new CounterSaleRpcHandler(log, directory, isUnproved, requestIds);
    this.open = new OpenBookingRpcHandler(log, directory);
    this.shifts = new ShiftRpcHandler(seats, directory, requestIds);
  }

  @Override
  public CompletionStage<Hold> quoteSeats(QuoteSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> sales.quote(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Hold> holdSeats(HoldSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> sales.hold(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Empty> releaseSeats(ReleaseSeatsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> sales.release(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Booking> sellTickets(SellTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> sales.sell(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Booking> reserveTickets(ReserveTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> sales.reserve(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Booking> payBooking(PayBookingRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> open.pay(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Booking> recordPayout(RecordPayoutRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> open.payOut(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<ListReservationsResponse> listReservations(
      ListReservationsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> open.reservations(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<ListPayoutsDueResponse> listPayoutsDue(
      ListPayoutsDueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> open.payoutsDue(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Shift> openShift(OpenShiftRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> shifts.open(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Shift> getShift(GetShiftRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> shifts.get(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<ListShiftsResponse> listShifts(ListShiftsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> shifts.list(in, requireCounter(call)));
  }

  @Override
  public CompletionStage<Shift> closeShift(CloseShiftRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> shifts.close(in, requireCounter(call)));
  }

  private CallContext requireCounter(CallContext call) {
    ApiErrors.requireSupported(
        ClusterFeature.BOX_OFFICE.isOn(directory.replica())
            && ClusterFeature.BOX_OFFICE.isOn(seats.all()));
    return call;
  }
}
