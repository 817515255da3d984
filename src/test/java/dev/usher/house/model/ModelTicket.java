package dev.usher.house.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

  /** Empty unless it stands for an agreed seat and date of a subscription. */
  Optional<ModelSeat.Claim> claim = Optional.empty();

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

  /**
   * The new tickets stand for what the old ones did. The most alike pair first, and tickets that
   * are equally alike pair in their order.
   */
  static void handOn(List<ModelTicket> given, List<ModelTicket> got) {
    var old = new ArrayList<>(given);
    old.sort(Comparator.comparing(each -> each.claim.isEmpty()));
    var heirs = new ArrayList<>(got);
    while (!old.isEmpty() && !heirs.isEmpty()) {
      var heir = Collections.max(heirs, Comparator.comparing(it -> it.likeness(it.nearest(old))));
      var giver = heir.nearest(old);
      heir.claim = giver.claim;
      heirs.remove(heir);
      old.remove(giver);
    }
  }

  private ModelTicket nearest(List<ModelTicket> others) {
    return Collections.max(others, Comparator.comparing(this::likeness));
  }

  private int likeness(ModelTicket other) {
    if (!kind.equals(other.kind)) {
      return 0;
    }
    if (!ModelShow.categoryOf(seat).equals(ModelShow.categoryOf(other.seat))) {
      return 1;
    }
    return seat.equals(other.seat) ? 3 : 2;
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
