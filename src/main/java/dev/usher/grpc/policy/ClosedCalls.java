package dev.usher.grpc.policy;

import com.google.protobuf.Message;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.policy.v1.Policy;
import dev.usher.backup.SalesClosure;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import java.util.List;
import java.util.Set;

/**
 * What a closed node serves: reads, logins, gates, pausing, blocks, erasing and revoking. None of
 * it sells, moves money or sends mail.
 */
public final class ClosedCalls {
  static final Set<String> WRITES =
      Set.of(
          """
          OpenCluster TransferLeadership DrainMember UndrainMember
          CreateSession DeleteSession ChangePassword ResetPassword UpdateUser EraseUser
          EraseCustomer
          RevokeApiKey RotateTicketKey DeleteWebhookEndpoint WithdrawConsent WithdrawConsentByLink
          ScanTicket RecordScans UndoScan RedeemTicket BlockSeats UnblockSeats
          """
              .split("\\s+"));

  private ClosedCalls() {}

  /** The answer to a call that is not allowed. */
  public static RuntimeException refusal(SalesClosure.State state) {
    return switch (state) {
      case OPEN -> throw new IllegalArgumentException("an open node refuses nothing");
      case COMPARING ->
          ApiErrors.of(
              ErrorReason.NOT_READY,
              "This node has just started, and compares its data with its backup. Try again.");
      case RESTORED ->
          ApiErrors.of(
              ErrorReason.CLOSED_AFTER_RESTORE,
              "This cluster was restored from a backup, and is closed until an operator opens it.");
      case BEHIND ->
          ApiErrors.of(
              ErrorReason.CLOSED_AFTER_RESTORE,
              "This node is closed, because its backup has changes that its data lacks. An operator"
                  + " has to rebuild it from the recovery sheet.");
      case REPLACED ->
          ApiErrors.of(
              ErrorReason.CLOSED_AFTER_RESTORE,
              "This node is closed for good, because a restored cluster has replaced it.");
    };
  }

  public static boolean allows(MethodPolicy policy, Message request) {
    return switch (request) {
      case UpdateEventRequest update ->
          update.getUpdateMask().getPathsList().equals(List.of("paused"));
      case ReconcilePaymentsRequest reconcile -> !reconcile.getRepair();
      default ->
          policy.declared().getEffect() == Policy.Effect.EFFECT_READ
              || WRITES.contains(policy.method().getName());
    };
  }
}
