package dev.usher.house.model;

import java.util.List;
import java.util.Optional;

/**
 * The reservations that the counter or a renewal has made together, and what was kept with them.
 */
public final class ModelBill {
  final List<ModelBooking> reservations;
  public final List<Long> gifts;
  public final long donation;
  public final boolean isRenewal;

  /** Whether an order has bought the gifts and the donation. */
  boolean areExtrasBought;

  private ModelBill(
      List<ModelBooking> reservations, List<Long> gifts, long donation, boolean isRenewal) {
    this.reservations = List.copyOf(reservations);
    this.gifts = gifts;
    this.donation = donation;
    this.isRenewal = isRenewal;
  }

  public static void keep(
      List<ModelBooking> reservations, List<Long> gifts, long donation, boolean isRenewal) {
    var bill = new ModelBill(reservations, gifts, donation, isRenewal);
    reservations.forEach(each -> each.bill = Optional.of(bill));
  }

  /** The gifts and the donation together. */
  public long extras() {
    return ModelPayer.sum(gifts) + donation;
  }

  public boolean hasExtrasLeft() {
    return extras() > 0 && !areExtrasBought;
  }
}
