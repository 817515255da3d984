package dev.usher.grpc.policy;

import com.google.protobuf.Message;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.policy.v1.Policy;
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
