package dev.usher.cli.term;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.PurchaseBalance;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the balance of a purchase into words, so that every command says the same. */
public final class BalanceText {
  private BalanceText() {}

  /** Returns the standing and the amounts on one line; empty if the node has sent no balance. */
  public static String line(PurchaseBalance balance) {
    if (balance.getStandingValue() == 0) {
      return "";
    }
    var amounts =
        Stream.of(
                Map.entry("value", balance.getValue()),
                Map.entry("paid", balance.getPaid()),
                Map.entry("set off", balance.getSetOff()),
                Map.entry("paid back", balance.getPaidBack()),
                Map.entry("written off", balance.getWrittenOff()),
                Map.entry("charged back", balance.getChargedBack()),
                Map.entry("uncredited", balance.getUncredited()),
                Map.entry("to pay", balance.getToPay()),
                Map.entry("of it bad debt", balance.getBadDebt()),
                Map.entry("owed", balance.getOwed()))
            .filter(each -> !each.getValue().getCurrencyCode().isEmpty())
            .map(each -> each.getKey() + " " + Amounts.text(each.getValue()))
            .collect(Collectors.joining(", "));
    return "Balance: "
        + ShortNames.label(balance.getStanding())
        + (amounts.isEmpty() ? "" : " (" + amounts + ")");
  }

  /** A reservation lapses at a minute, and an invoice is due on a day. */
  private static String deadline(PurchaseBalance balance, Supplier<ZoneId> houseZone) {
    return balance.getStanding() == PurchaseBalance.Standing.STANDING_RESERVED
        ? Times.text(balance.getPayByTime())
        : Times.day(balance.getPayByTime(), houseZone.get());
  }

  /** Says what staff have to do next. */
  public static String next(PurchaseBalance balance, Supplier<ZoneId> houseZone) {
    var lines = new ArrayList<String>();
    if (balance.hasToPay()) {
      lines.add(
          "Left to pay: "
              + Amounts.text(balance.getToPay())
              + (balance.hasPayByTime() ? " by " + deadline(balance, houseZone) : ""));
    }
    if (balance.hasOwed()) {
      lines.add("Owed to the buyer: " + Amounts.text(balance.getOwed()));
    }
    return lines.isEmpty() ? "Nothing is left to pay." : String.join("\n", lines);
  }

  /**
   * Returns the sums of a booking's purchase. A limited key may get none; then the booking's own
   * amounts stand in.
   */
  public static PurchaseBalance sumsOf(Booking booking) {
    if (booking.getBalance().hasValue()) {
      return booking.getBalance();
    }
    var own =
        PurchaseBalance.newBuilder()
            .setPurchase(booking.getName())
            .setPaidBack(booking.getRefunded());
    var counter = booking.getCounter();
    if (counter.hasPaymentDue()) {
      own.setToPay(counter.getPaymentDue());
    }
    if (counter.hasPayoutDue()) {
      own.setOwed(counter.getPayoutDue()).setOwedAtCounter(counter.getPayoutDue());
    }
    if (!booking.getRefundPending().equals(counter.getPayoutDue())) {
      if (booking.getRefundFailed()) {
        own.setOwedAfterFailure(booking.getRefundPending());
      } else {
        own.setOwedThroughProvider(booking.getRefundPending());
      }
    }
    return own.build();
  }

  /**
   * Returns what the buyer has got back. A booking's own field also counts what it has handed to
   * old tickets.
   */
  public static Money refunded(Booking booking) {
    return booking.getExchangedFrom().isEmpty()
        ? booking.getRefunded()
        : sumsOf(booking).getPaidBack();
  }

  /** Lists what is open in a booking's purchase, for a cell of a table. */
  static List<String> remarks(Booking booking) {
    var sums = sumsOf(booking);
    boolean isLinked =
        booking.getBalance().hasValue()
            && (!sums.getPurchase().equals(booking.getName()) || booking.getExchangesCount() > 0);
    boolean isPaying = sums.getStanding() == PurchaseBalance.Standing.STANDING_PAYING;
    return Stream.of(
            Map.entry(isPaying ? "%s being paid" : "%s to pay", sums.getToPay()),
            Map.entry("refund of %s pending", sums.getOwedThroughProvider()),
            Map.entry("%s owed by the site", sums.getOwedBySite()),
            Map.entry("credit of %s pending", sums.getOwedToVoucher()),
            Map.entry("refund of %s failed", sums.getOwedAfterFailure()),
            Map.entry("%s owed at the counter", sums.getOwedAtCounter()))
        .filter(each -> !each.getValue().getCurrencyCode().isEmpty())
        .map(each ->
            each.getKey().formatted(Amounts.text(each.getValue()))
                + (isLinked ? " (whole purchase)" : ""))
        .toList();
  }
}
