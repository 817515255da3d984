package dev.usher.grpc.service;

import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.event.EventEdit;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.event.EventTimes;
import dev.usher.seats.price.PriceLists;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.UpdateEvent;
import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Creates, changes and reads events. */
final class EventRpcHandler {
  private static final int DEFAULT_PAGE_SIZE = 50;
  private static final int MAX_PAGE_SIZE = 500;

  private final SeatGroups seats;
  private final CatalogProposer proposer;
  private final RequestIds requestIds;
  private final Clock clock;

  /**
   * @param clock in the cluster's zone
   */
  EventRpcHandler(SeatGroups seats, RequestIds requestIds, Clock clock) {
    this.seats = seats;
    this.proposer = new CatalogProposer(seats);
    this.requestIds = requestIds;
    this.clock = clock;
  }

  CompletionStage<Event> create(CreateEventRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.validateId(in.getEventId(), "event_id", violations);
    var venueId =
        ResourceNames.parse(in.getEvent().getVenue(), "venues", "event.venue", violations);
    var row =
        EventMapper.parse(in.getEvent(), EventMapper.allPaths(), violations)
            .setEventId(eventId)
            .setVenueId(venueId)
            .clearMoveReturnEndTimeMillis()
            .build();
    var prices = EventPrices.parse(in.getEvent(), violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return checkTimes(row, call)
        .thenCompose(
            checked ->
                seats
                    .groupOf(venueId)
                    .read(view -> VenueWithPlan.of(view, venueId), call.timeout()))
        .thenApply(
            found -> found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId))))
        .thenCompose(
            venue ->
                proposer.propose(
                    call, "CreateEvent", requestId, eventId, createCommand(row, prices, venue)))
        .thenCompose(done -> ApiErrors.readBack(read(eventId, true, call)));
  }

  /** The repeated create of an event that exists stays possible after its start. */
  private CompletionStage<Void> checkTimes(EventRecord row, CallContext call) {
    var problems = EventTimes.problems(EventRecord.getDefaultInstance(), row, clock.millis());
    if (problems.isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    return seats
        .groupOf(row.getEventId())
        .read(view -> view.event(row.getEventId()), call.timeout())
        .thenAccept(
            existing -> {
              var violations = new Violations();
              if (existing.isEmpty()) {
                problems.forEach((path, problem) -> violations.add("event." + path, problem));
              }
              violations.check();
            });
  }

  private record VenueWithPlan(SeatGroupView.Venue venue, Plan plan) {
    static Optional<VenueWithPlan> of(SeatGroupView view, String venueId) {
      return view.venue(venueId)
          .flatMap(venue -> view.plan(venueId).map(plan -> new VenueWithPlan(venue, plan)));
    }
  }

  private static SeatCommand createCommand(EventRecord row, EventPrices prices, VenueWithPlan at) {
    var violations = new Violations();
    prices.checkCategories(at.venue(), violations);
    violations.check();
    var command =
        EventRows.definition(row.toBuilder().setVenue(at.venue().details()).build())
            .setPlan(at.plan());
    prices.addTo(command);
    return SeatCommand.newBuilder().setCreateEvent(command).build();
  }

  CompletionStage<Event> update(UpdateEventRequest in, CallContext call) {
    var violations = new Violations();
    var event = in.getEvent();
    var eventId = ResourceNames.parse(event.getName(), "events", "event.name", violations);
    var paths =
        UpdateMasks.paths(
            in.getUpdateMask(),
            event,
            path -> EventEdit.isEditable(path) || PriceLists.isPath(path),
            violations);
    var update =
        UpdateEvent.newBuilder()
            .setEventId(eventId)
            .addAllFields(paths.stream().filter(EventEdit::isEditable).toList())
            .setPrices(EventPrices.parse(event, paths, violations).update())
            .setValues(EventMapper.parse(event, paths, violations))
            .setRevision(Etags.parse("event.etag", event.getEtag(), violations))
            .setWholeEvent(UpdateMasks.isWhole(in.getUpdateMask()))
            .setStaffUserId(call.userId())
            .build();
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command = SeatCommand.newBuilder().setUpdateEvent(update).build();
    if (in.getValidateOnly()) {
      CatalogProposer.requireVersion(command, seats.groupOf(eventId).clusterVersion());
      return preview(update, call);
    }
    return proposer
        .propose(call, "UpdateEvent", requestId, eventId, command)
        .thenCompose(done -> ApiErrors.readBack(read(eventId, true, call)));
  }

  private CompletionStage<Event> preview(UpdateEvent update, CallContext call) {
    long nowMs = clock.millis();
    return seats
        .groupOf(update.getEventId())
        .read(view -> view.preview(update, nowMs), call.timeout())
        .thenApply(
            preview ->
                switch (preview) {
                  case SeatGroupView.Event event -> toProto(event);
                  case SeatGroupView.Refused(var refusal) -> throw CatalogProposer.error(refusal);
                });
  }

  CompletionStage<Event> publish(PublishEventRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command =
        SeatCommand.newBuilder()
            .setPublishEvent(PublishEvent.newBuilder().setEventId(eventId))
            .build();
    return proposer
        .propose(call, "PublishEvent", requestId, eventId, command)
        .thenCompose(done -> ApiErrors.readBack(read(eventId, true, call)));
  }

  CompletionStage<Event> get(GetEventRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
    violations.check();
    return read(eventId, call.canSeeDrafts(), call);
  }

  CompletionStage<Event> read(String eventId, boolean withDrafts, CallContext call) {
    return seats
        .groupOf(eventId)
        .read(view -> view.event(eventId), call.timeout())
        .thenApply(
            event ->
                event
                    .filter(e -> e.published() || withDrafts)
                    .map(this::toProto)
                    .orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId))));
  }

  CompletionStage<ListEventsResponse> list(ListEventsRequest in, CallContext call) {
    boolean withDrafts = call.canSeeDrafts();
    var pages = new Paginator("ListEvents " + withDrafts, DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
    var violations = new Violations();
    var window = pages.window(in.getPageSize(), in.getPageToken(), violations);
    violations.check();
    Function<SeatGroupView.Event, String> position = SeatGroupView.Event::eventId;
    return seats
        .readAll(SeatGroupView::events, Comparator.comparing(position), call.timeout())
        .thenApply(all -> all.stream().filter(e -> e.published() || withDrafts).toList())
        .thenApply(
            all -> {
              var page =
                  pages.page(
                      all, window, e -> position.apply(e).compareTo(window.after()) > 0, position);
              var response = ListEventsResponse.newBuilder().setNextPageToken(page.nextToken());
              page.items().forEach(event -> response.addEvents(toProto(event)));
              return response.build();
            });
  }

  private Event toProto(SeatGroupView.Event event) {
    return EventMapper.toProto(event, clock.getZone(), clock.millis());
  }
}
