package dev.usher.house.model;

import dev.usher.house.model.HouseModel.AtProvider;
import dev.usher.house.model.ModelReport.Figures;
import java.util.List;
import java.util.Map;

/**
 * Compares balances with what people have got, paid and got back.
 *
 * @param cards the provider's books, by the name of the booking or order
 * @param isAtRest whether staff have settled everything, and Usher knows all that the provider does
 */
public record ModelBalances(HouseModel house, Map<String, AtProvider> cards, boolean isAtRest) {
  /**
   * A balance as Usher shows it.
   *
   * @param gotBack what was paid back, written off or charged back
   */
  public record Shown(
      String purchase,
      long value,
      long paid,
      long setOff,
      long gotBack,
      long toPay,
      long owed,
      long uncredited) {}

  /** Takes the balances by the name of the booking or order that shows them. */
  public void compare(Map<String, Shown> balances) {
    for (var chain : house.chains()) {
      var first = chain.getFirst();
      // Money for a purchase that has failed may still be unknown to Usher.
      if (first.isPaid()
          || first.reservedValue() > 0
          || (isAtRest && balances.containsKey(first.name))) {
        compare(chain, balances);
      }
    }
  }

  private void compare(List<ModelPayer> chain, Map<String, Shown> balances) {
    var shown = new Figures();
    var known = new Figures();
    boolean hasCard = false;
    for (var member : chain) {
      var balance = balances.get(member.name);
      Expect.that(
          balance != null
              && balance.purchase().equals(member.origin.name)
              && balance.equals(balances.get(member.origin.name)),
          "%s shows %s, which is not the balance of %s",
          member.name,
          balance,
          member.origin.name);
      if (member.equals(member.origin)) {
        add(shown, balance);
      }
      var card = cards.getOrDefault(member.name, AtProvider.NONE);
      hasCard |= card.captured() > 0;
      known
          .add("value", member.worth() + member.reservedValue())
          .add("paid", member.given(card))
          .add("back", member.gotBack(card));
    }
    long missing = known.get("value") - known.get("paid") + known.get("back");
    boolean isPlain = chain.stream().allMatch(ModelPayer::hasPlainMoney);
    known.add(isPlain ? "open" : "uncredited", missing);
    // Until the house is at rest, the provider may be ahead of Usher with a refund.
    var certain =
        isAtRest
            ? ".*"
            : !hasCard ? "(?!owed).*" : isPlain ? "value|paid|uncredited" : "value|paid";
    shown
        .only(certain)
        .expect(
            known.only(certain), "the balance of " + chain.stream().map(ModelPayer::name).toList());
  }

  private static void add(Figures sums, Shown balance) {
    sums.add("value", balance.value())
        .add("paid", balance.paid())
        .add("set off", balance.setOff())
        .add("back", balance.gotBack())
        .add("open", balance.toPay() - balance.owed())
        .add("owed", balance.owed())
        .add("uncredited", balance.uncredited());
  }
}
