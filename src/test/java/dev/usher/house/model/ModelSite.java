package dev.usher.house.model;

import dev.usher.house.model.ModelPurchase.Told;
import dev.usher.house.model.ModelReport.Figures;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The book that a company's own site keeps of the money at its own provider. It outlasts the site's
 * crashes. The house's model learns of that money only when Usher has answered for it.
 */
public final class ModelSite {
  /** The name of both the ledger's method and the statement's account. */
  public static final String MONEY = "site";

  /** What a buyer has paid for one hold. */
  public static final class Charge {
    public final String reference;
    public final long amount;
    private final ModelPurchase purchase;
    private Optional<ModelBooking> booking = Optional.empty();
    private boolean isVoided;
    private long refunded;

    private Charge(String reference, long amount, ModelPurchase purchase) {
      this.reference = reference;
      this.amount = amount;
      this.purchase = purchase;
    }

    public Optional<ModelBooking> booking() {
      return booking;
    }

    public boolean isOpen() {
      return booking.isEmpty() && !isVoided;
    }

    public void voided() {
      Expect.that(booking.isEmpty(), "%s was booked, and is refused for good", reference);
      isVoided = true;
    }
  }

  private record Refund(String reference, Charge charge, long amount) {}

  private final HouseModel house;
  private final Map<String, Charge> charges = new LinkedHashMap<>();

  /** These two are by the names that Usher has given the refunds. */
  private final Map<String, Refund> refunds = new LinkedHashMap<>();

  private final Set<String> confirmed = new HashSet<>();

  public ModelSite(HouseModel house) {
    this.house = house;
  }

  public Charge charge(ModelPurchase purchase, long amount) {
    var charge = new Charge("pay-" + (charges.size() + 1), amount, purchase);
    charges.put(charge.reference, charge);
    return charge;
  }

  public Charge chargeOf(String reference) {
    Expect.that(charges.containsKey(reference), "the site has no payment '%s'", reference);
    return charges.get(reference);
  }

  /** Enters the booking of a charge. Every later answer must name the same one. */
  public ModelBooking booked(Charge charge, String name, List<Told> tickets) {
    Expect.that(!charge.isVoided, "%s is booked with the voided %s", name, charge.reference);
    if (charge.booking.isEmpty()) {
      var booking = house.sold(charge.purchase, name, tickets);
      Expect.equal(booking.total(), charge.amount, "the total of %s", name);
      booking.paidAtSite(charge.amount);
      house.took(MONEY, charge.amount);
      charge.booking = Optional.of(booking);
    }
    Expect.equal(name, charge.booking.get().name, "the booking of %s", charge.reference);
    return charge.booking.get();
  }

  /** Makes a refund once for each name, and returns its reference at the site's provider. */
  public String refund(String name, Charge charge, long amount) {
    if (!refunds.containsKey(name)) {
      refunds.put(name, new Refund("refund-" + (refunds.size() + 1), charge, amount));
      charge.refunded += amount;
    }
    var made = refunds.get(name);
    Expect.equal(
        List.of(charge.reference, amount),
        List.of(made.charge().reference, made.amount()),
        "the payment and the amount of %s",
        name);
    Expect.that(
        amount > 0 && charge.refunded <= charge.amount,
        "with %s the site refunds %d of a payment of %d",
        name,
        charge.refunded,
        charge.amount);
    return made.reference();
  }

  /** Usher has recorded the refund, perhaps not for the first time. */
  public void confirmed(String name) {
    if (confirmed.add(name)) {
      var refund = refunds.get(name);
      refund.charge().booking.orElseThrow().refundedBySite += refund.amount();
      house.took(MONEY, -refund.amount());
    }
  }

  public Set<String> confirmedRefunds() {
    return Set.copyOf(confirmed);
  }

  /**
   * Compares the book with Usher's when all is quiet.
   *
   * @param ledger the site's money in the ledger, by its reference
   * @param account the balance of the site's account in the statement
   */
  public void compare(Figures ledger, long account) {
    var own = new Figures();
    for (var charge : charges.values()) {
      Expect.that(!charge.isOpen(), "%s is neither booked nor voided", charge.reference);
      own.add(charge.reference, charge.isVoided ? 0 : charge.amount);
    }
    refunds.values().forEach(refund -> own.add(refund.reference(), -refund.amount()));
    ledger.expect(own, "the site's money in the ledger");
    Expect.equal(
        account, ModelPayer.sum(own.sums().values()), "the statement's account of the site");
  }
}
