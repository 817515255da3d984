package dev.usher.grpc.service;

import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.pretix.PretixImport;
import dev.usher.seats.proto.CreateVenue;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VisitorInfo;

/** Parses CreateVenue requests; each fault of the seating plan becomes a violation. */
final class VenueImport {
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
    venue.setTimeZone(
        VenueMapper.parseZone("venue.time_zone", in.getVenue().getTimeZone(), violations));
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
