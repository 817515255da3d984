package dev.usher.house.model;

import java.util.Collection;
import java.util.Map;

/** The money of a booking or an order, apart from that in the provider's books. */
public abstract sealed class ModelPayer permits ModelBooking, ModelOrder {
  final String name;

  /** The first of those that share their money: an order and its parts, and their exchanges. */
  ModelPayer origin = this;

  long paidAtCounter;
  long paidBackOtherwise;

  /** What was asked for at the provider, past Usher: refunds by staff, and disputes. */
  long takenAtProvider;

  boolean wantsCredit;

  /** As its refunds say, by the voucher's name. The balances have to bear it out. */
  Map<String, Long> toVouchers = Map.of();

  ModelPayer(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  /** What the house may keep. */
  abstract long worth();

  abstract void checkCharge(long captured);

  long paidByVouchers() {
    return 0;
  }

  long kept(HouseModel.AtProvider card) {
    return card.captured()
        - card.back()
        + paidAtCounter
        - paidBackOtherwise
        + paidByVouchers()
        - sum(toVouchers.values());
  }

  static long sum(Collection<Long> amounts) {
    return amounts.stream().mapToLong(amount -> amount).sum();
  }

  /** Money for an invoice or an order of the counter; negative for a correction. */
  public void paidLater(long amount) {
    paidAtCounter += amount;
  }

  /** A payout at the counter, or a refund that finance has made by other means. */
  public void paidBackOtherwise(long amount) {
    paidBackOtherwise += amount;
  }

  public void takenAtProvider(long amount) {
    takenAtProvider += amount;
  }

  public void askForCredit() {
    origin.wantsCredit = true;
  }

  public void refundedToVouchers(Map<String, Long> amounts) {
    toVouchers = amounts;
  }

  public boolean isUntouchedAtProvider() {
    return takenAtProvider == 0;
  }

  /** Staff have paid back by other means, and also at the provider. */
  public boolean mayBePaidBackTwice() {
    return (paidBackOtherwise > 0 || origin.wantsCredit) && takenAtProvider > 0;
  }

  boolean mayHaveFailedRefund() {
    return paidBackOtherwise > 0 || origin.wantsCredit || !isUntouchedAtProvider();
  }
}
