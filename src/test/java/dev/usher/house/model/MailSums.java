package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import dev.usher.house.model.ModelShow.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The amounts and times that the mails of one booking may name. A mail is written when it is sent,
 * so it may show any state that the booking has had.
 */
final class MailSums {
  private final ModelBooking booking;
  private final Set<Long> reservedTotals = new TreeSet<>();
  private final Set<Long> payByTimesMs = new TreeSet<>();
  private final List<Long> credits = new ArrayList<>();
  private long paidTotal;
  private long billTotal;
  private boolean areCreditsKnown = true;

  MailSums(ModelBooking booking) {
    this.booking = booking;
  }

  void reserved(long payByMs) {
    reservedTotals.add(booking.total());
    payByTimesMs.add(payByMs);
  }

  /** Other reservations of the bill may be paid or have ended by the time of its mail. */
  void billed(long total, long payByMs) {
    billTotal = Math.max(billTotal, total);
    payByTimesMs.add(payByMs);
  }

  void paid() {
    paidTotal = booking.total();
  }

  void credited(long amount) {
    credits.add(amount);
  }

  /** A return has overlapped the show's cancellation. */
  void creditsAreUnknown() {
    areCreditsKnown = false;
  }

  /**
   * @param isBuyer whether an address is or was the buyer's
   */
  void check(ModelMail.Delivered mail, Predicate<String> isBuyer) {
    var text = mail.text();
    checkTime(mail, "When: ", Deadline.START);
    checkTime(mail, "Doors open at ", Deadline.DOORS);
    checkTime(mail, "return tickets until ", Deadline.RETURN_END);
    checkTime(mail, "full refund until ", Deadline.START);
    if (!isBuyer.test(mail.to())) {
      Expect.that(!text.text().contains("€"), "%s tells a friend an amount", mail.id());
      return;
    }
    if (mail.kind().equals("reservation")) {
      if (booking.isKept()) {
        long asked = Math.max(text.sum(Figure.TO_PAY), text.sum(Figure.TOTAL));
        Expect.that(
            asked >= booking.total() && asked <= billTotal,
            "%s asks for %d of a bill of %d",
            mail.id(),
            asked,
            billTotal);
      }
      // Nobody was told of one that a refused move has left.
      if (!reservedTotals.isEmpty()) {
        mail.expectOneOf(Figure.TO_PAY, reservedTotals);
        Expect.that(text.fitsTime(" by ", payByTimesMs), "%s has a wrong time to pay", mail.id());
      }
      return;
    }
    if (text.sum(Figure.PAID) != 0) {
      mail.expectOneOf(
          Figure.PAID,
          withAnyOf(Set.of(booking.isOnInvoice ? 0 : paidTotal), booking.laterPayments, 1));
    }
    if (text.sum(Figure.TO_PAY) != 0 && areCreditsKnown) {
      mail.expectOneOf(
          Figure.TO_PAY,
          booking.isOnInvoice
              ? withAnyOf(withAnyOf(Set.of(paidTotal), credits, -1), booking.laterPayments, -1)
              : Set.of());
    }
    // Otherwise the refund is less than the credit by what was unpaid or gone at that instant.
    if (areCreditsKnown && booking.hasPlainMoney() && !booking.isOnInvoice) {
      if (mail.kind().equals("refund")) {
        mail.expectOneOf(Figure.REFUND, credits);
      } else if (mail.kind().equals("cancelled")) {
        mail.expectOneOf(
            Figure.REFUND,
            Set.of(
                booking.isPaid ? booking.tickets.stream().mapToLong(ModelTicket::value).sum() : 0));
      }
    }
  }

  private void checkTime(ModelMail.Delivered mail, String words, Deadline deadline) {
    var times =
        List.of(
            booking.show.earliestMs(deadline, booking.purchase.begunAt),
            booking.show.latestMs(deadline));
    Expect.that(
        mail.text().fitsTime(words, times), "%s has a wrong time after '%s'", mail.id(), words);
  }

  /** The results of adding any of the changes, with a sign, to one of the amounts. */
  private static Set<Long> withAnyOf(Set<Long> amounts, List<Long> changes, int sign) {
    var all = new TreeSet<>(amounts);
    changes.forEach(change -> all.addAll(all.stream().map(sum -> sum + sign * change).toList()));
    return all;
  }
}
