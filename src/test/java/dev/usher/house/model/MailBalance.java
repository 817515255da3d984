package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what a mail asks for, owes or calls paid with the balances that the log has had between
 * the mail's cause and its delivery. {@link ModelBalances} checks the log's balances at rest.
 */
record MailBalance(HouseModel house, ModelPayer subject, ModelMail.Delivered mail) {
  void check() {
    if (!subject.isPaid()) {
      mail.expectOneOf(Figure.TO_PAY, Set.of(0L));
      return;
    }
    var shown = mail.text().balance();
    // The mail with a voucher asks for nothing.
    mail.expectOneOf(
        Figure.TO_PAY, Set.of(mail.kind().equals("credit") ? 0 : shown.sum(Figure.TO_PAY)));
    long moved =
        mail.text().sum(Figure.RECEIVED)
            - mail.text().sum(Figure.PAID_OUT)
            - mail.text().sum(Figure.TAKEN_BACK);
    Expect.that(
        !mail.isOfPayment() || settledWith().anyMatch(each -> each.settlements.contains(moved)),
        "the mail %s confirms money that nobody has moved",
        mail.id());
    if (!shown.text().isEmpty()) {
      compare(shown);
    }
    Expect.that(
        shown.sum(Figure.TO_PAY) == 0
            || !mail.kind().matches("refund|cancelled|correction|payment|subscription")
            || mail.text().saysWhatItsInvoiceCovers(),
        "the mail %s asks for money, and does not say what for",
        mail.id());
    // A purchase that is simply paid shows only that amount, which an exchange has in two parts.
    long paid = mail.text().sum(Figure.PAID) + mail.text().sum(Figure.PAID_BY_TICKETS);
    if (subject instanceof ModelBooking && paid != 0) {
      var had = balancesWith(Set.of());
      Expect.that(
          had.stream().anyMatch(it -> it.value() == paid && it.paid() == paid && it.back() == 0),
          "the mail %s calls %d paid, but the log had %s",
          mail.id(),
          paid,
          had);
    }
  }

  /**
   * The sentences of a mail add up to one of these refunds. They leave out what the box office has
   * to pay out, since the balance says that. What comes off an invoice is no refund.
   */
  void expectRefund(Collection<Long> amounts) {
    long told = mail.text().sum(Figure.REFUND);
    long offInvoice = mail.text().sum(Figure.OFF_INVOICE);
    Expect.that(
        offInvoice == 0 || amounts.stream().anyMatch(each -> each >= told + offInvoice),
        "the mail %s refunds %d and takes %d off the invoice, which is more than any of %s",
        mail.id(),
        told,
        offInvoice,
        amounts);
    if (amounts.contains(told) || !subject.isPaid()) {
      mail.expectOneOf(Figure.REFUND, amounts);
      return;
    }
    var others = otherPurchases();
    var atCounter =
        balancesWith(others).stream().mapToLong(ModelMail.Logged::atCounter).summaryStatistics();
    boolean hasInvoice =
        Stream.concat(Stream.of(subject), others.stream())
            .flatMap(house::chainOf)
            .anyMatch(each -> each.isOnInvoice() || each.setsOff());
    Expect.that(
        amounts.stream()
            .anyMatch(each -> each > told && (hasInvoice || each - told <= atCounter.getMax())),
        "the mail %s refunds %d of one of %s, and the counter owed at most %d",
        mail.id(),
        told,
        amounts,
        atCounter.getMax());
    Expect.that(
        atCounter.getMin() == 0 || mail.text().namesPayout(),
        "the mail %s does not say what the counter owes",
        mail.id());
  }

  private void compare(MailText shown) {
    long payout = mail.text().sum(Figure.SURPLUS);
    var others = otherPurchases();
    Expect.that(
        shown.sum(Figure.UNCREDITED) == 0
            || !subject.hasPlainMoney()
            || !others.stream().allMatch(ModelPayer::hasPlainMoney),
        "the balance in the mail %s does not add up",
        mail.id());
    Expect.that(
        shown.sum(Figure.SET_OFF) == 0
            || settledWith().anyMatch(each -> !each.origin.equals(subject.origin))
            || others.stream().anyMatch(ModelPayer::setsOff),
        "the mail %s has money of another purchase",
        mail.id());
    Expect.that(
        subsetsOf(others).stream()
            .flatMap(some -> balancesWith(some).stream())
            .anyMatch(had -> fits(shown, had) && (payout == 0 || payout == had.atCounter())),
        "the mail %s has the balance %s and pays %d out, but the log had %s",
        mail.id(),
        shown.text().lines().toList(),
        payout,
        balancesWith(others));
  }

  private static boolean fits(MailText shown, ModelMail.Logged had) {
    return shown.sum(Figure.VALUE) == had.value()
        && shown.sum(Figure.PAID) == had.paid()
        && shown.sum(Figure.SET_OFF) == had.setOff()
        && shown.sum(Figure.BACK) == had.back()
        && shown.sum(Figure.TO_PAY) == had.toPay()
        && shown.sum(Figure.REFUND) == had.owed()
        && shown.sum(Figure.UNCREDITED)
            == had.value() - had.paid() - had.setOff() + had.back() - had.toPay() + had.owed();
  }

  /** Returns the origins of the purchases whose balances the mail may add to its own. */
  private Set<ModelPayer> otherPurchases() {
    Stream<? extends ModelPayer> others = Stream.empty();
    if (mail.kind().matches("payment|credit")) {
      others = settledWith();
    } else if (mail.kind().equals("subscription") && subject instanceof ModelBooking date) {
      others = date.mail.sums.subscriptionRefunds.stream().flatMap(each -> each.dates().stream());
    }
    return others
        .map(each -> each.origin)
        .filter(origin -> origin.isPaid() && !origin.equals(subject.origin))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Stream<ModelPayer> settledWith() {
    return house.payers().filter(each -> each.account().equals(subject.account()));
  }

  private List<ModelMail.Logged> balancesWith(Collection<ModelPayer> others) {
    var members = Stream.concat(Stream.of(subject), others.stream());
    return mail.balances().apply(members.map(ModelPayer::name).toList());
  }

  private static <T> List<List<T>> subsetsOf(Collection<T> all) {
    var subsets = new ArrayList<List<T>>(List.of(List.of()));
    for (var each : all) {
      subsets.addAll(
          subsets.stream()
              .map(some -> Stream.concat(some.stream(), Stream.of(each)).toList())
              .toList());
    }
    return subsets;
  }
}
