package dev.usher.house.model;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** G26: a voucher has what it was made with, less what paid orders have spent, plus its refunds. */
public final class ModelVouchers {
  private final Map<String, Long> byStaff = new HashMap<>();

  /**
   * @param amount issued or imported; negative for what is voided
   */
  public void changedByStaff(String voucher, long amount) {
    byStaff.merge(voucher, amount, Long::sum);
  }

  /**
   * @param balances of all vouchers that Usher lists, by name
   */
  public void compare(Map<String, Long> balances, HouseModel house) {
    var expected = new TreeMap<>(byStaff);
    BiConsumer<String, Long> add = (voucher, amount) -> expected.merge(voucher, amount, Long::sum);
    for (var order : house.orders()) {
      order.gifts.forEach(add);
      order.spent.forEach((voucher, amount) -> add.accept(voucher, -amount));
      order.checkRefundsToVouchers();
    }
    for (var payer : house.payers().toList()) {
      payer.toVouchers.forEach(add);
      var spent = payer instanceof ModelOrder order ? order.spent.keySet() : Set.<String>of();
      Expect.that(
          payer.origin.wantsCredit || spent.containsAll(payer.toVouchers.keySet()),
          "%s has given credit that nobody chose",
          payer.name);
    }
    balances.keySet().forEach(voucher -> add.accept(voucher, 0L));
    expected.forEach(
        (voucher, balance) -> {
          Expect.that(balance >= 0, "G26: %s is overspent by %d", voucher, -balance);
          Expect.equal(
              balances.getOrDefault(voucher, 0L), balance, "G26: the balance of %s", voucher);
        });
  }
}
