package dev.usher.house.model;

import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.model.ModelShow.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A booking, and the rules for what happens to it after the sale. Its changes follow each other,
 * one {@link Errand} at a time, in which two people may act at once. Scans, and what happens to its
 * show or at the provider, can overlap them.
 */
public final class ModelBooking extends ModelPayer {
  /** From somebody's first call about the booking to the last answer. */
  public final class Errand implements AutoCloseable {
    private final boolean changes;
    private final boolean beganAlone = errands == 0;
    private final long begunAt = moments.getAsLong();
    private final long begunMs = purchase.clock.getAsLong();

    private Errand(boolean changes) {
      this.changes = changes;
      errands++;
      lastErrandAt = begunAt;
      isTaken |= changes;
      visits += changes ? 0 : 1;
    }

    /** If not, several outcomes may be right. */
    public boolean wasAlone() {
      return beganAlone && lastErrandAt == begunAt && !show.wasAsked(Kind.CANCEL);
    }

    @Override
    public void close() {
      errands--;
      isTaken &= !changes;
      if (!changes) {
        visits--;
        lastVisitEndedAt = moments.getAsLong();
      }
    }
  }

  final ModelShow show;
  final ModelPurchase purchase;
  final long soldAt;
  List<ModelTicket> tickets;
  final ModelMail mail;
  private final LongSupplier moments;
  private int errands;
  private long lastErrandAt;
  private int visits;
  private long lastVisitEndedAt;
  private boolean isTaken;

  private boolean isPart;
  private boolean isTakenBack;
  private String listedUser = "";
  Optional<ModelBill> bill = Optional.empty();
  long paidBackElsewhere;

  /** The number that staff have noted with the reservation. */
  public String telephone = "";

  boolean isPaid;
  long payByMs = Long.MAX_VALUE;

  boolean isOnInvoice;

  /** By how much corrected kinds have changed its total. */
  long kindChange;

  private long beforeSurcharges = Long.MAX_VALUE;

  private boolean hasCorrectedKind;

  /** It is a date of a subscription, or one has paid for it. */
  boolean isExchangeOnly;

  /** Its series, or that of the tickets that have paid for it. */
  String markedSeries;

  /** Empty unless it has a {@link #markedSeries}. */
  Optional<ModelAgreement> agreement = Optional.empty();

  /** Whether it was moved to another show, or tickets were exchanged online or for another show. */
  boolean hasChangedNight;

  /** A returned ticket has given its seat up, so its category is no longer that of its sale. */
  boolean hasSwappedSeats;

  ModelBooking(
      String name, ModelPurchase purchase, List<ModelPurchase.Told> told, LongSupplier moments) {
    super(name);
    this.show = purchase.show;
    this.purchase = purchase;
    this.moments = moments;
    this.soldAt = moments.getAsLong();
    this.tickets = told.stream().map(ticket -> new ModelTicket(ticket)).toList();
    this.mail = new ModelMail(this);
    this.isExchangeOnly = purchase.isShare();
    this.markedSeries = purchase.series;
  }

  public ModelShow show() {
    return show;
  }

  /** Empty if the customer is unknown. */
  public String user() {
    return purchase.user;
  }

  /** As {@link #user}, or the guest that Usher has made for it, once somebody has seen that. */
  public String owner() {
    return user().isEmpty() ? listedUser : user();
  }

  public void isListedFor(String user) {
    listedUser = user;
  }

  boolean hasCustomerOf(ModelBooking other) {
    return equals(other)
        || (!user().isEmpty() && user().equals(other.user()))
        || (!purchase.address.isEmpty() && purchase.address.equals(other.purchase.address));
  }

  boolean hasBuyerOf(ModelBooking other) {
    return hasCustomerOf(other) || (bill.isPresent() && bill.equals(other.bill));
  }

  /** Empty unless it is a date of a subscription. */
  public String series() {
    return purchase.series;
  }

  public Optional<ModelBill> bill() {
    return bill;
  }

  public ModelMail mail() {
    return mail;
  }

  public List<ModelTicket> tickets() {
    return tickets;
  }

  /** Those that were not returned; a cancelled show leaves them here. */
  public List<ModelTicket> ticketsLeft() {
    return tickets.stream().filter(ticket -> !ticket.isReturned).toList();
  }

  @Override
  public boolean isPaid() {
    return isPaid;
  }

  public boolean isReserved() {
    return !isPaid && payByMs != Long.MAX_VALUE;
  }

  /** Whether it is a reservation that can still be paid. */
  public boolean isOpen() {
    return isReserved() && !seated(purchase.clock.getAsLong()).isEmpty();
  }

  /** Whether it is a reservation that nobody has paid or cancelled before its deadline. */
  public boolean hasLapsed() {
    return isReserved() && !ticketsLeft().isEmpty() && purchase.clock.getAsLong() >= payByMs;
  }

  public boolean wasReserved() {
    return payByMs != Long.MAX_VALUE
        || (!isPaid && purchase.channel == ModelPurchase.Channel.COUNTER);
  }

  /** Whether it has the prices of a lapsed reservation, which may no longer be listed. */
  public boolean isSoldLate() {
    return purchase.isLate;
  }

  public boolean isOnline() {
    return purchase.isOnline();
  }

  public boolean isTaken() {
    return isTaken;
  }

  public boolean isPart() {
    return isPart;
  }

  /** Returns what the order still pays for. A surcharge pays for the rest. */
  long neededOfOrder() {
    return Math.min(worth(), beforeSurcharges);
  }

  @Override
  public long worth() {
    return tickets.stream().mapToLong(this::valueOf).sum();
  }

  /** A booking that ends during its capture is voided, or refunded if that is too late. */
  @Override
  void checkCharge(long captured) {
    Expect.equal(
        captured, isPaid || captured > 0 ? charge() : 0, "what the card was charged for %s", name);
  }

  @Override
  long charge() {
    return !isPart
            && !isPaidAtSite()
            && (isOnline() || purchase.channel == ModelPurchase.Channel.LINK)
        ? total() - kindChange
        : 0;
  }

  /** Returns its worth as if its show were not cancelled. */
  long worthUnlessCancelled() {
    return isPaid ? valueOf(tickets) : 0;
  }

  @Override
  public long reservedValue() {
    return isOpen() ? valueOf(ticketsLeft()) : 0;
  }

  public long total() {
    return tickets.stream().mapToLong(ticket -> ticket.price).sum();
  }

  /** For a change; only while it is not {@linkplain #isTaken taken}. */
  public Errand take() {
    Expect.that(!isTaken, "two changes of %s overlap in the simulator", name);
    return new Errand(true);
  }

  /** For a scan or a look, at any time. */
  public Errand visit() {
    return new Errand(false);
  }

  public boolean isSoldSince(long moment) {
    return soldAt > moment;
  }

  public boolean wasVisitedSince(long moment) {
    return visits > 0 || lastVisitEndedAt > moment;
  }

  public boolean hasChanged() {
    return mayHaveBeenBlocked()
        || tickets.stream()
            .anyMatch(ticket -> ticket.isCredited() || ticket.hasMoved || !ticket.friend.isEmpty());
  }

  public boolean hasExchanged() {
    return tickets.stream().anyMatch(ticket -> ticket.isExchanged);
  }

  @Override
  public boolean isOnInvoice() {
    return isOnInvoice;
  }

  public boolean isExchangeOnly() {
    return isExchangeOnly;
  }

  public String markedSeries() {
    return markedSeries;
  }

  public boolean hasFreeChange() {
    return isExchangeOnly
        && !ModelShow.runOf(show.name()).isEmpty()
        && !markedSeries.equals(ModelShow.SERIES_WITHOUT_FREE_CHANGE);
  }

  /** It belongs to the subscription of the booking that it replaces, if that has one. */
  void follows(ModelBooking old) {
    isExchangeOnly = old.isExchangeOnly;
    markedSeries = old.markedSeries;
    old.agreement.ifPresent(agreed -> agreed.add(this));
  }

  /** Returns some of its tickets in the order in which it lists them. */
  List<ModelTicket> inOrder(List<ModelTicket> some) {
    return tickets.stream().filter(some::contains).toList();
  }

  boolean hasPaidTickets() {
    return isPaid && !ticketsLeft().isEmpty() && !show.isCancelled();
  }

  SortedMap<String, String> kindsBySeat() {
    var kinds = new TreeMap<String, String>();
    ticketsLeft().forEach(each -> kinds.put(each.seat, each.kind));
    return kinds;
  }

  public long payByMs() {
    return payByMs;
  }

  public Optional<String> promoCode() {
    return purchase.promoCode();
  }

  /** It joins the other's purchase, and neither pays for the other. */
  public void addedTo(ModelBooking old) {
    origin = old.origin;
  }

  public void invoiced() {
    isOnInvoice = true;
    paid();
  }

  /** Call it before the request that takes its payment back. */
  public void mayBeNotPaid() {
    isOnInvoice = true;
  }

  /** A change with {@code pay_later} has made this booking, so it may have an invoice. */
  public void leftOpen(boolean isSurchargePaid) {
    isOnInvoice = true;
    if (!isSurchargePaid) {
      paidAtCounter = 0;
    }
  }

  @Override
  boolean getsMail(Predicate<String> isReachable) {
    return mail.mustArrive(isReachable);
  }

  public void paid() {
    handOut();
    mail.expect("tickets", mail.buyer());
  }

  void paidAtSite(long amount) {
    paidAtSite = amount;
    paid();
  }

  public boolean isPaidAtSite() {
    return paidAtSite > 0;
  }

  /** Its tickets come with the order's mail. */
  void paidBy(ModelOrder order) {
    isPart = true;
    origin = order.origin;
    payer = Optional.of(order);
    handOut();
  }

  public void paidElsewhere() {
    paidAtCounter += total();
    handOut();
  }

  /** With its import: nothing is owed, and nobody is told. */
  public void takenBack() {
    for (var ticket : tickets) {
      Expect.that(
          !ticket.wasUsed && !ticket.isReturned && !ticket.isCredited(),
          "%s of %s was used, and taken back",
          ticket,
          name);
      ticket.credited = ticket.price;
      ticket.isReturned = true;
      ticket.code = "";
    }
    isTakenBack = true;
    mail.mayBeMissing();
    paidBackElsewhere(total());
  }

  public boolean isTakenBack() {
    return isTakenBack;
  }

  /** The old system has paid it back. */
  public void paidBackElsewhere(long amount) {
    paidBackElsewhere += amount;
    paidBackOtherwise(amount);
  }

  /** Returns the label under which its sale is counted. */
  public String channel() {
    if (purchase.isExchange) {
      return "exchange";
    }
    return isOnline() ? "online" : "counter";
  }

  public boolean isImported() {
    return purchase.channel == ModelPurchase.Channel.IMPORT;
  }

  void handOut() {
    isPaid = true;
    mail.sums.paid();
    tickets.forEach(ticket -> ticket.heldSince = moments.getAsLong());
  }

  public void reserved(long untilMs) {
    kept(untilMs);
    billed();
  }

  /** It is reserved until then, and another reservation of its bill may have the mail. */
  public void kept(long untilMs) {
    payByMs = untilMs;
    mail.sums.reserved(untilMs);
  }

  /** It has the mail that asks its customer to pay. */
  public void billed() {
    mail.expectIf("reservation", this::isOpen);
  }

  /** A change that has overlapped another may have given it this deadline and a mail. */
  public void mayBeBilled(long untilMs) {
    mail.sums.reserved(untilMs);
    mail.allow("reservation", mail.buyer());
  }

  /** Staff have corrected the address of a reservation, which is confirmed again. */
  public void readdressedReservation(String address) {
    mail.readdress(address);
    billed();
  }

  /** Whether staff have noted this number with the reservation. */
  public boolean hasTelephone(String number) {
    return !number.isEmpty() && number.equals(telephone);
  }

  /** This reservation has become one for another show. */
  public void movedTo(ModelBooking next) {
    hasChangedNight = true;
    next.follows(this);
    ModelTicket.handOn(ticketsLeft(), next.tickets);
    next.bill = bill;
    next.telephone = telephone;
    endedUnpaid();
  }

  /** An order sells a reservation as it is. */
  void checkUnchanged(List<ModelPurchase.Told> told) {
    Expect.equal(
        told.stream().map(each -> each.seat() + " " + each.kind() + " " + each.price()).toList(),
        terms(),
        "G24: the tickets of the paid %s",
        name);
  }

  /** Old tickets pass their prices to new ones of their category and kind. The rest are a sale. */
  public void reseated(ModelPurchase change, List<ModelPurchase.Told> told) {
    var added = new ArrayList<>(told);
    for (var old : ticketsLeft()) {
      added.stream()
          .filter(each ->
              each.kind().equals(old.kind)
                  && ModelShow.categoryOf(each.seat()).equals(ModelShow.categoryOf(old.seat)))
          .findFirst()
          .ifPresent(heir -> {
            Expect.equal(heir.price(), old.price, "the price of %s in %s", heir, name);
            added.remove(heir);
          });
    }
    change.promo = purchase.promo;
    change.check(name, added);
    tickets = told.stream().map(ModelTicket::new).toList();
  }

  /** The sale of the reservation has released its other seats. */
  public void collected(List<ModelTicket> sold) {
    tickets = sold;
  }

  /** The booking has paid this reservation by card. */
  public void replacedBy(ModelBooking next) {
    Expect.equal(next.terms(), terms(), "what %s has taken from %s", next.name, name);
    next.purchase.promo = purchase.promo;
    next.telephone = telephone;
    endedUnpaid();
  }

  private List<String> terms() {
    return ticketsLeft().stream()
        .map(each -> each.seat + " " + each.kind + " " + each.price)
        .toList();
  }

  public void paidAtCounter(long amount) {
    paidAtCounter += amount;
    paid();
  }

  /** At the prices and with the code of its sale. Returns what the customer pays for it. */
  public long correctedKind(ModelTicket ticket, String kind, ModelPurchase.Told told) {
    Expect.that(
        told.kind().equals(kind) && !ticket.isReturned && ticket.credited == 0,
        "%s of %s was corrected to %s",
        ticket,
        name,
        told);
    purchase.check(name, List.of(told));
    long more = Math.max(0, told.price() - ticket.price);
    beforeSurcharges = neededOfOrder();
    kindChange += told.price() - ticket.price;
    hasCorrectedKind = true;
    ticket.kind = kind;
    ticket.price = told.price();
    ticket.discount = told.discount();
    paidLater(more);
    return more;
  }

  /** Its tickets admit nobody, for good. */
  private boolean isBlocked() {
    return isChargedBack || (isPart && total() > 0 && payer.orElseThrow().isChargedBack);
  }

  public Optional<ModelOrder> order() {
    return payer.filter(any -> isPart).map(ModelOrder.class::cast);
  }

  /** It has ended without money or a receipt. */
  public void endedUnpaid() {
    Expect.that(!isPaid, "%s was paid, and is said to be not", name);
    tickets.forEach(ticket -> ticket.isReturned = true);
  }

  /**
   * @param amount what the buyer was told they get
   */
  public void returnedByBuyer(Errand errand, List<ModelTicket> given, long amount) {
    for (var ticket : given) {
      Expect.that(
          ticket.friend.isEmpty() || show.wasAsked(Kind.CANCEL),
          "%s of %s was returned while a friend has it",
          ticket,
          name);
      ticket.isReturnedByBuyer = !show.wasAsked(Kind.CANCEL);
      Expect.that(
          !ticket.isReturnedByBuyer || !isExchangeOnly,
          "a subscriber has returned %s of %s",
          ticket,
          name);
    }
    checkInReturnPeriod(errand.begunMs);
    var moves = show.changes(Kind.MOVE);
    boolean mayHaveMoved = moves.stream().anyMatch(move -> move.doneAt > purchase.begunAt);
    boolean hasMoved =
        moves.stream().anyMatch(move -> move.askedAt > soldAt && move.doneAt < errand.begunAt);
    boolean keepsFee = show.keepsFee() && !hasMoved && !(mayHaveMoved && amount == valueOf(given));
    returned(given, keepsFee, amount);
  }

  /** No season lasts until the end of the period that a move gives. */
  void checkInReturnPeriod(long askedMs) {
    Expect.that(
        isExchangeOnly
            || show.wasAsked(Kind.CANCEL)
            || askedMs < show.latestMs(Deadline.RETURN_END),
        "the buyer gave tickets of %s back after the deadline",
        name);
  }

  /** How a credit is said to go back: all of it, and at the counter if it was paid there. */
  public void checkRefund(long credit, long refund, long payout) {
    if (hasPlainMoney() && !isOnInvoice && !show.wasAsked(Kind.CANCEL)) {
      Expect.equal(refund, credit, "the refund of %s", name);
      // A dearer kind of a ticket bought online is paid at a till, and only that goes back there.
      if (setsOff()) {
        Expect.that(payout <= refund, "%s pays %d out", name, payout);
      } else if (origin.equals(this) && !wantsCredit && isOnline() && hasCorrectedKind) {
        Expect.that(payout <= Math.min(refund, paidAtCounter), "%s pays %d out", name, payout);
      } else if (origin.equals(this) && !wantsCredit) {
        Expect.equal(payout, paidAtCounter > 0 ? refund : 0, "the payout of %s", name);
      }
    }
  }

  public void returned(List<ModelTicket> given, boolean keepsFee, long amount) {
    long expected = 0;
    for (var ticket : given) {
      Expect.that(!ticket.isReturned, "%s of %s was returned twice", ticket, name);
      long back = ticket.value() - (keepsFee ? ticket.feeLeft() : 0);
      ticket.credited += back;
      ticket.isReturned = true;
      expected += back;
    }
    if (show.wasAsked(Kind.CANCEL)) {
      // The show's cancellation may have come first, and then this changed nothing.
      mail.allow("refund", mail.buyer());
      mail.sums.creditsAreUnknown();
      friendsOf(given).forEach(friend -> mail.allow("withdrawn", friend));
    } else {
      Expect.equal(amount, expected, "the credit for returning %s of %s", given, name);
      friendsOf(given).forEach(friend -> mail.expect("withdrawn", friend));
      mail.expectRefund(amount);
    }
  }

  /**
   * Staff return tickets of this booking, and all of another one of its night, in one call. Friends
   * hold none of them.
   *
   * @param call makes the call, and returns what it has credited
   */
  public void returnedWith(List<ModelTicket> own, ModelBooking other, LongSupplier call) {
    var given = Stream.concat(own.stream(), other.ticketsLeft().stream()).toList();
    for (var each : List.of(this, other)) {
      each.mail.allow("refund", each.mail.buyer());
      each.mail.sums.credited(valueOf(each.inOrder(given)));
      each.mail.sums.credited(valueOf(given));
    }
    try {
      long amount = call.getAsLong();
      if (!show.wasAsked(Kind.CANCEL)) {
        Expect.equal(amount, valueOf(given), "the credit for the night of %s", name);
        mail.requireRefundUnlessToldBy(other.mail);
      }
    } finally {
      // The show's cancellation may have come before the call, or between its steps.
      if (show.wasAsked(Kind.CANCEL) || !other.hasPlainMoney() || !hasPlainMoney()) {
        List.of(this, other).forEach(each -> each.mail.sums.creditsAreUnknown());
      }
    }
    for (var ticket : given) {
      ticket.credited = ticket.price;
      ticket.isReturned = true;
    }
  }

  /**
   * @param each empty for all that is left
   */
  public void credited(List<ModelTicket> given, OptionalLong each, long amount) {
    long before = valueOf(given);
    given.forEach(ticket -> ticket.credited += each.orElse(ticket.value()));
    Expect.that(
        given.stream().allMatch(ticket -> ticket.value() >= 0),
        "%s of %s were credited beyond their price",
        given,
        name);
    Expect.equal(amount, before - valueOf(given), "the credit for %s of %s", given, name);
    mail.expectRefund(amount);
  }

  public void sent(List<ModelTicket> given, String friend) {
    mail.expect("sent", mail.holderOf(given.getFirst()));
    mail.expectWhileHeld("transfer", friend, issueAnew(given, ticket -> hand(ticket, friend)));
  }

  public void reissued(List<ModelTicket> given, boolean toBuyer) {
    if (toBuyer) {
      friendsOf(given).forEach(friend -> mail.expect("withdrawn", friend));
    }
    order().ifPresent(ModelOrder::mayBeMailedAgain);
    issueAnew(given, ticket -> hand(ticket, toBuyer ? "" : ticket.friend));
    mailHolders("reissue", given);
  }

  /** The address was wrong, so the buyer's unused tickets get new codes. */
  public void redirected(Errand errand, String address) {
    mail.expectWhileHeld("tickets", address, readdressed(errand, address));
  }

  /** Returns the tickets that have new codes. */
  public List<ModelTicket> readdressed(Errand errand, String address) {
    var own = gotNewCodes(errand.wasAlone());
    mail.readdress(address);
    return own;
  }

  /** Returns the buyer's own tickets. One that is admitted keeps its code. */
  public List<ModelTicket> gotNewCodes(boolean wasAlone) {
    mail.renewals++;
    var own = ticketsLeft().stream().filter(ticket -> ticket.friend.isEmpty()).toList();
    for (var ticket : own) {
      if (!wasAlone
          || show.wasAsked(Kind.CANCEL)
          || ticket.isAdmitted()
          || !isUntouchedAtProvider()) {
        ticket.code = "";
      }
      ticket.issueAnew();
    }
    return own;
  }

  /** It has followed another booking to the right address. */
  public void followed(String address) {
    mail.readdress(address);
  }

  /** A booking names a seat once, so a returned ticket gives its seat up for one that is left. */
  public void moved(List<ModelTicket> given, List<String> seats) {
    var left =
        given.stream()
            .map(ModelTicket::seat)
            .filter(seat -> !seats.contains(seat))
            .toList()
            .iterator();
    for (var ticket : tickets) {
      if (ticket.isReturned && seats.contains(ticket.seat)) {
        ticket.seat = left.next();
        hasSwappedSeats = true;
      }
    }
    given.forEach(ticket -> ticket.hasMoved = true);
    var next = seats.iterator();
    mailHolders("seat_move", issueAnew(given, ticket -> ticket.seat = next.next()));
  }

  private List<ModelTicket> issueAnew(List<ModelTicket> given, Consumer<ModelTicket> change) {
    for (var ticket : given) {
      Expect.that(!ticket.isReturned, "the returned %s of %s got a new code", ticket, name);
      ticket.issueAnew();
      change.accept(ticket);
    }
    return given;
  }

  private void hand(ModelTicket ticket, String friend) {
    if (!ticket.friend.equals(friend)) {
      ticket.friend = friend;
      ticket.heldSince = moments.getAsLong();
    }
  }

  /** Call it before all tickets are returned. */
  void tellFriendsOfTheEnd() {
    friendsOf(ticketsLeft()).forEach(friend -> mail.expect("withdrawn", friend));
  }

  private static Stream<String> friendsOf(List<ModelTicket> given) {
    return given.stream()
        .map(ticket -> ticket.friend)
        .filter(friend -> !friend.isEmpty())
        .distinct();
  }

  private void mailHolders(String kind, List<ModelTicket> given) {
    given.stream()
        .collect(Collectors.groupingBy(mail::holderOf, TreeMap::new, Collectors.toList()))
        .forEach((holder, held) -> mail.expectWhileHeld(kind, holder, held));
  }

  /**
   * The old side of an exchange. Returns the value that goes to the new tickets.
   *
   * @param isForThisShow the counter has exchanged them for other seats of the same show
   */
  long exchanged(List<ModelTicket> given, boolean isForThisShow) {
    long value = valueOf(given);
    for (var ticket : given) {
      Expect.that(
          !ticket.isReturned && ticket.friend.isEmpty(),
          "%s of %s was exchanged, though the buyer did not have it",
          ticket,
          name);
      ticket.credited = ticket.price;
      ticket.isReturned = true;
      ticket.isReturnedByBuyer = true;
      ticket.isExchanged = true;
    }
    hasChangedNight |= !isForThisShow;
    return value;
  }

  /** The reason that a gate shows must be one that holds. */
  public void refusedAtGate(Errand errand, ModelTicket ticket, String code, String reason) {
    boolean holds =
        switch (reason) {
          case "TICKET_ALREADY_REDEEMED" ->
              ticket.isAdmitted() || ticket.hasMoved || hasSwappedSeats;
          case "TICKET_CANCELLED" -> ticket.isReturned || ticket.hasMoved;
          case "TICKET_REPLACED" -> ticket.replacedCodes.contains(code) || hasSwappedSeats;
          case "RESOURCE_NOT_FOUND" -> ticket.hasMoved;
          case "TICKET_LOCKED" ->
              ticket.isExchanged || ticket.isAdmitted() || ticket.replacedCodes.contains(code);
          case "TICKET_DISPUTED", "TICKET_REFUNDED" -> !hasPlainMoney();
          default -> false;
        };
    Expect.that(
        holds || !errand.wasAlone(),
        "%s of %s is refused at the gate with '%s'",
        ticket,
        name,
        reason);
  }

  /** A gate has decided about a code. */
  public void scanned(Errand errand, ModelTicket ticket, String code, boolean isAdmitted) {
    boolean isValid =
        !ticket.isReturned
            && ticket.admissions == 0
            && !ticket.replacedCodes.contains(code)
            && !isBlocked();
    if (errand.wasAlone() && (isUntouchedAtProvider() || !isValid)) {
      Expect.equal(isAdmitted, isValid, "whether %s of %s is admitted", ticket, name);
    }
    Expect.that(
        !isAdmitted || !show.wasDoneBefore(Kind.CANCEL, errand.begunAt),
        "%s of %s was admitted to a cancelled show",
        ticket,
        name);
    Expect.that(!isAdmitted || !isTakenBack, "%s of %s was taken back, and admitted", ticket, name);
    ticket.wasUsed |= isAdmitted;
    ticket.admissions += isAdmitted ? 1 : 0;
  }

  /** What the house may keep of the ticket's price. */
  long valueOf(ModelTicket ticket) {
    return isPaid && !show.isCancelled() ? ticket.value() : 0;
  }

  private static long valueOf(List<ModelTicket> given) {
    return given.stream().mapToLong(ModelTicket::value).sum();
  }

  /** The tickets that keep others from their seats. */
  public List<ModelTicket> seated(long nowMs) {
    return show.isCancelled() || (!isPaid && nowMs >= payByMs) ? List.of() : ticketsLeft();
  }
}
