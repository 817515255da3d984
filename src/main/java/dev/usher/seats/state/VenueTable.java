package dev.usher.seats.state;

import dev.usher.error.ErrorReason;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.CreateVenue;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.VenueDetails;
import dev.usher.seats.proto.VenueState;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The venues of the group with their seating plans. */
final class VenueTable {
  private record Row(CreateVenue venue, long revision) {}

  private final TreeMap<String, Row> venues = new TreeMap<>();
  private final SeatPlan.Plans plans;

  VenueTable(SeatPlan.Plans plans) {
    this.plans = plans;
  }

  SeatResult create(long index, CreateVenue venue) {
    var problem = check(venue);
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    var existing = venues.get(venue.getVenueId());
    if (existing != null) {
      var name = SeatResourceName.venue(venue.getVenueId());
      return withoutDefaults(existing.venue()).equals(withoutDefaults(venue))
          ? SeatResults.done()
          : SeatResults.refused(
              ErrorReason.VENUE_EXISTS,
              name,
              name + " already exists with other content; import the plan under a new id.");
    }
    if (venues.size() >= SeatLimits.MAX_VENUES_PER_GROUP) {
      return SeatResults.refused(SeatResults.groupFull("venues", SeatLimits.MAX_VENUES_PER_GROUP));
    }
    put(venue, index);
    return SeatResults.done();
  }

  private static CreateVenue withoutDefaults(CreateVenue venue) {
    return venue.toBuilder().clearDefaultTimeZone().build();
  }

  private void put(CreateVenue venue, long revision) {
    var plan = plans.share(venue.getPlan()).definition();
    venues.put(venue.getVenueId(), new Row(venue.toBuilder().setPlan(plan).build(), revision));
  }

  private static Optional<Refusal> check(CreateVenue venue) {
    if (venue.getRepairsCount() > SeatLimits.MAX_REPAIRS_PER_VENUE) {
      return SeatCommandChecks.malformed(
          "repairs", "at most " + SeatLimits.MAX_REPAIRS_PER_VENUE + " sentences");
    }
    return SeatCommandChecks.ids("venue_id", venue.getVenueId())
        .or(() -> SeatCommandChecks.text("display_name", venue.getDisplayName()))
        .or(() -> SeatCommandChecks.text("city", venue.getCity()))
        .or(
            () ->
                venue.getRepairsList().stream()
                    .flatMap(repair -> SeatCommandChecks.text("repairs", repair).stream())
                    .findFirst())
        .or(() -> SeatCommandChecks.info(venue.getInfo()))
        .or(() -> SeatCommandChecks.plan(venue.getPlan()));
  }

  Optional<SeatGroupView.Venue> find(String venueId) {
    return Optional.ofNullable(venues.get(venueId)).map(VenueTable::view);
  }

  List<SeatGroupView.Venue> all() {
    return venues.values().stream().map(VenueTable::view).toList();
  }

  Optional<Plan> plan(String venueId) {
    return Optional.ofNullable(venues.get(venueId)).map(row -> row.venue().getPlan());
  }

  private static SeatGroupView.Venue view(Row row) {
    var venue = row.venue();
    return new SeatGroupView.Venue(
        venue.getVenueId(),
        details(venue),
        List.copyOf(venue.getPlan().getCategoriesList()),
        venue.getPlan().getSeatsCount(),
        List.copyOf(venue.getRepairsList()),
        row.revision());
  }

  private static VenueDetails details(CreateVenue venue) {
    return VenueDetails.newBuilder()
        .setDisplayName(venue.getDisplayName())
        .setCity(venue.getCity())
        .setAddress(venue.getInfo().getAddress())
        .setAccessibility(venue.getInfo().getAccessibility())
        .setParking(venue.getInfo().getParking())
        .setTimeZone(
            venue.getTimeZone().isEmpty() ? venue.getDefaultTimeZone() : venue.getTimeZone())
        .build();
  }

  Stream<SeatSnapshotPiece> snapshot() {
    return List.copyOf(venues.values()).stream()
        .map(
            row ->
                SeatSnapshotPiece.newBuilder()
                    .setVenue(
                        VenueState.newBuilder().setVenue(row.venue()).setRevision(row.revision()))
                    .build());
  }

  void restore(VenueState state) {
    put(state.getVenue(), state.getRevision());
  }

  void clear() {
    venues.clear();
  }

  void digest(StateDigest digest) {
    digest.add(venues.size());
    venues.values().forEach(row -> digest.add(row.venue()).add(row.revision()));
  }
}
