package dev.usher.grpc.catalog;

import com.google.protobuf.Empty;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.catalog.v1.CatalogServicePowerApi;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateRunRequest;
import dev.usher.api.catalog.v1.CreateRunResponse;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.DeleteEventRequest;
import dev.usher.api.catalog.v1.DeleteVenueRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.api.catalog.v1.GetVenuePlanRequest;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.api.catalog.v1.SetEventPictureRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.catalog.v1.UpdateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.Plan;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Venues and events. */
public final class CatalogGrpcService implements CatalogServicePowerApi {
  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final VenueRpcHandler venues;
  private final EventRpcHandler events;
  private final RunRpcHandler runs;
  private final PictureRpcHandler pictures;
  private final CancelEventRpcHandler cancellations;

  /**
   * @param clock in the cluster's zone
   */
  public CatalogGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      RequestIds requestIds,
      Clock clock,
      TicketCodeService ticketCodes,
      AccountDirectoryClient directory,
      UploadCalls uploads) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.venues = new VenueRpcHandler(seats, directory, requestIds, clock.getZone(), uploads);
    this.events = new EventRpcHandler(seats, requestIds, clock, venues, ticketCodes);
    this.runs = new RunRpcHandler(venues, events);
    this.pictures = new PictureRpcHandler(seats, requestIds, events, uploads);
    this.cancellations = new CancelEventRpcHandler(seats, requestIds, clock);
  }

  @Override
  public CompletionStage<Venue> createVenue(CreateVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> venues.create(in, call));
  }

  @Override
  public CompletionStage<Venue> getVenue(GetVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> venues.get(in, call));
  }

  @Override
  public CompletionStage<SeatingPlan> getVenuePlan(GetVenuePlanRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> authorizer.inTurn(call, () -> venues.plan(in, call)));
  }

  @Override
  public CompletionStage<ListVenuesResponse> listVenues(ListVenuesRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> venues.list(in, call));
  }

  @Override
  public CompletionStage<Venue> updateVenue(UpdateVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> venues.update(in, call));
  }

  @Override
  public CompletionStage<Empty> deleteVenue(DeleteVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> venues.delete(in, call));
  }

  @Override
  public CompletionStage<SeatingPlan> getSeatingPlan(GetSeatingPlanRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> authorizer.inTurn(call, () -> getSeatingPlan(in, call)));
  }

  /** A plan never changes, so a lagging replica is as good as any, unless the plan is new. */
  private CompletionStage<SeatingPlan> getSeatingPlan(GetSeatingPlanRequest in, CallContext call) {
    var violations = new Violations();
    var planId = ResourceNames.parse(in.getName(), "seatingPlans", "name", violations);
    violations.check();
    return findPlan(group -> group.readStale(view -> view.seatingPlan(planId)))
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : findPlan(
                        group -> group.read(view -> view.seatingPlan(planId), call.timeout())))
        .thenApply(found -> found.orElseThrow(() -> ApiErrors.notFound(in.getName())))
        .thenApply(plan -> VenueMapper.seatingPlan(in.getName(), plan));
  }

  private CompletionStage<Optional<Plan>> findPlan(
      Function<Replica<SeatGroupView>, CompletionStage<Optional<Plan>>> read) {
    CompletionStage<Optional<Plan>> found = CompletableFuture.completedFuture(Optional.empty());
    for (var group : seats.all()) {
      found =
          found.thenCompose(
              plan ->
                  plan.isPresent() ? CompletableFuture.completedFuture(plan) : read.apply(group));
    }
    return found;
  }

  @Override
  public CompletionStage<Event> createEvent(CreateEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.create(in, call));
  }

  @Override
  public CompletionStage<CreateRunResponse> createRun(CreateRunRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> runs.create(in, call));
  }

  @Override
  public CompletionStage<Event> setEventPicture(SetEventPictureRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> pictures.set(in, call));
  }

  @Override
  public CompletionStage<Empty> deleteEvent(DeleteEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.delete(in, call));
  }

  @Override
  public CompletionStage<Event> getEvent(GetEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.get(in, call));
  }

  @Override
  public CompletionStage<ListEventsResponse> listEvents(ListEventsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.list(in, call));
  }

  @Override
  public CompletionStage<CancelEventResponse> cancelEvent(
      CancelEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> cancellations.cancel(in, call));
  }

  @Override
  public CompletionStage<Event> publishEvent(PublishEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.publish(in, call));
  }

  @Override
  public CompletionStage<Event> updateEvent(UpdateEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.update(in, call));
  }
}
