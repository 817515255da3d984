package dev.usher.grpc.catalog;

import com.google.protobuf.Empty;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.DeleteVenueRequest;
import dev.usher.api.catalog.v1.GetVenuePlanRequest;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.api.catalog.v1.UpdateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.CopyVenueDetails;
import dev.usher.seats.proto.DeleteVenue;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.UpdateVenue;
import dev.usher.seats.proto.UseVenue;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Creates, changes, deletes and reads venues. A venue's events may be in any group, so an update
 * and a deletion involve all groups.
 */
final class VenueRpcHandler {
  private static final Paginator VENUE_PAGES = new Paginator("ListVenues", 50, 500);

  private final SeatGroups seats;
  private final AccountDirectoryClient directory;
  private final CatalogProposer proposer;
  private final RequestIds requestIds;
  private final ZoneId clusterZone;
  private final UploadCalls uploads;

  VenueRpcHandler(
      SeatGroups seats,
      AccountDirectoryClient directory,
      RequestIds requestIds,
      ZoneId clusterZone,
      UploadCalls uploads) {
    this.seats = seats;
    this.directory = directory;
    this.proposer = new CatalogProposer(seats);
    this.requestIds = requestIds;
    this.clusterZone = clusterZone;
    this.uploads = uploads;
  }

  private boolean canChange() {
    return ClusterFeature.CATALOG_CHANGES.isOn(seats.all());
  }

  private void requireVersionEverywhere(SeatCommand command) {
    seats.all().forEach(group -> CatalogProposer.requireVersion(command, group.clusterVersion()));
  }

  CompletionStage<Venue> create(CreateVenueRequest in, CallContext call) {
    var violations = new Violations();
    return VenueImport.parse(in, !canChange(), uploads, violations)
        .thenCompose(parsed -> create(parsed, in, violations, call));
  }

  private CompletionStage<Venue> create(
      VenueImport parsed, CreateVenueRequest in, Violations violations, CallContext call) {
    if (call.isExpired()) {
      throw ApiErrors.deadlineExceeded();
    }
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var defaultZone =
        directory
            .read(AccountDirectoryView::house, call.timeout())
            .thenApply(house -> house.zone(clusterZone).getId());
    if (in.getValidateOnly()) {
      return defaultZone.thenApply(zone -> parsed.preview(zone, in.getPreviewPlan()));
    }
    return defaultZone.thenCompose(
        zone ->
            orRepeated(parsed, in, call)
                .thenCompose(imported -> store(imported, zone, requestId, call)));
  }

  private CompletionStage<VenueImport> orRepeated(
      VenueImport parsed, CreateVenueRequest in, CallContext call) {
    var id = in.getVenueId();
    return seats
        .groupOf(id)
        .read(
            view ->
                view.venue(id).flatMap(venue -> view.plan(id).map(plan -> Map.entry(venue, plan))),
            call.timeout())
        .thenApply(
            stored ->
                stored
                    .map(old -> parsed.repeating(old.getKey(), old.getValue(), in.getPlanOptions()))
                    .orElse(parsed));
  }

  private CompletionStage<Venue> store(
      VenueImport imported, String defaultZone, String requestId, CallContext call) {
    var venue = imported.venue().toBuilder();
    if (venue.getTimeZone().isEmpty() && canChange()) {
      venue.setDefaultTimeZone(defaultZone);
    }
    var command = SeatCommand.newBuilder().setCreateVenue(venue).build();
    if (!venue.getBestSeatId().isEmpty()) {
      requireVersionEverywhere(command);
    }
    return proposer
        .propose(call, "CreateVenue", requestId, venue.getVenueId(), command)
        .thenCompose(done -> ApiErrors.readBack(read(venue.getVenueId(), call)))
        .thenApply(created -> created.toBuilder().addAllFindings(imported.findings()).build());
  }

  CompletionStage<Venue> get(GetVenueRequest in, CallContext call) {
    var violations = new Violations();
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", violations);
    violations.check();
    return read(venueId, call);
  }

  CompletionStage<SeatingPlan> plan(GetVenuePlanRequest in, CallContext call) {
    var violations = new Violations();
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", violations);
    violations.check();
    return seats
        .groupOf(venueId)
        .read(view -> view.plan(venueId), call.timeout())
        .thenApply(plan -> plan.orElseThrow(() -> ApiErrors.notFound(in.getName())))
        .thenApply(plan -> VenueMapper.seatingPlan("", plan));
  }

  CompletionStage<Venue> read(String venueId, CallContext call) {
    return seats
        .groupOf(venueId)
        .read(view -> view.venue(venueId), call.timeout())
        .thenApply(
            venue ->
                venue
                    .map(found -> VenueMapper.toProto(found, clusterZone))
                    .orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId))));
  }

  CompletionStage<ListVenuesResponse> list(ListVenuesRequest in, CallContext call) {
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

  /** Repeating the call completes one that has not reached all events. */
  CompletionStage<Venue> update(UpdateVenueRequest in, CallContext call) {
    var violations = new Violations();
    var venue = in.getVenue();
    var venueId = ResourceNames.parse(venue.getName(), "venues", "venue.name", violations);
    var paths =
        new ArrayList<>(
            UpdateMasks.paths(in.getUpdateMask(), venue, VenueMapper::isEditable, violations));
    if (UpdateMasks.isWhole(in.getUpdateMask()) && venue.getBestSeatId().isEmpty()) {
      // A program that does not know the field must not clear it.
      paths.remove(VenueMapper.BEST_SEAT);
    }
    var update =
        UpdateVenue.newBuilder()
            .setVenueId(venueId)
            .addAllFields(paths)
            .setValues(VenueMapper.parse(venue, paths, violations))
            .setRevision(Etags.parse("venue.etag", venue.getEtag(), violations));
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    var command = SeatCommand.newBuilder().setUpdateVenue(update).build();
    requireVersionEverywhere(command);
    return checkBestSeat(venueId, update.getValues().getBestSeatId(), call)
        .thenCompose(valid -> proposer.propose(call, "UpdateVenue", requestId, venueId, command))
        .thenCompose(done -> ApiErrors.readBack(find(venueId, call)))
        .thenApply(found -> found.orElseThrow(() -> ApiErrors.notFound(venue.getName())))
        .thenCompose(
            updated ->
                ApiErrors.readBack(copyToEvents(updated, call))
                    .thenApply(copied -> VenueMapper.toProto(updated, clusterZone)));
  }

  private CompletionStage<Void> checkBestSeat(String venueId, String seatId, CallContext call) {
    if (seatId.isEmpty()) {
      return CompletableFuture.completedStage(null);
    }
    return seats
        .groupOf(venueId)
        .read(view -> view.plan(venueId), call.timeout())
        .thenAccept(
            plan -> {
              var violations = new Violations();
              plan.ifPresent(found -> VenueMapper.checkBestSeat(seatId, found, violations));
              violations.check();
            });
  }

  private CompletionStage<Optional<SeatGroupView.Venue>> find(String venueId, CallContext call) {
    return seats.groupOf(venueId).read(view -> view.venue(venueId), call.timeout());
  }

  private CompletionStage<Void> copyToEvents(SeatGroupView.Venue venue, CallContext call) {
    var copy =
        CopyVenueDetails.newBuilder()
            .setVenueId(venue.venueId())
            .setDetails(venue.details())
            .setStaffUserId(call.userId());
    var command = SeatCommand.newBuilder().setCopyVenueDetails(copy).build();
    return CompletableFuture.allOf(
        seats.all().stream()
            .map(group -> proposeTo(group, command, call).toCompletableFuture())
            .toArray(CompletableFuture[]::new));
  }

  private CompletionStage<Void> proposeTo(
      Replica<SeatGroupView> group, SeatCommand command, CallContext call) {
    return seats
        .proposeTo(group, command, call.timeout())
        .thenAccept(outcome -> ApiErrors.requireApplied(outcome, group.leader()));
  }

  /**
   * After an event is created: keeps a deletion of its venue that is under way from succeeding, and
   * makes up for an update that the event has missed.
   *
   * @param copied the venue as the event has copied it
   * @return false if the venue is deleted
   */
  CompletionStage<Boolean> attach(String eventId, SeatGroupView.Venue copied, CallContext call) {
    if (!canChange()) {
      return CompletableFuture.completedStage(true);
    }
    var venueId = copied.venueId();
    var group = seats.groupOf(venueId);
    var use = SeatCommand.newBuilder().setUseVenue(UseVenue.newBuilder().setVenueId(venueId));
    CompletionStage<Void> used =
        group.equals(seats.groupOf(eventId))
            ? CompletableFuture.completedStage(null)
            : proposeTo(group, use.build(), call);
    return used.thenCompose(done -> find(venueId, call))
        .thenCompose(
            venue ->
                venue.isEmpty() || venue.get().details().equals(copied.details())
                    ? CompletableFuture.completedStage(venue.isPresent())
                    : copyToEvents(venue.get(), call).thenApply(done -> true));
  }

  CompletionStage<Empty> delete(DeleteVenueRequest in, CallContext call) {
    var violations = new Violations();
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", violations);
    var delete =
        DeleteVenue.newBuilder()
            .setVenueId(venueId)
            .setRevision(Etags.parse("etag", in.getEtag(), violations));
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    requireVersionEverywhere(SeatCommand.newBuilder().setDeleteVenue(delete).build());
    return seats
        .groupOf(venueId)
        .read(SeatGroupView::revision, call.timeout())
        .thenCompose(
            revision ->
                requireNoEvents(venueId, call)
                    .thenApply(none -> delete.setCheckedRevision(revision)))
        .thenApply(checked -> SeatCommand.newBuilder().setDeleteVenue(checked).build())
        .thenCompose(command -> proposer.propose(call, "DeleteVenue", requestId, venueId, command))
        .thenApply(done -> Empty.getDefaultInstance());
  }

  private CompletionStage<Void> requireNoEvents(String venueId, CallContext call) {
    return seats
        .readAll(
            view -> view.events().stream().filter(e -> e.venueId().equals(venueId)).toList(),
            Comparator.comparing(SeatGroupView.Event::eventId),
            call.timeout())
        .thenAccept(
            events -> {
              if (!events.isEmpty()) {
                var name = ResourceNames.venue(venueId);
                throw ApiErrors.of(
                    ErrorReason.RESOURCE_IN_USE,
                    "%s has events, such as %s, and cannot be deleted."
                        .formatted(name, events.getFirst().eventId()),
                    Map.of("name", name));
              }
            });
  }
}
