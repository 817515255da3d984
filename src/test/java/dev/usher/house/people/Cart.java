package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.euros;

import dev.usher.api.order.v1.OrderItems;
import dev.usher.api.order.v1.Voucher;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPurchase;

/** A basket, both as the API takes it and as the model knows it. */
record Cart(OrderItems.Builder items, ModelOrder.Choice choice) {
  Cart() {
    this(OrderItems.newBuilder(), new ModelOrder.Choice());
  }

  void add(ModelPurchase purchase, String hold) {
    purchase.gotSeats();
    choice.purchases.add(purchase);
    items.addHolds(hold);
  }

  void spend(Voucher voucher) {
    if (!choice.vouchers.contains(voucher.getName())) {
      choice.vouchers.add(voucher.getName());
      items.addVoucherCodes(voucher.getCode());
    }
  }

  /** Perhaps gifts and a donation. It is not empty afterwards. */
  void addExtras(SimulatedHouse house) {
    if (house.chance(25)) {
      choice.donation = 100L + house.upTo(900);
      items.setDonation(euros(choice.donation));
    }
    if (choice.purchases.isEmpty() || house.chance(25)) {
      for (int left = house.upTo(2); left > 0; left--) {
        choice.gifts.add(500L + house.upTo(6_000));
        items.addGifts(euros(choice.gifts.getLast()));
      }
    }
  }
}
