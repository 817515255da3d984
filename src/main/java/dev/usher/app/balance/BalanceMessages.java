package dev.usher.app.balance;

import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.app.MoneyCodec;
import dev.usher.app.account.BookingAccess;
import dev.usher.auth.Role;
import dev.usher.environment.Waiting;
import dev.usher.grpc.CallContext;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Balance.Line;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Converts balances to messages of the public API, and decides who sees their sums. */
public final class BalanceMessages {
  private BalanceMessages() {}

  public static PurchaseBalance.Builder of(Balance balance) {
    var currency = balance.currency();
    var message =
        PurchaseBalance.newBuilder()
            .setStanding(balance.standing())
            .setValue(MoneyCodec.toProto(balance.get(Line.VALUE), currency))
            .setPaid(MoneyCodec.toProto(balance.get(Line.PAID), currency));
    set(message::setPaidBack, balance.get(Line.PAID_BACK), currency);
    set(message::setWrittenOff, balance.get(Line.WRITTEN_OFF), currency);
    set(message::setChargedBack, balance.get(Line.CHARGED_BACK), currency);
    set(message::setUncredited, balance.uncredited(), currency);
    set(message::setToPay, balance.toPay(), currency);
    set(message::setBadDebt, balance.get(Line.BAD_DEBT), currency);
    set(message::setOwed, balance.owed(), currency);
    set(message::setOwedThroughProvider, balance.get(Line.OWED_THROUGH_PROVIDER), currency);
    set(message::setOwedBySite, balance.get(Line.OWED_BY_SITE), currency);
    set(message::setOwedToVoucher, balance.get(Line.OWED_TO_VOUCHER), currency);
    set(message::setOwedAtCounter, balance.get(Line.OWED_AT_COUNTER), currency);
    set(message::setOwedAfterFailure, balance.get(Line.OWED_AFTER_FAILURE), currency);
    set(message::setSetOff, balance.get(Line.SET_OFF), currency);
    if (balance.isOpen()) {
      message.setToSettle(MoneyCodec.toProto(balance.toSettle(), currency));
    }
    balance.payByMs().ifPresent(ms -> message.setPayByTime(Timestamps.fromMillis(ms)));
    return message;
  }

  public static PurchaseBalance.Builder of(Purchase purchase) {
    return describe(purchase, of(purchase.balance()));
  }

  /** Returns the balance of a booking or order that is a purchase alone, and has no invoice. */
  public static PurchaseBalance.Builder of(BookingRecord sole, Balance share, String name) {
    return of(share)
        .setPurchase(name)
        .setBuyerOrderNumber(sole.getCounter().getPurchase().getBuyerOrderNumber())
        .setPaidByTransfer(Purchase.isPaidByTransfer(List.of(sole), share));
  }

  /** Adds to a balance what only a single purchase has. */
  public static PurchaseBalance.Builder describe(
      Purchase purchase, PurchaseBalance.Builder balance) {
    return balance
        .setPurchase(purchase.name())
        .setInvoiced(purchase.isInvoiced())
        .setPaidByTransfer(purchase.isPaidByTransfer())
        .setBuyerOrderNumber(purchase.buyerOrderNumber());
  }

  /** Sets a field unless its amount is 0. */
  public static void set(Consumer<Money> field, long minor, String currency) {
    if (minor != 0) {
      field.accept(MoneyCodec.toProto(minor, currency));
    }
  }

  /** Returns the balance of an order that is the only member of its purchase. */
  public static Optional<PurchaseBalance.Builder> alone(StoredOrder order) {
    return Purchase.isLinked(order.record()) || order.record().getCurrency().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Invoices.has(order.record())
                ? of(Purchase.alone(order.record()).orElseThrow())
                : of(order.record(), Balance.shareOf(order), Orders.name(order.id())));
  }

  /** Returns the sum of balances. It is empty for none, and for several currencies. */
  public static Optional<PurchaseBalance.Builder> sum(Stream<Balance> all) {
    return Optional.of(Balance.sums(all))
        .filter(sums -> sums.size() == 1)
        .map(sums -> of(sums.getFirst()));
  }

  /** Returns a purchase's balance as the caller who has opened one of its members may see it. */
  public static PurchaseBalance seenBy(
      Purchase purchase, BookingRecord opened, boolean withMembers, CallContext call) {
    var maySee = membersOpenTo(purchase, opened, call);
    if (!purchase.isVisible(maySee)) {
      return PurchaseBalance.newBuilder().setStanding(purchase.balance().standing()).build();
    }
    var message = of(purchase);
    if (purchase.members().size() > 1 && !purchase.debtors().isEmpty()) {
      message.setReference(purchase.reference());
    }
    if (withMembers && purchase.members().size() > 1) {
      message.addAllMembers(
          MemberMessages.of(purchase.members().stream().filter(maySee).toList(), call));
    }
    return message.build();
  }

  /**
   * Matches the members whose money the caller may see. Box office and finance see all within their
   * key's events. Buyers see their own members and those that have paid for the opened one; with a
   * link, only those that are mailed to the same address.
   */
  public static Predicate<BookingRecord> membersOpenTo(
      Purchase purchase, BookingRecord opened, CallContext call) {
    if (call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE)) {
      var inScope = call.eventsInScope();
      return member -> inScope.test(member.getEventId());
    }
    var openedRef = BookingRefs.of(opened);
    if (!call.has(Role.CUSTOMER)) {
      return member -> BookingRefs.of(member).equals(openedRef);
    }
    var owners = new HashSet<String>();
    for (var each = Optional.of(opened);
        each.isPresent();
        each = purchase.member(Exchanges.payer(each.get()))) {
      owners.add(each.get().getUserId());
    }
    return member ->
        (owners.contains(member.getUserId()) || member.getUserId().equals(call.userId()))
            && BookingAccess.reachesPayer(openedRef, BookingRefs.of(member), call);
  }

  /**
   * Returns how much of a further price a waiting refund of a member's purchase pays. It is 0 for a
   * caller who may not see the whole purchase.
   */
  public static long paidByRefund(BookingRecord member, long priceMinor, CallContext call) {
    return paidByRefund(List.of(member), priceMinor, call);
  }

  /**
   * @param changed members of one purchase, as a change would leave them
   */
  public static long paidByRefund(List<BookingRecord> changed, long priceMinor, CallContext call) {
    if (priceMinor <= 0) {
      return 0;
    }
    var purchase =
        Waiting.await(PurchaseReader.read(changed, call.seats(), call.timeout()))
            .of(changed.getFirst());
    var inScope = call.eventsInScope();
    return purchase.isVisible(each -> inScope.test(each.getEventId()))
        ? purchase.balance().paidByRefund(priceMinor)
        : 0;
  }
}
