package dev.usher.grpc.service;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.catalog.v1.CatalogServicePowerApi;
import dev.usher.api.catalog.v1.CategoryPrice;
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
import dev.usher.api.catalog.v1.Venue;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.pretix.PretixImport;
import dev.usher.seats.proto.CreateVenue;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VisitorInfo;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Venues and events. */
final class CatalogGrpcService implements CatalogServicePowerApi {
  private static final Paginator VENUE_PAGES = new Paginator("ListVenues", 50, 500);
  private static final int DEFAULT_EVENTS_PAGE_SIZE = 50;
  private static final int MAX_EVENTS_PAGE_SIZE = 500;

  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final RequestIds requestIds;

  CatalogGrpcService(CallAuthorizer authorizer, SeatGroups seats, RequestIds requestIds) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.requestIds = requestIds;
  }

  @Override
  public CompletionStage<Venue> createVenue(CreateVenueRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> createVenue(in, call));
  }

  private CompletionStage<Venue> createVenue(CreateVenueRequest in, CallContext call) {
    var violations = new Violations();
    var command = VenueImport.command(in, violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return propose(call, "CreateVenue", requestId, in.getVenueId(), command)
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
                    .map(CatalogMessages::venue)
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
              page.items().forEach(venue -> response.addVenues(CatalogMessages.venue(venue)));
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
        .thenApply(plan -> CatalogMessages.seatingPlan(in.getName(), plan));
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
    return authorizer.unary(in, metadata, call -> createEvent(in, call));
  }

  private CompletionStage<Event> createEvent(CreateEventRequest in, CallContext call) {
    var violations = new Violations();
    var event = ParsedCreateEventRequest.parse(in, violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return seats
        .groupOf(event.venueId())
        .read(view -> VenueWithPlan.of(view, event.venueId()), call.timeout())
        .thenApply(
            found ->
                found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(event.venueId()))))
        .thenCompose(
            venue ->
                propose(
                    call,
                    "CreateEvent",
                    requestId,
                    event.eventId(),
                    event.command(venue.venue(), venue.plan())))
        .thenCompose(done -> ApiErrors.readBack(event(event.eventId(), true, call)));
  }

  private record VenueWithPlan(SeatGroupView.Venue venue, Plan plan) {
    static Optional<VenueWithPlan> of(SeatGroupView view, String venueId) {
      return view.venue(venueId)
          .flatMap(venue -> view.plan(venueId).map(plan -> new VenueWithPlan(venue, plan)));
    }
  }

  @Override
  public CompletionStage<Event> getEvent(GetEventRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call -> {
          var violations = new Violations();
          var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
          violations.check();
          return event(eventId, call.canSeeDrafts(), call);
        });
  }

  private CompletionStage<Event> event(String eventId, boolean withDrafts, CallContext call) {
    return seats
        .groupOf(eventId)
        .read(view -> view.event(eventId), call.timeout())
        .thenApply(
            event ->
                event
                    .filter(e -> e.published() || withDrafts)
                    .map(CatalogMessages::event)
                    .orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId))));
  }

  @Override
  public CompletionStage<ListEventsResponse> listEvents(ListEventsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> listEvents(in, call));
  }

  private CompletionStage<ListEventsResponse> listEvents(ListEventsRequest in, CallContext call) {
    boolean withDrafts = call.canSeeDrafts();
    var pages =
        new Paginator("ListEvents " + withDrafts, DEFAULT_EVENTS_PAGE_SIZE, MAX_EVENTS_PAGE_SIZE);
    var violations = new Violations();
    var window = pages.window(in.getPageSize(), in.getPageToken(), violations);
    violations.check();
    return seats
        .readAll(
            SeatGroupView::events,
            Comparator.comparing(SeatGroupView.Event::eventId),
            call.timeout())
        .thenApply(all -> all.stream().filter(e -> e.published() || withDrafts).toList())
        .thenApply(all -> response(all, pages, window));
  }

  private static ListEventsResponse response(
      List<SeatGroupView.Event> all, Paginator pages, Paginator.Window window) {
    var page =
        pages.page(
            all,
            window,
            event -> event.eventId().compareTo(window.after()) > 0,
            SeatGroupView.Event::eventId);
    var response = ListEventsResponse.newBuilder().setNextPageToken(page.nextToken());
    page.items().forEach(event -> response.addEvents(CatalogMessages.event(event)));
    return response.build();
  }

  @Override
  public CompletionStage<Event> publishEvent(PublishEventRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> publishEvent(in, call));
  }

  private CompletionStage<Event> publishEvent(PublishEventRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command =
        SeatCommand.newBuilder()
            .setPublishEvent(PublishEvent.newBuilder().setEventId(eventId))
            .build();
    return propose(call, "PublishEvent", requestId, eventId, command)
        .thenCompose(done -> ApiErrors.readBack(event(eventId, true, call)));
  }

  /** Nodes of an older version would halt at these fields. */
  static void requireVersion(SeatCommand command, int clusterVersion) {
    var venue = command.getCreateVenue();
    var event = command.getCreateEvent();
    requireVersion(
        clusterVersion,
        ClusterVersion.V2,
        venue.hasInfo() || event.hasInfo(),
        "has no address, accessibility, parking, duration or doors");
    requireVersion(
        clusterVersion,
        ClusterVersion.V3,
        event.getSeatLimitPerUser() > 0,
        "has no seat_limit_per_user");
    requireVersion(
        clusterVersion,
        ClusterVersion.V3,
        hasAccessibleSeats(venue.getPlan()) || hasAccessibleSeats(event.getPlan()),
        "does not support seats for wheelchair users and companions");
  }

  private static void requireVersion(int version, int needed, boolean isNeeded, String lack) {
    if (isNeeded && version < needed) {
      throw ApiErrors.of(
          ErrorReason.NOT_READY,
          "Some nodes run an older version, which " + lack + ". Upgrade them first.");
    }
  }

  private static boolean hasAccessibleSeats(Plan plan) {
    return plan.getSeatsList().stream().anyMatch(seat -> seat.getAccessValue() != 0);
  }

  private CompletionStage<Long> propose(
      CallContext call, String method, String requestId, String id, SeatCommand command) {
    requireVersion(command, seats.groupOf(id).clusterVersion());
    var key = RequestIds.idempotencyKey(call.userId(), method, requestId);
    return seats
        .propose(key, command, call.timeout())
        .thenApply(
            outcome -> ApiErrors.requireApplied(outcome, seats.groupOf(id).leader()).revision());
  }

  /** Converts venues and events to messages of the public API. */
  private static final class CatalogMessages {
    private CatalogMessages() {}

    static Venue venue(SeatGroupView.Venue venue) {
      return Venue.newBuilder()
          .setName(ResourceNames.venue(venue.venueId()))
          .setDisplayName(venue.displayName())
          .setCity(venue.city())
          .addAllCategories(venue.categories())
          .setSeatCount(venue.seatCount())
          .addAllRepairs(venue.repairs())
          .setRevision(venue.revision())
          .setAddress(venue.info().address())
          .setAccessibility(venue.info().accessibility())
          .setParking(venue.info().parking())
          .build();
    }

    static SeatingPlan seatingPlan(String name, Plan plan) {
      var message = SeatingPlan.newBuilder().setName(name);
      for (var seat : plan.getSeatsList()) {
        message.addSeats(
            SeatingPlan.Seat.newBuilder()
                .setSeatId(seat.getSeatId())
                .setSection(seat.getSection())
                .setRow(seat.getRow())
                .setNumber(seat.getNumber())
                .setCategory(seat.getCategory())
                .setX(seat.getX())
                .setY(seat.getY())
                .setAccessValue(seat.getAccessValue()));
      }
      return message.build();
    }

    static Event event(SeatGroupView.Event event) {
      var message =
          Event.newBuilder()
              .setName(ResourceNames.event(event.eventId()))
              .setDisplayName(event.displayName())
              .setVenue(ResourceNames.venue(event.venueId()))
              .setVenueDisplayName(event.venueDisplayName())
              .setCity(event.city())
              .setStartTime(Timestamps.fromMillis(event.startTimeMs()))
              .setSaleEndTime(Timestamps.fromMillis(event.saleEndMs()))
              .setRefundEndTime(Timestamps.fromMillis(event.refundEndMs()))
              .setState(event.published() ? Event.State.STATE_PUBLISHED : Event.State.STATE_DRAFT)
              .setSeatLimitPerBooking(event.seatLimitPerBooking())
              .setSeatCount(event.seatCount())
              .setFreeSeatCount(event.freeSeatCount())
              .setRevision(event.revision());
      if (event.info().durationMinutes() > 0) {
        message.setDuration(Durations.fromMinutes(event.info().durationMinutes()));
      }
      if (event.info().doorsOpenMs() > 0) {
        message.setDoorsOpenTime(Timestamps.fromMillis(event.info().doorsOpenMs()));
      }
      for (var price : event.prices()) {
        message.addPrices(
            CategoryPrice.newBuilder()
                .setCategory(price.category())
                .setPrice(MoneyCodec.toProto(price.priceMinor(), event.currency())));
      }
      return message.build();
    }
  }

  /** Parses CreateVenue requests; each fault of the seating plan becomes a violation. */
  private static final class VenueImport {
    private static final int MAX_NAME_LENGTH = 200;

    private VenueImport() {}

    static SeatCommand command(CreateVenueRequest in, Violations violations) {
      var id = ResourceNames.validateId(in.getVenueId(), "venue_id", violations);
      var name = in.getVenue().getDisplayName();
      violations.limited("venue.display_name", name, MAX_NAME_LENGTH);
      var city = violations.limited("venue.city", in.getVenue().getCity(), MAX_NAME_LENGTH);
      var venue = CreateVenue.newBuilder().setVenueId(id).setDisplayName(name).setCity(city);
      var info =
          VisitorInfo.newBuilder()
              .setAddress(limited("address", in.getVenue().getAddress(), violations))
              .setAccessibility(
                  limited("accessibility", in.getVenue().getAccessibility(), violations))
              .setParking(limited("parking", in.getVenue().getParking(), violations))
              .build();
      if (!info.equals(VisitorInfo.getDefaultInstance())) {
        venue.setInfo(info);
      }
      if (in.getSeatingPlan().isEmpty()) {
        violations.add("seating_plan", "is required");
      } else {
        readPlan(in.getSeatingPlan().toByteArray(), venue, violations);
      }
      return SeatCommand.newBuilder().setCreateVenue(venue).build();
    }

    private static String limited(String field, String text, Violations violations) {
      return violations.limited("venue." + field, text, SeatLimits.MAX_TEXT_LENGTH);
    }

    private static void readPlan(byte[] file, CreateVenue.Builder venue, Violations violations) {
      switch (PretixImport.read(file)) {
        case PretixImport.Imported imported -> {
          venue.setPlan(imported.plan()).addAllRepairs(imported.repairs());
          if (venue.getDisplayName().isEmpty()) {
            venue.setDisplayName(
                violations.limited("seating_plan.name", imported.name(), MAX_NAME_LENGTH));
          }
        }
        case PretixImport.Faulty faulty ->
            faulty.faults().forEach(fault -> violations.add(path(fault), fault.problem()));
      }
    }

    private static String path(PretixImport.Fault fault) {
      return fault.path().isEmpty() ? "seating_plan" : "seating_plan." + fault.path();
    }
  }
}
