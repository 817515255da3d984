package dev.usher.grpc.order;

import dev.usher.api.counter.v1.Tender;
import dev.usher.api.order.v1.PayOrderRequest.BankTransfer;
import dev.usher.auth.Role;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.counter.TillPayment;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.ShiftRef;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Money that the box office moves at a till, or finance by bank transfer.
 *
 * @param payments the last has no amount, and pays the rest
 * @param shift empty for a transfer
 */
record TillOrTransfer(List<MoneyMovement> payments, ShiftRef shift) {
  /**
   * Reads the tender or the bank transfer; exactly one must be given. It also checks the call's
   * other fields, and the caller's role.
   */
  static TillOrTransfer parse(
      @Nullable Tender tender, @Nullable BankTransfer transfer, CallContext call) {
    if ((tender == null) == (transfer == null)) {
      call.fields().add("tender", "give either tender or bank_transfer");
    }
    if (tender != null) {
      TillPayment.requireRole(Role.BOX_OFFICE, call);
      var till = TillPayment.parse(tender, call.fields());
      return new TillOrTransfer(till.payments(), till.findShift(call));
    }
    var money = TillPayment.transfer(Objects.requireNonNull(transfer).getReference(), call);
    return new TillOrTransfer(List.of(money), ShiftRef.getDefaultInstance());
  }
}
