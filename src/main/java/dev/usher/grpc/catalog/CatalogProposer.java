package dev.usher.grpc.catalog;

import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.replica.CommandVersions;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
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

  /** Names what is too new, since an organizer can often leave that out. */
  static void requireVersion(SeatCommand command, int clusterVersion) {
    var unknown = CommandVersions.firstUnknown(command, clusterVersion);
    if (unknown.isPresent()) {
      throw ApiErrors.of(
          ErrorReason.NOT_READY,
          "Some nodes run an older version, which does not know "
              + unknown.get()
              + ". Upgrade them first.");
    }
  }
}
