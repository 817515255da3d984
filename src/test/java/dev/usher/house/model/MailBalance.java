package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import dev.usher.house.model.MoneyHistory.Step;
import dev.usher.house.model.MoneyHistory.Sums;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what a mail asks for, owes or calls paid with the balances that the model has had
 * between the mail's cause and its delivery.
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
    Expect.that(
        !mail.isOfPayment()
            || house.history.stepsOf(settledWith(List.of(subject))).stream()
                .anyMatch(this::mayBeTheCause),
        "the mail %s confirms money that nobody has moved",
        mail.id());
    if (!shown.text().isEmpty()) {
      compare(shown);
    }
    // A purchase that is simply paid shows only that amount.
    long paid = mail.text().sum(Figure.PAID);
    if (subject instanceof ModelBooking && paid != 0) {
      var had = states(house.chainOf(subject).toList());
      Expect.that(
          had.contains(new Sums(paid, paid, 0)),
          "the mail %s calls %d paid, but the model had %s",
          mail.id(),
          paid,
          had);
    }
  }

  private void compare(MailText shown) {
    Expect.equal(
        shown.sum(Figure.TO_PAY) - shown.sum(Figure.REFUND),
        shown.sum(Figure.VALUE)
            - shown.sum(Figure.PAID)
            - shown.sum(Figure.SET_OFF)
            + shown.sum(Figure.BACK)
            - shown.sum(Figure.UNCREDITED),
        "what is open in the mail %s",
        mail.id());
    var own = house.chainOf(subject).toList();
    Expect.that(
        subsetsOf(otherPurchases()).stream()
            .map(
                others ->
                    Stream.concat(own.stream(), others.stream().flatMap(house::chainOf)).toList())
            .anyMatch(members -> fits(shown, members)),
        "the mail %s has the balance %s, but %s had %s",
        mail.id(),
        shown.text().lines().toList(),
        own.stream().map(ModelPayer::name).toList(),
        states(own));
  }

  /** Returns the origins of the purchases whose balances the mail may add to its own. */
  private Set<ModelPayer> otherPurchases() {
    Stream<? extends ModelPayer> others = Stream.empty();
    if (mail.kind().matches("payment|credit")) {
      others = settledWith(List.of(subject)).stream();
    } else if (mail.kind().equals("subscription") && subject instanceof ModelBooking date) {
      others = date.mail.sums.subscriptionRefunds.stream().flatMap(each -> each.dates().stream());
    }
    return others
        .map(each -> each.origin)
        .filter(origin -> !origin.equals(subject.origin))
        .collect(Collectors.toSet());
  }

  private List<ModelPayer> settledWith(List<ModelPayer> members) {
    var accounts = members.stream().map(ModelPayer::account).toList();
    return house.payers().filter(each -> accounts.contains(each.account())).toList();
  }

  private boolean fits(MailText shown, List<ModelPayer> members) {
    var all = settledWith(members);
    boolean isWhole = all.size() == members.size();
    boolean isPlain = members.stream().allMatch(ModelPayer::hasPlainMoney);
    var untimed = new ArrayList<Long>();
    members.forEach(each -> untimed.addAll(each.automaticRefunds));
    if ((isWhole && shown.sum(Figure.SET_OFF) != 0)
        || (isPlain && (shown.sum(Figure.UNCREDITED) != 0 || !fitsPayout(shown, untimed)))) {
      return false;
    }
    if (!isWhole) {
      // Any of the purchases that were settled together may have their payout.
      house
          .history
          .stepsOf(all)
          .forEach(step -> all.forEach(each -> untimed.add(step.of(List.of(each)).back())));
    }
    var further = MailSums.withAnyOf(Set.of(0L), untimed, 1);
    var told = new Sums(shown.sum(Figure.VALUE), shown.sum(Figure.PAID), shown.sum(Figure.BACK));
    return states(members).stream()
        .filter(had -> had.value() == told.value() && had.paid() == told.paid())
        .anyMatch(had -> !isPlain || further.contains(told.back() - (isWhole ? had.back() : 0)));
  }

  /** The buyer can collect all that is owed, apart from refunds to cards and vouchers. */
  private boolean fitsPayout(MailText shown, List<Long> automaticRefunds) {
    long payout =
        mail.text().sum(Figure.SURPLUS) + (mail.isOfPayment() ? mail.text().sum(Figure.REFUND) : 0);
    return payout == 0
        || MailSums.withAnyOf(Set.of(payout), automaticRefunds, 1)
            .contains(shown.sum(Figure.REFUND));
  }

  /** Returns all sums that the members can have had from the mail's cause until its delivery. */
  private Set<Sums> states(List<ModelPayer> members) {
    var steps = house.history.stepsOf(members);
    var instants = new TreeSet<>(Set.of(mail.causeMs()));
    steps.forEach(step -> instants.add(Math.max(mail.causeMs(), step.fromMs())));
    var states = new LinkedHashSet<Sums>();
    // The cancellation of a show reaches its bookings one by one.
    for (var lost : subsetsOf(members.stream().filter(MailBalance::mayBeCancelled).toList())) {
      if (lost.contains(subject) || !mail.kind().equals("cancelled") || !mayBeCancelled(subject)) {
        instants
            .headSet(mail.deliveryMs(), true)
            .forEach(timeMs -> states.addAll(statesAt(timeMs, steps, members, lost)));
      }
    }
    return states;
  }

  private static boolean mayBeCancelled(ModelPayer payer) {
    return payer instanceof ModelBooking booking && booking.show.wasAsked(ModelShow.Kind.CANCEL);
  }

  /** A step that is under way may have happened. It has, if nothing else can be the cause. */
  private Set<Sums> statesAt(
      long timeMs, List<Step> steps, List<ModelPayer> members, List<ModelPayer> lost) {
    var causes =
        steps.stream()
            .filter(step -> step.untilMs() >= mail.causeMs() && mayBeTheCause(step))
            .toList();
    var states = Set.of(new Sums(0, members.stream().mapToLong(each -> each.lateMoney).sum(), 0));
    for (var step : steps) {
      if (step.fromMs() <= timeMs) {
        var change = step.of(members).minus(new Sums(step.of(lost).value(), 0, 0));
        boolean isCertain = step.untilMs() < timeMs || causes.equals(List.of(step));
        var next = new LinkedHashSet<Sums>(isCertain ? Set.of() : states);
        states.forEach(sums -> next.add(sums.plus(change)));
        states = next;
      }
    }
    return states;
  }

  /** A mail with tickets needs no step as its cause, since it may be sent again. */
  private boolean mayBeTheCause(Step step) {
    var moved = new Sums(0, mail.text().sum(Figure.RECEIVED), mail.text().sum(Figure.PAID_OUT));
    return step.fromMs() <= mail.causeMs()
        && (mail.isOfPayment()
            ? step.changes().containsValue(moved)
            : mail.kind().matches("refund|correction|subscription")
                && step.changes().containsKey(subject));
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
