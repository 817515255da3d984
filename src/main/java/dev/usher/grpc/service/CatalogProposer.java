package dev.usher.grpc.service;

import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.upgrade.Version4Plans;
import java.util.concurrent.CompletionStage;

/** Proposes the commands of CatalogService, unless some node is too old to apply them. */
final class CatalogProposer {
  private final SeatGroups seats;

  CatalogProposer(SeatGroups seats) {
    this.seats = seats;
  }

  /**
   * Fails with the refusal of a command that is not applied.
   *
   * @param id of the command's event or venue
   */
  CompletionStage<SeatOutcome.Applied> propose(
      CallContext call, String method, String requestId, String id, SeatCommand command) {
    var group = seats.groupOf(id);
    requireVersion(command, group.clusterVersion());
    return seats
        .propose(
            RequestIds.idempotencyKey(call.userId(), method, requestId), command, call.timeout())
        .thenApply(
            outcome -> {
              if (outcome instanceof SeatOutcome.Refused refused) {
                throw error(refused.refusal());
              }
              return ApiErrors.requireApplied(outcome, group.leader());
            });
  }

  /** A refusal of one field becomes a field violation. */
  static RuntimeException error(Refusal refusal) {
    return refusal.getReason().equals(ErrorReason.FIELD_INVALID.name())
        ? ApiErrors.invalidField(
            ErrorReason.FIELD_INVALID, refusal.getDetails(0).getValue(), refusal.getMessage())
        : ApiErrors.refusal(refusal);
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
    requireVersion(
        clusterVersion,
        ClusterVersion.V5,
        !venue.getTimeZone().isEmpty() || event.hasOtherFields() || event.hasPriceTerms(),
        "has no time zones, descriptions, runs, start or pause of a sale, kinds of ticket, fees or"
            + " VAT");
    requireVersion(
        clusterVersion,
        ClusterVersion.V5,
        venue.getPlan().getStandingAreasCount() + event.getPlan().getStandingAreasCount() > 0,
        "has no standing areas");
    requireVersion(
        clusterVersion,
        ClusterVersion.V5,
        clusterVersion < ClusterVersion.V5
            && !Version4Plans.downgrade(event.getPlan()).equals(event.getPlan()),
        "has no stages, shapes or labels in seating plans");
    requireVersion(
        clusterVersion,
        ClusterVersion.V5,
        !command.hasCreateVenue() && !command.hasCreateEvent() && !command.hasPublishEvent(),
        "cannot change or delete events and venues");
    requireVersion(
        clusterVersion,
        ClusterVersion.V6,
        !venue.getBestSeatId().isEmpty()
            || command.getUpdateVenue().getFieldsList().contains(VenueMapper.BEST_SEAT),
        "knows no best seat of a venue");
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
}
