package dev.usher.grpc.order;

import dev.usher.api.counter.v1.Tender;
import dev.usher.api.order.v1.PayOrderRequest.BankTransfer;
import dev.usher.auth.Role;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.counter.TillPayment;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.ShiftRef;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Money that the box office moves at a till, or finance by bank transfer.
 *
 * @param payments the last has no amount, and pays the rest
 * @param shift empty for a transfer
 */
record TillOrTransfer(List<MoneyMovement> payments, ShiftRef shift) {
  /** Checks the call's other fields too, and the caller's role. */
  static TillOrTransfer parse(
      @Nullable Tender tender, @Nullable BankTransfer transfer, CallContext call) {
    if ((tender == null) == (transfer == null)) {
      call.fields().add("tender", "give either tender or bank_transfer");
    }
    requireRole(tender != null ? Role.BOX_OFFICE : Role.FINANCE, call);
    if (tender != null) {
      var till = TillPayment.parse(tender, call.fields());
      return new TillOrTransfer(till.payments(), till.findShift(call));
    }
    var reference =
        call.fields()
            .optionalName(
                "bank_transfer.reference",
                Objects.requireNonNull(transfer).getReference(),
                TillPayment.MAX_REFERENCE_LENGTH);
    var money =
        MoneyMovement.newBuilder()
            .setMethod(MoneyMovement.Method.METHOD_BANK_TRANSFER)
            .setReference(reference);
    return new TillOrTransfer(List.of(money.build()), ShiftRef.getDefaultInstance());
  }

  static void requireRole(Role role, CallContext call) {
    call.check();
    if (!call.has(role)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "The box office takes money at a till, and finance records bank transfers.",
          Map.of("roles", role.name()));
    }
  }
}
