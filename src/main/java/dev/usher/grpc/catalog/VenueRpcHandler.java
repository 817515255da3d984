package dev.usher.grpc.catalog;

import com.google.protobuf.Empty;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.DeleteVenueRequest;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.api.catalog.v1.GetVenuePlanRequest;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.api.catalog.v1.SeatingPlan;
import dev.usher.api.catalog.v1.UpdateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.ResourceNames;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.CopyVenueDetails;
import dev.usher.seats.proto.DeleteVenue;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.UpdateVenue;
import dev.usher.seats.proto.UseVenue;
import dev.usher.upgrade.Version4Plans;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Creates, changes, deletes and reads venues. A venue's events may be in any group, so an update
 * and a deletion involve all groups.
 */
final class VenueRpcHandler {
  private static final Paginator VENUE_PAGES = new Paginator("ListVenues", 50, 500);

  private final ZoneId clusterZone;
  private final UploadCalls uploads;

  VenueRpcHandler(ZoneId clusterZone, UploadCalls uploads) {
    this.clusterZone = clusterZone;
    this.uploads = uploads;
  }

  private static boolean canChange(CallContext call) {
    return ClusterFeature.CATALOG_CHANGES.isOn(call.seats().all());
  }

  private static void requireVersionEverywhere(SeatCommand command, CallContext call) {
    call.seats()
        .all()
        .forEach(group -> CatalogProposer.requireVersion(command, group.clusterVersion()));
  }

  CompletionStage<Venue> create(CreateVenueRequest in, CallContext call) {
    return VenueImport.parse(in, !canChange(call), uploads, call.fields())
        .thenCompose(parsed -> create(parsed, in, call));
  }

  private CompletionStage<Venue> create(
      VenueImport parsed, CreateVenueRequest in, CallContext call) {
    if (call.isExpired()) {
      throw ApiErrors.deadlineExceeded();
    }
    call.checkWithRequestId();
    var defaultZone =
        call.readDirectoryAsync(AccountDirectoryView::house)
            .thenApply(house -> house.zone(clusterZone).getId());
    if (in.getValidateOnly()) {
      return defaultZone.thenApply(zone -> parsed.preview(zone, in.getPreviewPlan()));
    }
    return defaultZone.thenCompose(
        zone -> orRepeated(parsed, in, call).thenCompose(imported -> store(imported, zone, call)));
  }

  private CompletionStage<VenueImport> orRepeated(
      VenueImport parsed, CreateVenueRequest in, CallContext call) {
    var id = in.getVenueId();
    return call.readAsync(
            id,
            view ->
                view.venue(id).flatMap(venue -> view.plan(id).map(plan -> Map.entry(venue, plan))))
        .thenApply(
            stored ->
                stored
                    .map(old -> parsed.repeating(old.getKey(), old.getValue(), in.getPlanOptions()))
                    .orElse(parsed));
  }

  private CompletionStage<Venue> store(VenueImport imported, String defaultZone, CallContext call) {
    boolean hasAliases = ClusterFeature.ID_ALIASES.isOn(call.seats().all());
    var venue =
        (hasAliases ? imported.venue() : Version4Plans.withoutAliases(imported.venue()))
            .toBuilder();
    if (venue.getTimeZone().isEmpty() && canChange(call)) {
      venue.setDefaultTimeZone(defaultZone);
    }
    var command = SeatCommand.newBuilder().setCreateVenue(venue).build();
    if (!venue.getBestSeatId().isEmpty()) {
      requireVersionEverywhere(command, call);
    }
    return CatalogProposer.propose(command, call)
        .thenCompose(done -> ApiErrors.readBack(read(venue.getVenueId(), call)))
        .thenApply(created -> created.toBuilder().addAllFindings(imported.findings()).build());
  }

  CompletionStage<Venue> get(GetVenueRequest in, CallContext call) {
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", call.fields());
    call.check();
    return ownId(venueId, call).thenCompose(id -> read(id, call));
  }

  /** The id itself, unless no venue has it and exactly one has it as its alias. */
  CompletionStage<String> ownId(String id, CallContext call) {
    return find(id, call)
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedStage(id)
                    : call.readAllAsync(
                            view ->
                                view.venues().stream()
                                    .filter(venue -> venue.aliasId().equals(id))
                                    .toList(),
                            Comparator.comparing(SeatGroupView.Venue::venueId))
                        .thenApply(named -> named.size() == 1 ? named.getFirst().venueId() : id));
  }

  CompletionStage<SeatingPlan> plan(GetVenuePlanRequest in, CallContext call) {
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", call.fields());
    return call.readAsync(venueId, view -> view.plan(venueId))
        .thenApply(plan -> plan.orElseThrow(() -> ApiErrors.notFound(in.getName())))
        .thenApply(plan -> VenueMapper.seatingPlan("", plan));
  }

  CompletionStage<Venue> read(String venueId, CallContext call) {
    return call.readAsync(venueId, view -> view.venue(venueId))
        .thenApply(
            venue ->
                venue
                    .map(found -> VenueMapper.toProto(found, clusterZone))
                    .orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId))));
  }

  CompletionStage<ListVenuesResponse> list(ListVenuesRequest in, CallContext call) {
    var window = VENUE_PAGES.window(in.getPageSize(), in.getPageToken(), call.fields());
    return call.readAllAsync(
            SeatGroupView::venues, Comparator.comparing(SeatGroupView.Venue::venueId))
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
    var venue = in.getVenue();
    var venueId = ResourceNames.parse(venue.getName(), "venues", "venue.name", call.fields());
    var paths =
        new ArrayList<>(
            UpdateMasks.paths(in.getUpdateMask(), venue, VenueMapper::isEditable, call.fields()));
    if (UpdateMasks.isWhole(in.getUpdateMask()) && venue.getBestSeatId().isEmpty()) {
      // A program that does not know the field must not clear it.
      paths.remove(VenueMapper.BEST_SEAT);
    }
    var update =
        UpdateVenue.newBuilder()
            .setVenueId(venueId)
            .addAllFields(paths)
            .setValues(VenueMapper.parse(venue, paths, call.fields()))
            .setRevision(Etags.parse("venue.etag", venue.getEtag(), call.fields()));
    call.checkWithRequestId();
    var command = SeatCommand.newBuilder().setUpdateVenue(update).build();
    requireVersionEverywhere(command, call);
    return checkBestSeat(venueId, update.getValues().getBestSeatId(), call)
        .thenCompose(valid -> CatalogProposer.propose(command, call))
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
    return call.readAsync(venueId, view -> view.plan(venueId))
        .thenAccept(
            plan -> {
              plan.ifPresent(found -> VenueMapper.checkBestSeat(seatId, found, call.fields()));
              call.check();
            });
  }

  private CompletionStage<Optional<SeatGroupView.Venue>> find(String venueId, CallContext call) {
    return call.readAsync(venueId, view -> view.venue(venueId));
  }

  private CompletionStage<Void> copyToEvents(SeatGroupView.Venue venue, CallContext call) {
    var copy =
        CopyVenueDetails.newBuilder()
            .setVenueId(venue.venueId())
            .setDetails(venue.details())
            .setStaffUserId(call.userId());
    var command = SeatCommand.newBuilder().setCopyVenueDetails(copy).build();
    return CompletableFuture.allOf(
        call.seats().all().stream()
            .map(group -> call.proposeAsync(group, "", command).toCompletableFuture())
            .toArray(CompletableFuture[]::new));
  }

  /**
   * After an event is created: keeps a deletion of its venue that is under way from succeeding, and
   * makes up for an update that the event has missed.
   *
   * @param copied the venue as the event has copied it
   * @return false if the venue is deleted
   */
  CompletionStage<Boolean> attach(String eventId, SeatGroupView.Venue copied, CallContext call) {
    if (!canChange(call)) {
      return CompletableFuture.completedStage(true);
    }
    var venueId = copied.venueId();
    var group = call.seats().groupOf(venueId);
    var use = SeatCommand.newBuilder().setUseVenue(UseVenue.newBuilder().setVenueId(venueId));
    CompletionStage<?> used =
        group.equals(call.seats().groupOf(eventId))
            ? CompletableFuture.completedStage(null)
            : call.proposeAsync(group, "", use.build());
    return used.thenCompose(done -> find(venueId, call))
        .thenCompose(
            venue ->
                venue.isEmpty() || venue.get().details().equals(copied.details())
                    ? CompletableFuture.completedStage(venue.isPresent())
                    : copyToEvents(venue.get(), call).thenApply(done -> true));
  }

  CompletionStage<Empty> delete(DeleteVenueRequest in, CallContext call) {
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", call.fields());
    var delete =
        DeleteVenue.newBuilder()
            .setVenueId(venueId)
            .setRevision(Etags.parse("etag", in.getEtag(), call.fields()));
    call.checkWithRequestId();
    requireVersionEverywhere(SeatCommand.newBuilder().setDeleteVenue(delete).build(), call);
    return call.readAsync(venueId, SeatGroupView::revision)
        .thenCompose(
            revision ->
                requireNoEvents(venueId, call)
                    .thenApply(none -> delete.setCheckedRevision(revision)))
        .thenApply(checked -> SeatCommand.newBuilder().setDeleteVenue(checked).build())
        .thenCompose(command -> CatalogProposer.propose(command, call))
        .thenApply(done -> Empty.getDefaultInstance());
  }

  private CompletionStage<Void> requireNoEvents(String venueId, CallContext call) {
    return call.readAllAsync(
            view -> view.events().stream().filter(e -> e.venueId().equals(venueId)).toList(),
            Comparator.comparing(SeatGroupView.Event::eventId))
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

  /**
   * The name stands for the content, so a lagging replica is as good as any, unless the plan is
   * new.
   */
  CompletionStage<SeatingPlan> getSeatingPlan(GetSeatingPlanRequest in, CallContext call) {
    var planId = ResourceNames.parse(in.getName(), "seatingPlans", "name", call.fields());
    call.check();
    return findPlan(call, group -> group.readStale(view -> view.seatingPlan(planId)))
        .thenCompose(
            found ->
                found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : findPlan(
                        call,
                        group -> group.read(view -> view.seatingPlan(planId), call.timeout())))
        .thenApply(found -> found.orElseThrow(() -> ApiErrors.notFound(in.getName())))
        .thenApply(plan -> VenueMapper.seatingPlan(in.getName(), plan));
  }

  private CompletionStage<Optional<Plan>> findPlan(
      CallContext call, Function<Replica<SeatGroupView>, CompletionStage<Optional<Plan>>> read) {
    CompletionStage<Optional<Plan>> found = CompletableFuture.completedFuture(Optional.empty());
    for (var group : call.seats().all()) {
      found =
          found.thenCompose(
              plan ->
                  plan.isPresent() ? CompletableFuture.completedFuture(plan) : read.apply(group));
    }
    return found;
  }
}
