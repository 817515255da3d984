package dev.usher.grpc.service;

import dev.usher.api.catalog.v1.CatalogServicePowerApi;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.Plan;
import java.time.Clock;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Venues and events. */
final class CatalogGrpcService implements CatalogServicePowerApi {
  private static final Paginator VENUE_PAGES = new Paginator("ListVenues", 50, 500);

  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final RequestIds requestIds;
  private final CatalogProposer proposer;
  private final EventRpcHandler events;
  private final ZoneId clusterZone;

  /**
   * @param clock in the cluster's zone
   */
  CatalogGrpcService(
      CallAuthorizer authorizer, SeatGroups seats, RequestIds requestIds, Clock clock) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.requestIds = requestIds;
    this.proposer = new CatalogProposer(seats);
    this.events = new EventRpcHandler(seats, requestIds, clock);
    this.clusterZone = clock.getZone();
  }

  @Override
  public CompletionStage<Venue> createVenue(CreateVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> createVenue(in, call));
  }

  private CompletionStage<Venue> createVenue(CreateVenueRequest in, CallContext call) {
    var violations = new Violations();
    var command = VenueImport.command(in, violations).toBuilder();
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    if (in.getVenue().getTimeZone().isEmpty()
        && seats.all().stream().allMatch(group -> group.clusterVersion() >= ClusterVersion.V5)) {
      command.getCreateVenueBuilder().setDefaultTimeZone(clusterZone.getId());
    }
    return proposer
        .propose(call, "CreateVenue", requestId, in.getVenueId(), command.build())
        .thenCompose(done -> ApiErrors.readBack(venue(in.getVenueId(), call)));
  }

  @Override
  public CompletionStage<Venue> getVenue(GetVenueRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call -> {
          var violations = new Violations();
          var venueId = ResourceNames.parse(in.getName(), "venues", "name", violations);
          violations.check();
          return venue(venueId, call);
        });
  }

  private CompletionStage<Venue> venue(String venueId, CallContext call) {
    return seats
        .groupOf(venueId)
        .read(view -> view.venue(venueId), call.timeout())
        .thenApply(
            venue ->
                venue
                    .map(found -> VenueMapper.toProto(found, clusterZone))
                    .orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId))));
  }

  @Override
  public CompletionStage<ListVenuesResponse> listVenues(ListVenuesRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> listVenues(in, call));
  }

  private CompletionStage<ListVenuesResponse> listVenues(ListVenuesRequest in, CallContext call) {
    var violations = new Violations();
    var window = VENUE_PAGES.window(in.getPageSize(), in.getPageToken(), violations);
    violations.check();
    return seats
        .readAll(
            SeatGroupView::venues,
            Comparator.comparing(SeatGroupView.Venue::venueId),
            call.timeout())
        .thenApply(
            all -> {
              var page =
                  VENUE_PAGES.page(
                      all,
                      window,
                      venue -> venue.venueId().compareTo(window.after()) > 0,
                      SeatGroupView.Venue::venueId);
              var response = ListVenuesResponse.newBuilder().setNextPageToken(page.nextToken());
              page.items()
                  .forEach(venue -> response.addVenues(VenueMapper.toProto(venue, clusterZone)));
              return response.build();
            });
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
  public CompletionStage<Event> getEvent(GetEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.get(in, call));
  }

  @Override
  public CompletionStage<ListEventsResponse> listEvents(ListEventsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> events.list(in, call));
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
