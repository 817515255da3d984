package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import dev.usher.house.model.ModelPurchase.Told;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An order, from its request on. It buys all of its basket or nothing. */
public final class ModelOrder extends ModelPayer {
  /** What its buyer has chosen. */
  public static final class Choice {
    public final List<ModelPurchase> purchases = new ArrayList<>();
    public final List<ModelBooking> reservations = new ArrayList<>();
    public final List<Long> gifts = new ArrayList<>();
    public final List<String> vouchers = new ArrayList<>();
    public long donation;

    /** The user for whom staff or a link make the order; empty for a new guest. */
    public String customer = "";

    /** The bill whose gifts and donation it buys. */
    public Optional<ModelBill> extrasOf = Optional.empty();

    /** A guest of the counter pays it online. */
    public boolean isByLink;

    /** Of one seat at all dates; 0 unless it is a subscription. */
    public long seriesPrice;

    /** The kind of all tickets of a subscription. */
    public String kind = "full";

    /** Otherwise a subscription has one seat at each date, all of one category. */
    public boolean hasSameSeats;

    public Optional<ModelBooking> oldBooking = Optional.empty();
    public List<ModelTicket> oldTickets = List.of();
  }

  /**
   * What the buyer of a paid order was told.
   *
   * @param parts by the booking's name
   * @param gifts the names of the new vouchers
   * @param spent by the voucher's name
   */
  public record Bill(
      SortedMap<String, List<Told>> parts,
      List<String> gifts,
      Map<String, Long> spent,
      long exchanged,
      long money) {}

  public static final long SMALLEST_CHARGE = 50;

  /** Empty at the counter. */
  final String user;

  private String address;
  private int corrections;
  private final Choice choice;

  /** Empty for a card, and at the counter. */
  private final String way;

  private final List<ModelBooking> parts = new ArrayList<>();

  /** Without those that were returned. */
  final SortedMap<String, Long> gifts = new TreeMap<>();

  private final Map<String, Long> boughtGifts = new HashMap<>();
  Map<String, Long> spent = Map.of();
  private long money;
  private long exchanged;
  private long surplus;

  /** Of an order that is to be paid later. */
  private long quotedMoney;

  private long quotedTotal;
  private boolean isOpen = true;
  private boolean isPaid;
  private boolean isPaidLate;
  private boolean isOnInvoice;

  /** What the provider has taken although the order has failed. */
  private long lateMoney;

  /** What staff have taken off its donation, and each amount that they have taken off anything. */
  private long donationCredited;

  private final List<Long> credits = new ArrayList<>();
  private boolean isMailCertain = true;

  public ModelOrder(String name, String user, String address, Choice choice, String way) {
    super(name);
    this.user = user;
    this.address = address;
    this.choice = choice;
    this.way = way;
  }

  public boolean isFor(ModelShow show) {
    return choice.purchases.stream().anyMatch(each -> each.show.equals(show))
        || choice.reservations.stream().anyMatch(each -> each.show.equals(show));
  }

  public String user() {
    return user;
  }

  /** The user whose order it is, also at the counter; empty for a new guest there. */
  public String customer() {
    return user.isEmpty() ? choice.customer : user;
  }

  boolean mayGiveCreditForASubscription() {
    return (isOpen || surplus > 0)
        && choice.oldBooking.filter(old -> old.isExchangeOnly).isPresent();
  }

  public List<String> vouchers() {
    return choice.vouchers;
  }

  /** Whether it keeps seats of the show while it waits for its payment. */
  public boolean waitsAt(ModelShow show) {
    return isOpen && choice.purchases.stream().anyMatch(each -> each.show.equals(show));
  }

  /** The most uses of the code that it keeps while it waits, and for some minutes after that. */
  public int keptUses(ModelShow show, String code) {
    return isOpen
            && choice.purchases.stream()
                .anyMatch(
                    each -> each.show.equals(show) && each.promoCode().equals(Optional.of(code)))
        ? ModelShow.SEATS_PER_BOOKING
        : 0;
  }

  /** What the counter still waits for. */
  public long unpaid() {
    return isOpen ? quotedMoney : 0;
  }

  /** Its customer is erased, or has another address. */
  void mailMayBeMissing() {
    isMailCertain = false;
  }

  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isPaid() {
    return isPaid;
  }

  public boolean paysFirst() {
    return way.equals("ideal") || way.equals("bancontact");
  }

  /** Only such a payment has a return page. */
  public boolean isPaidAtABank() {
    return money > 0 && !way.isEmpty();
  }

  public boolean isPaidLate() {
    return isPaidLate;
  }

  @Override
  public long charge() {
    return user.isEmpty() && !choice.isByLink ? 0 : money;
  }

  public long donation() {
    return isPaid ? choice.donation - donationCredited : 0;
  }

  public Set<String> gifts() {
    return gifts.keySet();
  }

  public boolean isMailedTo(String email) {
    return address.equals(email);
  }

  public List<ModelBooking> partsAtItsAddress() {
    return parts.stream().filter(part -> part.mail.buyer().equals(address)).toList();
  }

  public void reserved(long total, long toPay) {
    quotedTotal = total;
    quotedMoney = toPay;
  }

  /** A mail that was on its way may reach either address. */
  void readdress(String from, String to) {
    if (address.equals(from)) {
      address = to;
      mailMayBeMissing();
    }
  }

  public void redirected(String right) {
    address = right;
    corrections++;
  }

  public void mayBeMailedAgain() {
    corrections++;
  }

  public void returnedGift(String voucher) {
    gifts.remove(voucher);
  }

  public void loweredGift(String voucher, long amount) {
    gifts.computeIfPresent(voucher, (name, left) -> left - amount);
    formerGifts.add(boughtGifts.getOrDefault(voucher, 0L));
    credits.add(boughtGifts.merge(voucher, -amount, Long::sum));
    credits.add(amount);
  }

  public void loweredDonation(long amount) {
    donationCredited += amount;
    credits.add(amount);
  }

  /** Call it before the request that may leave something to pay. */
  public void invoiced() {
    isOnInvoice = true;
  }

  @Override
  public boolean isOnInvoice() {
    return isOnInvoice;
  }

  public void endedUnpaid() {
    Expect.that(!isPaid, "G24: %s was paid, and is said to be not", name);
    isOpen = false;
  }

  public void paid(Bill bill, HouseModel house) {
    Expect.that(isOpen, "G24: %s is paid after it had ended", name);
    isOpen = false;
    isPaid = true;
    spent = bill.spent();
    money = bill.money();
    exchanged = bill.exchanged();
    spent.keySet().forEach(house.vouchers()::spend);
    choice.oldBooking.ifPresent(old -> origin = old.origin);
    payer = choice.oldBooking.map(ModelPayer.class::cast);
    for (var purchase : choice.purchases) {
      var booking =
          bill.parts().keySet().stream()
              .filter(each -> each.startsWith(purchase.show.name() + "/"))
              .findAny()
              .orElseThrow(() ->
                  new AssertionError(
                      "G24: " + name + " has no booking of " + purchase.show.name()));

      choice.oldBooking.ifPresent(old -> purchase.isPaidWith(old, choice.oldTickets));
      parts.add(house.sold(purchase, booking, bill.parts().get(booking)));
      parts.getLast().paidBy(this);
      choice.oldBooking.ifPresent(old -> {
        old.checkInReturnPeriod(purchase.begunMs);
        parts.getLast().follows(old);
      });
    }
    var got = parts.stream().flatMap(part -> part.tickets.stream()).toList();
    choice.oldBooking.ifPresent(old -> ModelTicket.handOn(old.inOrder(choice.oldTickets), got));
    for (var reservation : choice.reservations) {
      Expect.that(!reservation.isPaid, "G24: %s has paid %s a second time", name, reservation.name);
      reservation.checkUnchanged(bill.parts().getOrDefault(reservation.name, List.of()));
      parts.add(reservation);
      reservation.paidBy(this);
    }
    for (int i = 0; i < choice.gifts.size(); i++) {
      gifts.put(bill.gifts().get(i), choice.gifts.get(i));
    }
    boughtGifts.putAll(gifts);
    choice.extrasOf.ifPresent(kept -> kept.areExtrasBought = true);
    checkSums();
    if (choice.seriesPrice > 0) {
      parts.getFirst().tickets.forEach(ticket -> checkShares(ticket.seat));
      ModelAgreement.of(house, parts);
    }
  }

  /** A change of night gives as many tickets as it takes, and moves no money. */
  public void checkFreeChange() {
    Expect.equal(
        List.of(money, surplus, (long) parts.getFirst().tickets.size()),
        List.of(0L, 0L, (long) choice.oldTickets.size()),
        "the money, the surplus and the tickets of the change %s",
        name);
  }

  private void checkSums() {
    long tickets = parts.stream().mapToLong(ModelBooking::total).sum();
    long oldValue =
        choice.oldBooking.map(old -> old.exchanged(choice.oldTickets, false)).orElse(0L);
    Expect.that(
        exchanged == Math.min(oldValue, tickets)
            || (money == SMALLEST_CHARGE && exchanged < oldValue),
        "old tickets of %d pay %d of %s",
        oldValue,
        exchanged,
        name);
    surplus = oldValue - exchanged;
    if (surplus > 0) {
      askForCredit();
    }
    Expect.that(
        choice.vouchers.containsAll(spent.keySet()) && exchanged + paidByVouchers() <= tickets,
        "G26: %s spends %s on tickets of %d",
        name,
        spent,
        tickets);
    Expect.equal(
        exchanged + paidByVouchers() + money, tickets + worth(), "G25: what %s takes", name);
  }

  /** A listed price may have changed meanwhile, so the exact share lies between two bounds. */
  private void checkShares(String seat) {
    long price = choice.seriesPrice;
    long least =
        parts.stream().mapToLong(part -> part.purchase.prices(choice.kind, seat).getMin()).sum();
    long most =
        parts.stream().mapToLong(part -> part.purchase.prices(choice.kind, seat).getMax()).sum();
    long sum = 0;
    for (var part : parts) {
      long share =
          part.tickets.stream()
              .filter(each -> !choice.hasSameSeats || each.seat.equals(seat))
              .mapToLong(each -> each.price)
              .sum();
      var listed = part.purchase.prices(choice.kind, seat);
      Expect.that(
          share >= price * listed.getMin() / most
              && share <= Math.ceilDiv(price * listed.getMax(), least),
          "G27: %s of %s has the share %d of %d",
          seat,
          part.name,
          share,
          price);
      sum += share;
    }
    Expect.equal(sum, price, "G27: the sum of the shares of %s in %s", seat, name);
  }

  @Override
  long worth() {
    return donation() + sum(gifts.values());
  }

  @Override
  public long reservedValue() {
    return isOpen ? quotedTotal : 0;
  }

  /** An open order has taken its vouchers' share already. */
  @Override
  long given(HouseModel.AtProvider card) {
    return super.given(card) + reservedValue() - unpaid();
  }

  @Override
  long paidByVouchers() {
    return sum(spent.values());
  }

  @Override
  void checkCharge(long captured) {
    isPaidLate = !isPaid && paysFirst() && captured > 0;
    lateMoney = isPaidLate ? captured : 0;
    if (!isPaidLate) {
      Expect.equal(captured, charge(), "G28: what the provider took for %s", name);
    }
  }

  /** Money goes back first, so the spent vouchers get only what no ticket needs. */
  void checkRefundsToVouchers() {
    long back = spent.keySet().stream().mapToLong(each -> toVouchers.getOrDefault(each, 0L)).sum();
    long needed = parts.stream().mapToLong(ModelBooking::neededOfOrder).sum();
    long unneeded = Math.max(0, paidByVouchers() - needed);
    Expect.that(
        back <= unneeded,
        "G25: %s gives its vouchers %d back, though only %d are left over",
        name,
        back,
        unneeded);
  }

  @Override
  boolean getsMail(Predicate<String> isReachable) {
    return isMailCertain
        && corrections == 0
        && isReachable.test(address)
        && partsAtItsAddress().equals(parts);
  }

  /** One mail has all tickets, and another tells of a late payment. */
  public void checkMail(
      List<ModelMail.Delivered> mailed, Predicate<String> isReachable, HouseModel house) {
    mailed.forEach(mail -> checkAmounts(mail, house));
    mailed.stream()
        .filter(mail -> !mail.kind().matches("reservation|moved"))
        .forEach(mail -> new MailBalance(house, this, mail).check());
    Expect.that(
        !getsMail(any -> true)
            || mailed.stream()
                .filter(ModelMail.Delivered::isOfPayment)
                .allMatch(mail -> mail.to().equals(address)),
        "a payment for %s is not confirmed to %s",
        name,
        address);
    var seen = new HashSet<List<String>>();
    var kinds =
        mailed.stream()
            .filter(mail -> seen.add(mail.identity()))
            .filter(mail -> mail.to().equals(address))
            .map(ModelMail.Delivered::kind)
            .toList();
    if (isMailCertain
        && isReachable.test(address)
        && parts.stream().allMatch(part -> part.mail.buyer().equals(address))) {
      // A mail that was still waiting follows a correction too.
      int extra = Collections.frequency(kinds, "tickets") - (isPaid ? 1 : 0);
      Expect.that(extra >= 0 && extra <= corrections, "%s has the mails %s", name, kinds);
      Expect.that(
          isPaid || kinds.contains("refund") == isPaidLate,
          "G28: the unpaid %s has the mails %s",
          name,
          kinds);
    }
  }

  private void checkAmounts(ModelMail.Delivered mail, HouseModel house) {
    long extras = sum(choice.gifts) + choice.donation;
    if (mail.kind().equals("tickets")) {
      long tickets = exchanged + paidByVouchers() + money - extras;
      if (parts.size() == 1 && mail.text().amounts(Figure.PART).isEmpty()) {
        checkAsBooking(mail, tickets);
      } else {
        checkParts(mail, tickets, house);
        checkPayment(mail, tickets);
      }
    } else if (mail.kind().equals("reservation")) {
      mail.expectOneOf(Figure.PART, Set.of(quotedTotal - extras));
      checkItems(mail, quotedTotal - extras);
      mail.expect(
          Figure.TO_PAY, Collections.nCopies(quotedMoney == 0 ? 1 : 2, quotedMoney).stream());
      mail.expectOneOf(Figure.PAID_BY_VOUCHER, Set.of(quotedTotal - quotedMoney));
    } else if (mail.kind().equals("moved")) {
      // Only an order that waits for its payment gets this notice itself.
      mail.expectOneOf(Figure.TO_PAY, Set.of(quotedMoney));
    } else if (mail.kind().equals("refund") && hasPlainMoney()) {
      mail.expectOneOf(Figure.CREDIT, Stream.concat(credits.stream(), Stream.of(0L)).toList());
      var amounts = Stream.concat(choice.gifts.stream(), credits.stream()).toList();
      new MailBalance(house, this, mail).expectRefund(isPaid ? amounts : List.of(lateMoney));
    }
  }

  /**
   * A part is described as it is when the mail is written. A mail that brings new codes may also
   * have bookings that have joined the purchase since.
   */
  private void checkParts(ModelMail.Delivered mail, long tickets, HouseModel house) {
    var further =
        house.bookings().stream()
            .filter(each -> corrections > 0 && each.origin.equals(origin) && !parts.contains(each))
            .toList();
    var shown = mail.text().amounts(Figure.PART);
    var listed = new ArrayList<>(parts);
    var unexplained = new ArrayList<>(shown);
    parts.forEach(part -> unexplained.remove((Long) part.total()));
    for (var booking : further) {
      if (listed.size() < shown.size()
          && (unexplained.remove((Long) booking.total())
              || unexplained.remove((Long) (booking.total() - booking.kindChange)))) {
        listed.add(booking);
      }
    }
    if (listed.stream().allMatch(each -> each.kindChange == 0)) {
      mail.expect(Figure.PART, listed.stream().map(ModelBooking::total));
    }
    long added =
        listed.stream().skip(parts.size()).mapToLong(each -> each.total() - each.kindChange).sum();
    mail.expectOneOf(
        Figure.PART,
        MailSums.withAnyOf(
            Set.of(tickets + added), listed.stream().map(each -> each.kindChange).toList(), 1));
  }

  /** The mail of the only booking, and after it the sums unless money has paid just for tickets. */
  private void checkAsBooking(ModelMail.Delivered mail, long tickets) {
    var halves = mail.text().text().split("Your payment|Ihre Zahlung", 2);
    boolean hasTickets = halves[0].contains("PDF");
    var paid =
        MailSums.withAnyOf(
            isOnInvoice && tickets != 0 ? Set.of(tickets, 0L) : Set.of(tickets),
            List.of(parts.getFirst().kindChange),
            1);
    if (mail.text().balance().sum(Figure.TO_PAY) > 0
        || (mail.text().saysUnpaidWithoutSums()
            && mail.balances().apply(List.of(name)).stream().anyMatch(had -> had.toPay() > 0))) {
      paid = Set.of(0L);
    }
    mail.with(halves[0]).expectOneOf(Figure.PAID, hasTickets ? paid : Set.of(0L));
    if (money != tickets || halves.length == 2 || choice.donation > 0 || !choice.gifts.isEmpty()) {
      Expect.that(halves.length == 2, "the mail %s lacks its sums", mail.id());
      checkPayment(mail.with(halves[1]), tickets);
    }
  }

  private void checkPayment(ModelMail.Delivered mail, long tickets) {
    checkItems(mail, tickets);
    mail.expect(Figure.PAID_BY_VOUCHER, spent.values().stream());
    mail.expectOneOf(Figure.PAID_BY_TICKETS, Set.of(exchanged));
    mail.expectOneOf(
        Figure.PAID,
        isOnInvoice
            ? MailSums.withAnyOf(Set.of(0L), laterPayments, 1)
            : MailSums.withAnyOf(
                Set.of(money), settlements.stream().filter(each -> each > 0).toList(), 1));
    if (hasPlainMoney() && !isOnInvoice) {
      mail.expectOneOf(Figure.REFUND, Set.of(surplus));
    }
  }

  private void checkItems(ModelMail.Delivered mail, long tickets) {
    mail.expectOneOf(Figure.TICKETS, Set.of(tickets));
    mail.expect(Figure.GIFT, choice.gifts.stream());
    mail.expectOneOf(Figure.DONATION, Set.of(choice.donation));
    mail.expectOneOf(Figure.TOTAL, Set.of(tickets + sum(choice.gifts) + choice.donation));
  }

  @Override
  Map<String, Long> newVouchers() {
    var all = new HashMap<>(toVouchers);
    all.keySet().removeAll(spent.keySet());
    all.putAll(boughtGifts);
    return all;
  }
}
