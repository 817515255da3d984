package dev.usher.grpc.exchange;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.exchange.v1.ExchangeServicePowerApi;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.exchange.v1.MoveTicketRequest;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.booking.HolderViews;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.MoveTickets;
import dev.usher.seats.proto.SeatCommand;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.grpc.javadsl.Metadata;

/** ExchangeService: seat moves are here, exchanges in {@link ExchangeRpcHandler}. */
public final class ExchangeGrpcService implements ExchangeServicePowerApi {
  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final RequestIds requestIds;
  private final ExchangeRpcHandler exchanges;

  public ExchangeGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      RequestIds requestIds,
      ExchangeRpcHandler exchanges) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.requestIds = requestIds;
    this.exchanges = exchanges;
  }

  @Override
  public CompletionStage<Booking> moveTicket(MoveTicketRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> move(in, requireVersion(call)));
  }

  @Override
  public CompletionStage<ExchangeTicketsResponse> exchangeTickets(
      ExchangeTicketsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> exchanges.exchange(in, requireVersion(call)));
  }

  private CallContext requireVersion(CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.BOX_OFFICE.isOn(seats.all()));
    return call;
  }

  private CompletionStage<Booking> move(MoveTicketRequest in, CallContext call) {
    var violations = new Violations();
    var name = ResourceNames.parseEventResource(in.getName(), "bookings", "name", violations);
    var eventId = name.eventId();
    var command =
        MoveTickets.newBuilder()
            .setEventId(eventId)
            .setBookingId(name.id())
            .setStaffUserId(call.userId())
            .addAllSeatIds(
                ResourceNames.parseSeats(in.getSeatsList(), eventId, "seats", violations))
            .addAllNewSeatIds(
                ResourceNames.parseSeats(in.getNewSeatsList(), eventId, "new_seats", violations))
            .setAllowCompanionAlone(in.getAllowCompanionAlone());
    if (in.getNewSeatsCount() != in.getSeatsCount()) {
      violations.add(
          "new_seats", "needs one seat for each of the " + in.getSeatsCount() + " tickets");
    } else if (in.getSeatsCount() > 0 && in.getNewSeatsList().equals(in.getSeatsList())) {
      violations.add("new_seats", "the tickets have these seats already");
    }
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var group = seats.groupOf(eventId);
    return seats
        .propose(
            RequestIds.idempotencyKey(call.userId(), "MoveTicket", requestId),
            SeatCommand.newBuilder().setMoveTickets(command).build(),
            call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, group.leader()).done().getBooking())
        .thenApply(record -> HolderViews.of(record, call.userId(), true).orElseThrow());
  }
}
