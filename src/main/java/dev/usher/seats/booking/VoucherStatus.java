package dev.usher.seats.booking;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.VoucherRecord;
import java.util.Optional;

/**
 * A voucher with what follows from its orders.
 *
 * @param reservedMinor by orders that are undecided
 */
public record VoucherStatus(VoucherRecord record, long reservedMinor, boolean isBlocked) {
  public static String name(String voucherId) {
    return "vouchers/" + voucherId;
  }

  /** Whether the record has a voucher's id in place of a booking's. */
  public static boolean isAboutVoucher(LedgerRecord record) {
    return record.getType() == LedgerRecord.Type.TYPE_VOUCHER
        || record.getType() == LedgerRecord.Type.TYPE_VOUCHER_PAYOUT
        || record.getType() == LedgerRecord.Type.TYPE_VOUCHER_TAKEN_BACK
        || record.getType() == LedgerRecord.Type.TYPE_CODE_REPLACED;
  }

  /** A new voucher out of the money of a booking or order. Credit is listed to the buyer. */
  public static VoucherRecord.Builder draft(
      BookingRecord source, String voucherId, long minor, VoucherRecord.Origin origin) {
    boolean hasOwner =
        origin == VoucherRecord.Origin.ORIGIN_CREDIT && !source.getCounter().getNoCustomer();
    return VoucherRecord.newBuilder()
        .setVoucherId(voucherId)
        .setOrigin(origin)
        .setCurrency(source.getCurrency())
        .setInitialMinor(minor)
        .setOwnerId(hasOwner ? source.getUserId() : "")
        .setSource(BookingRefs.of(source));
  }

  public long availableMinor() {
    return record.getBalanceMinor() - reservedMinor;
  }

  public boolean isExpired(long timeMs) {
    return record.getExpireTimeMillis() != 0 && timeMs >= record.getExpireTimeMillis();
  }

  public boolean isUnused() {
    return availableMinor() == record.getInitialMinor();
  }

  /** Why it cannot pay this amount. */
  public Optional<Refusal> check(long minor, String currency, long timeMs) {
    if (!record.getCurrency().equals(currency)) {
      return Optional.of(
          refusal(
              ErrorReason.ORDER_CURRENCY,
              "is in " + record.getCurrency() + ", but the order is in " + currency));
    }
    if (isBlocked) {
      return Optional.of(
          refusal(
              ErrorReason.VOUCHER_BLOCKED,
              "is blocked, since its payment is disputed or has gone back"));
    }
    if (isExpired(timeMs)) {
      return Optional.of(refusal(ErrorReason.VOUCHER_EXPIRED, "has expired"));
    }
    return minor <= availableMinor() ? Optional.empty() : Optional.of(spent());
  }

  /** Only credit was the buyer's money. A gift has its own return, and the others cost nothing. */
  public Optional<Refusal> checkPayout() {
    if (record.getOrigin() != VoucherRecord.Origin.ORIGIN_CREDIT || record.getBalanceMinor() == 0) {
      return Optional.of(
          refusal(ErrorReason.NO_PAYOUT_DUE, "is empty, or is no credit; pay nothing out"));
    }
    if (record.getNoPayout()) {
      return Optional.of(
          refusal(
              ErrorReason.NO_PAYOUT_DUE,
              "has credit from an exchange of subscription tickets, which cannot be returned; it"
                  + " only pays for tickets"));
    }
    // Credit is owed also after its last day.
    return check(record.getBalanceMinor(), record.getCurrency(), 0);
  }

  public Refusal spent() {
    return refusal(
        ErrorReason.VOUCHER_SPENT,
        reservedMinor > 0
            ? "is reserved for an order that is being paid"
            : "is spent, or has too little left");
  }

  private Refusal refusal(ErrorReason reason, String predicate) {
    return Refusal.newBuilder()
        .setReason(reason.name())
        .setMessage("Voucher " + record.getNumber() + " " + predicate + ".")
        .addDetails(RefusalDetail.newBuilder().setKey("name").setValue(name(record.getVoucherId())))
        .build();
  }
}
