package dev.usher.house.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The money of a booking or an order, apart from that in the provider's books. */
public abstract sealed class ModelPayer permits ModelBooking, ModelOrder {
  final String name;

  /** The first of those that share their money: an order and its parts, and their exchanges. */
  ModelPayer origin = this;

  /** The order or old booking that has paid for it. */
  Optional<ModelPayer> payer = Optional.empty();

  long paidAtCounter;
  long paidBackOtherwise;

  /** What a company's own site has taken for it, and has confirmed as refunded. */
  long paidAtSite;

  long refundedBySite;

  /** Each amount that was recorded after the sale. Usher may have them in another order. */
  final List<Long> laterPayments = new ArrayList<>();

  /** The amounts of the refunds that Usher lists for it. */
  List<Long> refunds = List.of();

  /** Staff have asked the provider for a refund, past Usher. */
  private boolean isRefundedByStaff;

  /** It has ever had such a refund, or a dispute. */
  boolean wasTouched;

  /** Of an origin: that holds for one of its chain. */
  private boolean isChainTouched;

  /** Less those of which Usher must know that they are won. */
  private int disputes;

  /** Usher must know that a dispute of its own payment is lost. */
  boolean isChargedBack;

  /** Such as a failed one that was sent again. */
  private boolean hasReplacedRefund;

  boolean wantsCredit;

  /** In an origin: the origin with whose purchase one payment has settled this one, or itself. */
  private ModelPayer settledWith = this;

  /**
   * In an origin: staff have asked for Settle or for paying later, so members pay each other's
   * debts.
   */
  private boolean setsOff;

  /** In an origin: what Settle has taken for issued tickets, or if negative has paid out. */
  final List<Long> settlements = new ArrayList<>();

  /** How often staff have sent its invoice again. */
  int invoicesSent;

  /** The balances that its gift vouchers had before staff lowered them. */
  final List<Long> formerGifts = new ArrayList<>();

  /** As its refunds say, by the voucher's name. The balances have to bear it out. */
  Map<String, Long> toVouchers = Map.of();

  ModelPayer(String name) {
    this.name = name;
  }

  public String name() {
    return name;
  }

  public abstract boolean isPaid();

  /** What the house may keep. */
  abstract long worth();

  /** Returns what the provider takes when it is paid. */
  abstract long charge();

  abstract void checkCharge(long captured);

  /** The first balances of the vouchers that it has made, by name. */
  Map<String, Long> newVouchers() {
    return toVouchers;
  }

  long paidByVouchers() {
    return 0;
  }

  /** Returns the price of what is kept for the buyer until it is paid. */
  public abstract long reservedValue();

  long given(HouseModel.AtProvider card) {
    return card.captured() + paidAtCounter + paidAtSite + paidByVouchers();
  }

  long gotBack(HouseModel.AtProvider card) {
    return card.back() + paidBackOtherwise + refundedBySite + sum(toVouchers.values());
  }

  static long sum(Collection<Long> amounts) {
    return amounts.stream().mapToLong(amount -> amount).sum();
  }

  /** Money for an invoice or an order of the counter; negative for a correction. */
  public void paidLater(long amount) {
    laterPayments.add(amount);
    paidAtCounter += amount;
  }

  /** The payment that staff had recorded was never made, and is open as of an invoice. */
  public void notPaid(long amount) {
    paidAtCounter -= amount;
  }

  /** Staff have taken back a payment that was never made, and its buyer is told. */
  public void paymentTakenBack(long amount) {
    notPaid(amount);
    origin.settlements.add(-amount);
  }

  /** Finance has taken back this much of the transfers that it had recorded. */
  public void transferCorrected(long amount) {
    paidLater(-amount);
    origin.settlements.add(-amount);
  }

  /** A payout at the counter, or a refund that finance has made by other means. */
  public void paidBackOtherwise(long amount) {
    paidBackOtherwise += amount;
  }

  public void surplusPaidBack(long amount) {
    laterPayments.add(-amount);
    paidBackOtherwise(amount);
  }

  /** Returns the same origin for all purchases between which money may have moved. */
  ModelPayer account() {
    return origin.settledWith.equals(origin) ? origin : origin.settledWith.account();
  }

  /** Call it before a request that settles the two purchases, which may be the same. */
  public void mayBeSettledWith(ModelPayer other) {
    origin.setsOff = true;
    account().settledWith = other.account();
  }

  /** Call it before a request that may leave money open, or that takes any amount. */
  public void mayShareDebt() {
    origin.setsOff = true;
  }

  public boolean setsOff() {
    return origin.setsOff;
  }

  public abstract boolean isOnInvoice();

  public void invoiceSentAgain() {
    invoicesSent++;
  }

  /** Settle has taken this amount for the whole purchase. */
  public void settled(long amount) {
    origin.paidLater(amount);
    origin.settlements.add(amount);
  }

  /** Settle has paid this amount out for the whole purchase. */
  public void settledByPayout(long amount) {
    paidBackOtherwise(amount);
    origin.settlements.add(-amount);
  }

  /** Whether a site tells the buyer what happens to the purchase, so that Usher must not. */
  boolean isWithoutMail() {
    return origin instanceof ModelBooking first && first.purchase.isWithoutMail;
  }

  /** Whether a mail about it must arrive. */
  abstract boolean getsMail(Predicate<String> isReachable);

  public void refundedByStaff() {
    isRefundedByStaff = true;
    wasTouched = true;
    origin.isChainTouched = true;
  }

  public void disputed() {
    disputes++;
    wasTouched = true;
    origin.isChainTouched = true;
  }

  public void disputeEnded() {
    disputes--;
  }

  public boolean mayBeDisputed() {
    return disputes > 0;
  }

  /** Whether all money of its chain has only ever moved through Usher. */
  public boolean hasPlainMoney() {
    return !origin.isChainTouched;
  }

  public void askForCredit() {
    origin.wantsCredit = true;
  }

  public void listsAReplacedRefund() {
    hasReplacedRefund = true;
  }

  public void listsRefunds(List<Long> amounts, Map<String, Long> byVoucher) {
    refunds = amounts;
    toVouchers = byVoucher;
  }

  /** With the payments that have paid for it. */
  public boolean isUntouchedAtProvider() {
    return !isRefundedByStaff
        && disputes == 0
        && payer.map(ModelPayer::isUntouchedAtProvider).orElse(true);
  }

  boolean mayHaveBeenBlocked() {
    return wasTouched || payer.map(ModelPayer::mayHaveBeenBlocked).orElse(false);
  }

  public void chargedBack() {
    isChargedBack = true;
  }

  /** Staff have paid back by other means, and also at the provider. */
  public boolean mayBePaidBackTwice() {
    return (paidBackOtherwise > 0 || origin.wantsCredit || setsOff()) && !isUntouchedAtProvider();
  }

  boolean mayHaveFailedRefund() {
    return paidBackOtherwise > 0 || origin.wantsCredit || wasTouched || hasReplacedRefund;
  }
}
