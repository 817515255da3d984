package dev.usher.house.model;

import java.util.ArrayList;
import java.util.List;

/** One ticket of a {@link ModelBooking}. */
public final class ModelTicket {
  long price;
  final long fee;
  long discount;

  /** Before a correction of its kind. */
  final long discountAtSale;

  String kind;
  String seat;
  long credited;
  boolean isReturned;
  boolean isReturnedByBuyer;
  boolean isExchanged;

  boolean hasMoved;

  /** The address of the friend who was sent it; empty while the buyer has it. */
  String friend = "";

  long heldSince;
  int admissions;

  /** Whether it was ever admitted, sent on or given a new code. */
  boolean wasUsed;

  /** As its holder has last seen it; empty until then. */
  String code = "";

  final List<String> replacedCodes = new ArrayList<>();

  ModelTicket(ModelPurchase.Told told) {
    this.seat = told.seat();
    this.kind = told.kind();
    this.price = told.price();
    this.fee = told.fee();
    this.discount = told.discount();
    this.discountAtSale = discount;
  }

  public String seat() {
    return seat;
  }

  public String kind() {
    return kind;
  }

  public String friend() {
    return friend;
  }

  public String code() {
    return code;
  }

  public List<String> replacedCodes() {
    return replacedCodes;
  }

  public boolean isReturned() {
    return isReturned;
  }

  public boolean isAdmitted() {
    return admissions > 0;
  }

  /** A code changes only when the ticket is issued anew, or the key is replaced. */
  public void showsCode(String shown) {
    Expect.that(!replacedCodes.contains(shown), "%s shows a code that was replaced", seat);
    code = shown;
  }

  public void leaves() {
    admissions--;
  }

  public boolean isCredited() {
    return credited > 0;
  }

  /** Without the fee. */
  long undiscounted() {
    return price - fee + discount;
  }

  /** What is left of its price. */
  public long value() {
    return price - credited;
  }

  /** The fee is credited last. */
  long feeLeft() {
    return Math.min(fee, value());
  }

  void issueAnew() {
    wasUsed = true;
    if (!code.isEmpty()) {
      replacedCodes.add(code);
    }
    code = "";
  }

  @Override
  public String toString() {
    return seat;
  }
}
