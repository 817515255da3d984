package dev.usher.seats.purchase;

import dev.usher.seats.booking.Additions;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.core.HandBacks;
import dev.usher.seats.core.RefundRules;
import dev.usher.seats.core.SetOffs;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.InvoiceRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.PurchaseDue;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.ticket.BookingNumber;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * A booking or an order, with its parts and all that was exchanged from it or added to it. These
 * are its <em>members</em>. They form a tree, in which each member's parent is the order or the old
 * booking that has paid for it, or the booking to which it was added. {@link PurchaseReader} reads
 * purchases.
 *
 * <p>A refund travels up that tree in several log entries, and a set-off across it. Nothing can
 * stop them, so the balance counts them as having arrived, and is the same before and after each of
 * those entries.
 */
public final class Purchase {
  private final Map<BookingRef, BookingRecord> stored;

  /** The members as they will be once all that is under way between them has arrived. */
  private final Map<BookingRef, BookingRecord> expected;

  private final Balance balance;

  /** Takes the members by their names, each after its payer. */
  Purchase(Map<BookingRef, BookingRecord> members) {
    stored = members;
    var exchanged =
        unfinishedExchanges(members.values()).isEmpty() ? members : afterExchanges(members);
    var handedBack =
        exchanged.values().stream().anyMatch(BookingPayments::awaitsRefund)
            ? afterHandBacks(exchanged)
            : exchanged;
    expected = setsOff() ? afterSetOffs(handedBack) : handedBack;
    balance = Balance.ofMembers(expected.values(), dueMs());
  }

  /** Returns the purchase of a booking that is its only member, as a reservation always is. */
  public static Optional<Purchase> alone(BookingRecord booking) {
    return isLinked(booking)
        ? Optional.empty()
        : Optional.of(new Purchase(Map.of(BookingRefs.of(booking), booking)));
  }

  /** Returns the purchase as it would be after a change of these members. */
  public Purchase after(List<BookingRecord> changed) {
    var members = new LinkedHashMap<>(stored);
    changed.forEach(member -> members.replace(BookingRefs.of(member), member));
    return new Purchase(members);
  }

  /** Whether the purchase of a booking or order may have further members. */
  public static boolean isLinked(BookingRecord member) {
    return parentOf(member).isPresent()
        || member.getExchangesCount() > 0
        || member.getCounter().getAdditionsCount() > 0;
  }

  /** Names the member that has paid for this one, or to which it was added. */
  public static Optional<BookingRef> parentOf(BookingRecord member) {
    return hasPayer(member) ? Optional.of(Exchanges.payer(member)) : Additions.addedTo(member);
  }

  /** Names the bookings and orders that may have this member as their parent. */
  static Stream<BookingRef> childrenOf(BookingRecord member) {
    return Stream.concat(
        member.getExchangesList().stream().map(ExchangeRecord::getNewBooking),
        Additions.of(member));
  }

  static boolean hasPayer(BookingRecord member) {
    return Orders.isPart(member)
        || member.getCounter().hasOrigin()
        || (Orders.isPaid(member) && member.getOrder().hasOldTickets());
  }

  /**
   * Returns the members that an exchange with {@code pay_later} has sold, while their old tickets
   * are still locked. An unpaid amount is then on the invoices of both.
   */
  public static List<BookingRecord> unfinishedExchanges(Collection<BookingRecord> members) {
    return members.stream()
        .filter(sold -> sold.getCounter().getOrigin().getTraced() && hasLockedPayer(sold, members))
        .toList();
  }

  private static boolean hasLockedPayer(BookingRecord sold, Collection<BookingRecord> members) {
    return members.stream()
        .flatMap(old -> Exchanges.find(old, BookingRefs.of(sold)).stream())
        .anyMatch(ExchangeRecord::getLocked);
  }

  private static Map<BookingRef, BookingRecord> afterExchanges(
      Map<BookingRef, BookingRecord> members) {
    var after = new LinkedHashMap<>(members);
    for (var sold : unfinishedExchanges(members.values())) {
      var old = Objects.requireNonNull(after.get(Exchanges.payer(sold)));
      after.put(
          BookingRefs.of(old),
          afterExchange(
              old, BookingRefs.of(sold), Exchanges.carriedIn(sold), sold.getCreateTimeMillis()));
    }
    return after;
  }

  /** Returns a booking as it will be once its locked tickets have paid for a new one. */
  public static BookingRecord afterExchange(
      BookingRecord locked, BookingRef sold, long carriedMinor, long timeMs) {
    var old = locked.toBuilder();
    var exchange = Exchanges.find(old, sold).orElseThrow();
    old.getExchangesBuilder(old.getExchangesList().indexOf(exchange))
        .clearLocked()
        .setCarriedMinor(carriedMinor);
    for (var line : Exchanges.lines(old, exchange)) {
      old.setLines(old.getLinesList().indexOf(line), TicketLines.returned(line, false));
    }
    RefundRules.balance(old, timeMs, 0);
    return old.build();
  }

  private static Map<BookingRef, BookingRecord> afterHandBacks(
      Map<BookingRef, BookingRecord> members) {
    var after = new LinkedHashMap<>(members);
    for (var ref : List.copyOf(members.keySet()).reversed()) {
      var from = Objects.requireNonNull(after.get(ref));
      if (BookingPayments.awaitsRefund(from)) {
        after.computeIfPresent(Exchanges.payer(from), (any, payer) -> afterHandBacks(payer, from));
      }
    }
    return after;
  }

  /** Returns a payer as it will be once it has taken over the refunds that are due to it. */
  public static BookingRecord afterHandBacks(BookingRecord payer, BookingRecord from) {
    var after = payer.toBuilder();
    for (var refund : Exchanges.handBacks(from, RefundRecord.State.STATE_DUE)) {
      Exchanges.find(after, BookingRefs.of(from))
          .filter(exchange -> !exchange.getRefundNumbersList().contains(refund.getNumber()))
          .filter(exchange -> refund.getAmountMinor() <= HandBacks.stillCarried(exchange))
          .ifPresent(exchange ->
              HandBacks.accept(
                  after, refund.getCreateTimeMillis(), Exchanges.handBack(from, refund)));
    }
    return after.build();
  }

  private static Map<BookingRef, BookingRecord> afterSetOffs(
      Map<BookingRef, BookingRecord> members) {
    var after = new LinkedHashMap<>(members);
    deliverSetOffs(after);
    for (var command : SetOffPlan.againstInvoices(after.values())) {
      var from = Objects.requireNonNull(after.get(command.getBooking())).toBuilder();
      command.getSetOffsList().forEach(setOff -> SetOffs.send(from, 0, setOff));
      after.put(command.getBooking(), from.build());
    }
    deliverSetOffs(after);
    return after;
  }

  private static void deliverSetOffs(Map<BookingRef, BookingRecord> members) {
    var due =
        members.values().stream()
            .flatMap(from -> Exchanges.setOffs(from, RefundRecord.State.STATE_DUE).stream())
            .toList();
    for (var setOff : due) {
      var payment = Exchanges.asPayment(setOff);
      members.computeIfPresent(
          setOff.getBooking(),
          (any, to) ->
              BookingPayments.of(to).contains(payment)
                  ? to
                  : SetOffs.receive(to, 0, List.of(payment), LedgerRecord.newBuilder()).build());
    }
  }

  /**
   * Whether what one member owes pays what another has open, without anybody asking. Programs that
   * know no balances expect to pay each member out, so their purchases do not.
   */
  public boolean setsOff() {
    return stored.values().stream().anyMatch(member -> member.getCounter().getSetsOff());
  }

  public Balance balance() {
    return balance;
  }

  /**
   * Returns the day on which all that is unpaid is due, also once it is paid. It is the day that
   * staff have entered last, or the latest that a debt has got since. It is 0 without any invoice.
   */
  public long dueMs() {
    var terms = first().getCounter().getPurchase();
    return stored.values().stream()
        .map(member -> member.getCounter().getInvoice())
        .filter(invoice -> invoice.getDueEdits() >= terms.getDueEdits())
        .mapToLong(InvoiceRecord::getDueMillis)
        .reduce(terms.getDueMillis(), Math::max);
  }

  /** Returns what a command that may leave a new debt needs to know of the due date. */
  public PurchaseDue due() {
    return PurchaseDue.newBuilder()
        .setDueMillis(dueMs())
        .setUnpaid(balance.get(Balance.Line.INVOICED) > 0)
        .setDueEdits(first().getCounter().getPurchase().getDueEdits())
        .build();
  }

  /** Whether any member has or had an invoice. */
  public boolean isInvoiced() {
    return stored.values().stream().anyMatch(Invoices::has);
  }

  /**
   * Whether the buyer has paid by bank transfer, and therefore gets a payout by transfer. One
   * transfer can pay several invoices, and all but the first get theirs as a set-off.
   */
  public boolean isPaidByTransfer() {
    return isPaidByTransfer(members(), balance());
  }

  /** The same for a reader that has the members and their balance already. */
  public static boolean isPaidByTransfer(List<BookingRecord> members, Balance balance) {
    ToLongFunction<Predicate<Method>> paid =
        ways -> members.stream().mapToLong(each -> BookingPayments.sum(each, ways)).sum();
    return paid.applyAsLong(Method.METHOD_BANK_TRANSFER::equals) > 0
        || (balance.get(Balance.Line.SET_OFF) > 0 && paid.applyAsLong(CounterMoney::isAtTill) == 0);
  }

  /** Returns the buyer's own order number, which may be empty. */
  public String buyerOrderNumber() {
    return first().getCounter().getPurchase().getBuyerOrderNumber();
  }

  /** Whether a site tells the buyer of this purchase. A refused order has that in its own terms. */
  public boolean isWithoutMail() {
    return first().getCounter().getPurchase().getWithoutMail()
        || first().getOrder().getPurchase().getWithoutMail();
  }

  /** Returns the members as the log has them, each after its payer. */
  public List<BookingRecord> members() {
    return List.copyOf(stored.values());
  }

  /** Returns the booking or order with which the purchase began. */
  public BookingRecord first() {
    return stored.values().iterator().next();
  }

  /** Returns the name of the {@link #first} member, by which the API knows the purchase. */
  public String name() {
    return BookingRefs.nameOf(first());
  }

  /**
   * Returns what the buyer writes on a transfer: the number of the first order or the first
   * receipt. No exchange changes it, and the office's search finds it.
   */
  public String reference() {
    var first = first();
    return first.hasOrder() || first.getReceiptsCount() == 0
        ? BookingNumber.of(first.getEventId(), first.getBookingId())
        : ReceiptNumbers.format(first.getReceipts(0).getNumber());
  }

  public Optional<BookingRecord> member(BookingRef ref) {
    return Optional.ofNullable(stored.get(ref));
  }

  /**
   * Returns since when, in log time, an exchange at the counter has sold its new tickets and has
   * yet to write the credit note for the old ones. It is empty if that changes no sum.
   */
  public OptionalLong exchangingSinceMs() {
    return stored.values().stream()
        .filter(sold -> sold.getCounter().hasOrigin() && hasLockedPayer(sold, stored.values()))
        .filter(sold -> Invoices.has(sold) || !sold.getCounter().getOrigin().getTraced())
        .mapToLong(BookingRecord::getCreateTimeMillis)
        .max();
  }

  /** Returns the members that have an open invoice, each after its payer. */
  public List<BookingRecord> debtors() {
    return expected.values().stream().filter(member -> Invoices.open(member) > 0).toList();
  }

  /**
   * Whether a reader of some members may learn the sums. The others must have no money of their
   * own, as a part that its order has paid has none.
   */
  public boolean isVisible(Predicate<BookingRecord> maySee) {
    return stored.values().stream()
        .allMatch(member -> maySee.test(member) || isPaidByPayer(member));
  }

  /** Whether a member has no money but what its order or its old tickets have given it. */
  public static boolean isPaidByPayer(BookingRecord member) {
    return hasPayer(member)
        && !Invoices.has(member)
        && BookingPayments.sum(member, Exchanges.methodOfPayer(member)::equals)
            == BookingPayments.taken(member);
  }

  /** Says how far a member's refunds have got. */
  public RefundTrail refundsOf(BookingRecord member) {
    return RefundTrail.of(member, stored);
  }

  /** Says where a member's refunds will end up. */
  public RefundTrail expectedRefundsOf(BookingRecord member) {
    return RefundTrail.of(expected.getOrDefault(BookingRefs.of(member), member), expected);
  }
}
