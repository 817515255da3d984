package dev.usher.seats.restore;

import dev.usher.error.ErrorReason;
import dev.usher.seats.RestoreView;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.LostPaymentAtProvider;
import dev.usher.seats.proto.LostPaymentRecord;
import dev.usher.seats.proto.LostPaymentRefund;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundLostPayment;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ResolveLostPayment;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import dev.usher.text.MoneyDecimals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The payments whose purchases a restore has lost. Their money pays orders of the counter or is
 * refunded. The log decides both, so no amount is used twice.
 */
public final class LostPaymentTable {
  private static final long MAX_LOST_BYTES = 16L << 20;

  /** Beyond this many refunds of one payment, the oldest are remembered only as a sum. */
  private static final int MAX_REFUNDS = 20;

  private final RowTable<String, LostPaymentRecord> rows;

  LostPaymentTable(Tables tables) {
    this.rows =
        tables.declare(
            "lost_payments",
            LostPaymentRecord.parser(),
            LostPaymentRecord::getPaymentId,
            new Tables.Limit(RestoreView.MAX_LOST_PAYMENTS, MAX_LOST_BYTES));
  }

  /**
   * Lists a lost payment. If the table is full the payment is left out, since that must not keep
   * the cluster closed; reconciliation still names it.
   */
  SeatResult record(LostPaymentRecord payment) {
    if (rows.find(payment.getPaymentId()).isEmpty() && rows.hasRoomFor(payment)) {
      rows.put(payment);
    }
    return SeatResults.done();
  }

  SeatResult resolve(ResolveLostPayment command) {
    var row = rows.remove(command.getPaymentId()).orElse(null);
    if (row != null && row.getSpentMinor() > 0) {
      rows.put(kept(row.toBuilder()));
    } else if (row != null && command.getKept()) {
      rows.put(
          LostPaymentRecord.newBuilder().setPaymentId(row.getPaymentId()).setKept(true).build());
    }
    return SeatResults.done();
  }

  /** The amounts stay, because they limit later refunds. */
  private static LostPaymentRecord kept(LostPaymentRecord.Builder row) {
    return row.setKept(true).clearPurchase().clearSeats().clearUnavailableSeats().build();
  }

  /**
   * Refuses a price that the payment cannot pay.
   *
   * @param isLate whether the payment's {@code late_order_id} is an order that has failed
   */
  public Optional<Refusal> check(
      LostPaymentAtProvider payment, boolean isLate, long minor, String currency) {
    var row = rows.find(payment.getPaymentId()).filter(found -> !found.getKept()).orElse(null);
    if (row == null) {
      return Optional.of(refusal(payment, "is used up or resolved"));
    }
    if (isLate && row.getSpentMinor() == 0) {
      return Optional.of(refusal(payment, "is for an order that has ended, and Usher refunds it"));
    }
    long left = left(row, payment);
    return row.getCurrency().equals(currency) && minor <= left
        ? SeatCommandChecks.text("way_to_pay", payment.getWayToPay())
        : Optional.of(
            refusal(
                payment,
                "has %s left, but the order costs %s"
                    .formatted(
                        MoneyDecimals.text(left, row.getCurrency()),
                        MoneyDecimals.text(minor, currency))));
  }

  /** Pays a checked price, and returns the order's payments. A used-up payment leaves the list. */
  public List<MoneyMovement> spend(LostPaymentAtProvider payment, long minor) {
    if (minor == 0) {
      return List.of();
    }
    var row = rows.find(payment.getPaymentId()).orElseThrow().toBuilder();
    row.setSpentMinor(row.getSpentMinor() + minor);
    rows.put(row.getSpentMinor() == payment.getAmountMinor() ? kept(row) : row.build());
    return List.of(
        MoneyMovement.newBuilder()
            .setMethod(MoneyMovement.Method.METHOD_LOST_PAYMENT)
            .setAmountMinor(minor)
            .setReference(payment.getPaymentId())
            .setWayToPay(payment.getWayToPay())
            .build());
  }

  /** Sets the money of a refund aside. While nothing is spent, only the provider limits refunds. */
  SeatResult refund(RefundLostPayment command) {
    var payment = command.getPayment();
    var refund = command.getRefund();
    var row = rows.find(payment.getPaymentId()).orElse(null);
    if (row == null || (row.getKept() && row.getSpentMinor() == 0)) {
      return SeatResults.done();
    }
    var refunds = new ArrayList<>(row.getRefundsList());
    if (command.getRejected()) {
      refunds.remove(refund);
    } else if (!refunds.contains(refund)) {
      long left = left(row, payment);
      if (row.getSpentMinor() > 0 && refund.getAmountMinor() > left) {
        var rest = MoneyDecimals.text(left, row.getCurrency());
        return SeatResults.refused(
            refusal(payment, "has paid an order, and has " + rest + " left to refund"));
      }
      refunds.add(refund);
    }
    if (refunds.size() > MAX_REFUNDS) {
      long sum = refunds.removeFirst().getAmountMinor() + refunds.removeFirst().getAmountMinor();
      refunds.addFirst(LostPaymentRefund.newBuilder().setNumber(-1).setAmountMinor(sum).build());
    }
    rows.put(row.toBuilder().clearRefunds().addAllRefunds(refunds).build());
    return SeatResults.done();
  }

  /**
   * Returns what is neither spent nor refunded. Only the log knows of a refund that is under way,
   * and only the provider of one that staff have made there.
   */
  private static long left(LostPaymentRecord row, LostPaymentAtProvider payment) {
    long asked = row.getRefundsList().stream().mapToLong(LostPaymentRefund::getAmountMinor).sum();
    long notRefunded = Math.min(row.getAmountMinor() - asked, payment.getAmountMinor());
    return Math.max(0, notRefunded - row.getSpentMinor());
  }

  private static Refusal refusal(LostPaymentAtProvider payment, String why) {
    var name = "payments/" + payment.getPaymentId();
    return SeatResults.refusal(
        ErrorReason.PAYMENT_STATE, "The lost payment " + name + " " + why + ".", "name", name);
  }

  Optional<LostPaymentRecord> find(String paymentId) {
    return rows.find(paymentId);
  }

  List<LostPaymentRecord> openAfter(String paymentId, int limit) {
    return rows.all().stream()
        .filter(row -> !row.getKept() && row.getPaymentId().compareTo(paymentId) > 0)
        .limit(limit)
        .toList();
  }
}
