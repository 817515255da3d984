package dev.usher.house.model;

import dev.usher.house.model.MailText.Figure;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelPurchase.Told;
import dev.usher.house.model.ModelShow.Deadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All shows and bookings of a simulation. People enter what they asked for and what they were told.
 * When all is quiet, it is compared with Usher, the provider and the mailboxes.
 */
public final class HouseModel {
  /** A ticket as Usher lists it. */
  public record Listed(
      String seat, long price, long credited, boolean isReturned, boolean isAdmitted) {}

  /**
   * A booking's payments in the provider's own books.
   *
   * @param back refunds that have succeeded, and disputes that the house has lost
   * @param pastUsher the refunds of staff, which are owed even if they fail, and what disputes have
   *     cost
   */
  public record AtProvider(long captured, long back, long pastUsher) {
    public static final AtProvider NONE = new AtProvider(0, 0, 0);

    public AtProvider plus(AtProvider other) {
      return new AtProvider(
          captured + other.captured, back + other.back, pastUsher + other.pastUsher);
    }
  }

  private final LongSupplier clock;
  private final List<ModelShow> shows = new ArrayList<>();
  private final SequencedMap<String, ModelBooking> bookings = new LinkedHashMap<>();

  private final SequencedMap<String, ModelOrder> orders = new LinkedHashMap<>();
  private final ModelVouchers vouchers;
  private final SequencedMap<String, ModelCustomer> customers = new LinkedHashMap<>();
  private final SequencedMap<String, ModelImport> imports = new LinkedHashMap<>();
  private final Set<String> erasedUsers = new HashSet<>();

  /** By email address, for those whose language staff have entered. */
  private final Map<String, String> languages = new HashMap<>();

  /** Whether invitations are being made or ended, which the model may not know yet. */
  public boolean isRenewing;

  /** What staff have taken less what they have paid, by the method. */
  final Map<String, Long> takings = new TreeMap<>();

  /** Their buyers do not know the outcome. */
  private final List<ModelPurchase> open = new ArrayList<>();

  private long moment;

  /**
   * @param clock milliseconds since 1970
   */
  public HouseModel(LongSupplier clock) {
    this.clock = clock;
    this.vouchers = new ModelVouchers(clock);
  }

  /** Orders what people ask for and are told. */
  public long nextMoment() {
    return ++moment;
  }

  public ModelShow addShow(
      String name, ModelShow.Tariff tariff, boolean keepsFee, Map<Deadline, Long> times) {
    shows.add(new ModelShow(name, tariff, keepsFee, times, this::nextMoment));
    return shows.getLast();
  }

  public List<ModelShow> shows() {
    return shows;
  }

  public Collection<ModelBooking> bookings() {
    return bookings.values();
  }

  public Optional<ModelBooking> booking(String name) {
    return Optional.ofNullable(bookings.get(name));
  }

  List<ModelAgreement> agreements(String series) {
    return bookings().stream()
        .flatMap(each -> each.agreement.stream())
        .filter(each -> each.series.equals(series))
        .distinct()
        .toList();
  }

  /** Whether a subscriber has one of the seats, even without any ticket for it. */
  public boolean isAgreed(String series, Collection<String> seats) {
    return agreements(series).stream()
        .anyMatch(each -> each.stands() && !Collections.disjoint(each.seats.keySet(), seats));
  }

  /** The series that a user subscribes to. */
  public Stream<String> subscribedSeries(String user) {
    return bookingsOf(user).stream()
        .flatMap(each -> each.agreement.stream())
        .filter(each -> each.isSold() && !each.hasLostItsSeats())
        .map(each -> each.series);
  }

  public ModelOrder add(ModelOrder order) {
    orders.put(order.name, order);
    if (isErased(order.customer())) {
      order.mailMayBeMissing();
    }
    return order;
  }

  public Collection<ModelOrder> orders() {
    return orders.values();
  }

  public void add(ModelCustomer customer) {
    customers.put(customer.user, customer);
    reads(customer.address, customer.profile.language());
  }

  public Collection<ModelCustomer> customers() {
    return customers.values();
  }

  public Optional<ModelCustomer> customer(String user) {
    return Optional.ofNullable(customers.get(user));
  }

  /** The customer first, then those that are merged into it. */
  public List<ModelCustomer> withDuplicates(ModelCustomer customer) {
    return Stream.concat(
            Stream.of(customer),
            customers().stream()
                .filter(each -> each.mergedInto.equals(Optional.of(customer)))
                .sorted(Comparator.comparingInt(each -> each.mergeNumber)))
        .toList();
  }

  /** Duplicates fill the empty fields and add their notes. */
  public ModelCustomer.Profile shownProfile(ModelCustomer customer) {
    var all = withDuplicates(customer);
    Function<Function<ModelCustomer.Profile, String>, String> first =
        field ->
            all.stream()
                .map(each -> field.apply(each.profile))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    return new ModelCustomer.Profile(
        first.apply(ModelCustomer.Profile::displayName),
        customer.profile.language(),
        first.apply(ModelCustomer.Profile::postalAddress),
        first.apply(ModelCustomer.Profile::telephone),
        all.stream()
            .filter(each -> each.equals(customer) || !each.isNoteRemoved)
            .map(each -> each.profile.note())
            .filter(note -> !note.isEmpty())
            .distinct()
            .collect(Collectors.joining("\n")));
  }

  /** All mail to the address must be in that language. */
  public void reads(String address, String language) {
    languages.put(address, language);
  }

  /** From the request for an erasure on, no mail to the user is demanded. */
  public void erase(String user) {
    erasedUsers.add(user);
    bookingsOf(user).forEach(booking -> booking.mail.mayBeMissing());
    ordersOf(user).forEach(ModelOrder::mailMayBeMissing);
  }

  public boolean isErased(String user) {
    return erasedUsers.contains(user);
  }

  /** The purchases that a user had at the one address go to the other from now on. */
  public void readdress(String user, String from, String to) {
    bookingsAt(user, from).forEach(booking -> booking.mail.readdress(to));
    ordersOf(user).forEach(order -> order.readdress(from, to));
  }

  /**
   * @param user empty for a guest of the counter, who is the only one with this address
   */
  public List<ModelBooking> bookingsAt(String user, String address) {
    var all = bookings().stream().filter(each -> each.mail.buyer().equals(address)).toList();
    // A list of subscribers names such a guest, but only for the dates of the series.
    boolean isOfTheCounter =
        user.isEmpty()
            || all.stream().anyMatch(each -> each.user().isEmpty() && each.owner().equals(user));
    return all.stream()
        .filter(each -> isOfTheCounter || each.user().equals(user) || each.owner().equals(user))
        .toList();
  }

  public List<ModelOrder> ordersOf(String user) {
    return orders().stream().filter(order -> order.customer().equals(user)).toList();
  }

  public void add(ModelImport file) {
    imports.put(file.name(), file);
  }

  /** With those that were taken back. */
  public Collection<ModelImport> imports() {
    return imports.values();
  }

  /** The balance of the statement's account for the old system. */
  public long oldSystem() {
    return vouchers.imported()
        + bookings().stream()
            .filter(ModelBooking::isImported)
            .mapToLong(each -> each.total() - each.worth() - each.paidBackElsewhere)
            .sum();
  }

  public ModelVouchers vouchers() {
    return vouchers;
  }

  /**
   * @param method as in the ledger
   */
  public void took(String method, long amount) {
    takings.merge(method, amount, Long::sum);
  }

  /** Those that share their money with it, and itself. */
  public Stream<ModelPayer> chainOf(ModelPayer payer) {
    return payers().filter(each -> each.origin.equals(payer.origin));
  }

  /** Returns the other bookings that one purchase and user have had for a booking's show. */
  public List<ModelBooking> restOfNight(ModelBooking booking) {
    return bookingsOf(booking.show).stream()
        .filter(each -> !each.equals(booking) && each.origin.equals(booking.origin))
        .filter(each -> each.user().equals(booking.user()))
        .toList();
  }

  /**
   * The bookings whose links a theft of this purchase's mail ends, with the person's reservations.
   */
  public List<ModelBooking> withLinksOf(ModelPayer stolen) {
    var purchase = chainOf(stolen).toList();
    var users = personOf(stolen);
    return bookings().stream()
        .filter(each ->
            purchase.contains(each)
                || (each.isReserved()
                    && (users.contains(each.user())
                        || purchase.stream()
                            .anyMatch(other ->
                                other instanceof ModelBooking booking
                                    && each.hasBuyerOf(booking)))))
        .toList();
  }

  /** The buyer and the users that are merged with it; none if the model does not know the buyer. */
  public List<String> personOf(ModelPayer payer) {
    var user =
        switch (payer) {
          case ModelBooking booking -> booking.owner();
          case ModelOrder order -> order.user().isEmpty() ? order.customer() : order.user();
        };
    return customer(user)
        .map(found -> withDuplicates(found.root()).stream().map(each -> each.user).toList())
        .orElse(user.isEmpty() ? List.of() : List.of(user));
  }

  /**
   * Whether money that has paid for the voucher may be gone. The model learns in the evening whose
   * credit one is.
   */
  public boolean mayBeBlocked(String voucher) {
    var makers = payers().filter(payer -> payer.newVouchers().containsKey(voucher)).toList();
    return !vouchers.isByStaff(voucher)
        && (makers.isEmpty() ? payers() : makers.stream().flatMap(this::chainOf))
            .anyMatch(payer -> !payer.isUntouchedAtProvider());
  }

  public Optional<ModelPayer> payer(String name) {
    return Optional.<ModelPayer>ofNullable(orders.get(name)).or(() -> booking(name));
  }

  /** Returns all orders and bookings, in groups that share their money. */
  Collection<List<ModelPayer>> chains() {
    return payers()
        .collect(
            Collectors.groupingBy(ModelPayer::account, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  Stream<ModelPayer> payers() {
    return Stream.concat(orders().stream(), bookings().stream());
  }

  /**
   * @param address for its mail; empty for none
   */
  public ModelPurchase begin(ModelShow show, Channel channel, String user, String address) {
    return new ModelPurchase(show, channel, user, address, nextMoment(), clock);
  }

  /** Its buyer has gone without an answer, so it may become a booking. */
  public void leaveOpen(ModelPurchase purchase) {
    open.add(purchase);
  }

  /** Its buyer has learnt the outcome after all. */
  public void close(ModelPurchase purchase) {
    open.remove(purchase);
  }

  /** Once all payments have ended. */
  public void closeAll() {
    open.clear();
  }

  public ModelBooking sold(ModelPurchase purchase, String name, List<Told> tickets) {
    purchase.checkNew(name, tickets);
    var booking = new ModelBooking(name, purchase, tickets, this::nextMoment);
    Expect.that(bookings.putIfAbsent(name, booking) == null, "%s was sold twice", name);
    if (isErased(purchase.user)) {
      booking.mail.mayBeMissing();
    }
    return booking;
  }

  /** A booking that nobody was told of must be that of a buyer who went away. */
  public ModelBooking found(String name, String user, String code, List<Told> tickets) {
    var purchase =
        open.stream()
            .filter(
                each -> each.channel == Channel.COUNTER ? user.isEmpty() : each.user.equals(user))
            .filter(each -> name.startsWith(each.show.name() + "/"))
            .findFirst()
            .orElseThrow(() ->
                new AssertionError(
                    name + " exists, though " + user + " was told that it failed, or never asked"));
    open.remove(purchase);
    purchase.useCode(code);
    return sold(purchase, name, tickets);
  }

  public boolean hasOpenPurchase(String user) {
    return open.stream().anyMatch(each -> each.user.equals(user))
        || orders().stream().anyMatch(order -> order.isOpen() && order.customer().equals(user));
  }

  /** Whether there can be credit that is not paid out. An order that is under way may make some. */
  public boolean hasExchangedASubscriptionForCredit() {
    return orders().stream().anyMatch(ModelOrder::mayGiveCreditForASubscription);
  }

  /**
   * The terms of an exchange at the counter.
   *
   * @param surcharge what the customer is asked to add
   */
  public record Deal(boolean isWaived, boolean keepsTerms, long surcharge) {}

  public ModelBooking exchanged(
      ModelBooking old,
      List<ModelTicket> given,
      ModelPurchase purchase,
      String name,
      List<Told> tickets,
      Deal deal) {
    long paid = deal.surcharge();
    long fees =
        given.stream()
            .mapToLong(ModelTicket::feeLeft)
            .filter(fee -> fee > 0)
            .limit(tickets.stream().filter(each -> each.price() > 0).count())
            .sum();
    if (deal.keepsTerms()) {
      Expect.equal(
          tickets.stream().map(Told::kind).toList(),
          given.stream().map(ModelTicket::kind).toList(),
          "the kinds that %s has kept",
          name);
    }
    var values = new LinkedHashMap<ModelTicket, Long>();
    given.forEach(each -> values.put(each, each.value() - each.feeLeft()));
    long value = old.exchanged(given, purchase.show.equals(old.show));
    var booking = sold(purchase, name, tickets);
    booking.payer = Optional.of(old);
    booking.follows(old);
    ModelTicket.handOn(old.inOrder(given), booking.tickets);
    var totals =
        purchase.exchangeTotals(tickets, old, values, deal.keepsTerms()).stream()
            .map(total -> deal.isWaived() ? Math.min(total + fees, value) : total + fees)
            .toList();
    Expect.that(
        totals.contains(booking.total()),
        "%s costs %d, not one of %s",
        name,
        booking.total(),
        totals);
    Expect.equal(
        paid,
        Math.max(0, booking.total() - value),
        "what was paid for the exchange of %s",
        old.name);
    old.mail.expectExchange(Math.max(0, value - booking.total()), booking.mail);
    if (old.isOnInvoice) {
      // If the invoice is paid during the exchange, that money lowers the new one.
      old.mail.sums.credited(value);
    }
    booking.origin = old.origin;

    booking.paidAtCounter(paid);
    return booking;
  }

  public void compareTickets(ModelBooking booking, List<Listed> listed) {
    var expected =
        booking.tickets.stream()
            .map(ticket ->
                new Listed(
                    ticket.seat,
                    ticket.price,
                    ticket.price - booking.valueOf(ticket),
                    ticket.isReturned || booking.show.isCancelled(),
                    ticket.isAdmitted()))
            .map(ticket ->
                ticket.isReturned()
                    ? new Listed(ticket.seat(), ticket.price(), ticket.credited(), true, false)
                    : ticket)
            .collect(Collectors.toSet());
    Expect.equal(Set.copyOf(listed), expected, "the list of tickets of %s", booking.name);
    for (var ticket : booking.tickets) {
      Expect.that(ticket.admissions <= 1, "%s of %s was admitted twice", ticket, booking.name);
      Expect.that(
          !ticket.isAdmitted() || !ticket.isReturnedByBuyer,
          "%s of %s was both used and given back",
          ticket,
          booking.name);
    }
  }

  /** A return gives no use back, but the end of a reservation does. */
  public Map<String, Integer> usesOfCodes(ModelShow show) {
    var perCode = new TreeMap<String, Integer>();
    for (var booking : bookingsOf(show)) {
      int uses =
          booking.isReserved() ? booking.seated(clock.getAsLong()).size() : booking.tickets.size();
      booking.promoCode().ifPresent(code -> perCode.merge(code, uses, Integer::sum));
    }
    return perCode;
  }

  /** No seat has two owners, and the limits for codes and buyers hold. */
  public void compareSeats(ModelShow show, Set<String> booked) {
    var owners = new TreeMap<String, String>();

    var perBuyer = new TreeMap<String, Integer>();
    for (var booking : bookingsOf(show)) {
      for (var ticket : booking.seated(clock.getAsLong())) {
        var other = owners.put(ticket.seat, booking.name);
        Expect.that(other == null, "%s and %s both have the seat %s", other, booking.name, ticket);
        perBuyer.merge(booking.user(), booking.isOnline() ? 1 : 0, Integer::sum);
      }
    }
    Expect.equal(
        new TreeSet<>(booked), owners.keySet(), "the set of booked seats of %s", show.name());
    usesOfCodes(show)
        .forEach((code, uses) ->
            Expect.that(
                uses <= show.promos().get(code).limit(),
                "%s of %s was used %d times",
                code,
                show.name(),
                uses));
    perBuyer.forEach((user, seats) ->
        Expect.that(
            seats <= ModelShow.SEATS_PER_BUYER || !ModelShow.limitsBuyers(show.name()),
            "%s has %d seats of %s",
            user,
            seats,
            show.name()));
  }

  /**
   * G25, G28: everybody has paid what their tickets, gifts and donations are still worth, and has
   * got the rest back. Money that left at the provider counts towards a later credit, but not
   * towards an earlier one.
   *
   * @param cards by the name of the booking or order
   */
  public void compareMoney(Map<String, AtProvider> cards) {
    cards.forEach((name, card) ->
        Expect.that(
            payer(name).isPresent() || card.captured() == 0,
            "%s was charged %d without a booking",
            name,
            card.captured()));
    chains()
        .forEach(chain -> {
          long kept = 0;
          long taken = 0;
          for (var payer : chain) {
            var card = cards.getOrDefault(payer.name, AtProvider.NONE);
            payer.checkCharge(card.captured());
            kept += payer.reservedValue() > 0 ? 0 : payer.given(card) - payer.gotBack(card);
            taken += card.pastUsher();
          }
          long worth = chain.stream().mapToLong(ModelPayer::worth).sum();

          Expect.that(
              kept <= worth && kept >= worth - taken,
              "the house has kept %d of %s, which are worth %d",
              kept,
              chain.stream().map(ModelPayer::name).toList(),
              worth);
        });
  }

  public void compareMail(
      Map<String, List<ModelMail.Delivered>> byBookingId, Predicate<String> isReachable) {
    var left = new TreeMap<>(byBookingId);
    bookings().forEach(each -> each.mail.receive(mailsOf(each, byBookingId)));
    for (var booking : bookings()) {
      var id = booking.name.substring(booking.name.lastIndexOf('/') + 1);
      var mailed = byBookingId.getOrDefault(id, List.of());
      left.remove(id);
      booking.mail.check(mailed, isReachable, this);
      compareDebts(booking, mailed);
    }
    // A payment that was under way when its show was cancelled gets that notice too.
    left.values()
        .removeIf(mails -> mails.stream().allMatch(mail -> mail.kind().equals("cancelled")));
    Expect.that(left.isEmpty(), "mail went out about bookings that do not exist: %s", left);
  }

  private static List<ModelMail.Delivered> mailsOf(
      ModelPayer payer, Map<String, List<ModelMail.Delivered>> byId) {
    return byId.getOrDefault(payer.name.substring(payer.name.lastIndexOf('/') + 1), List.of());
  }

  /**
   * Each payment that Settle has taken, or staff have taken back, causes one mail, about any member
   * of its purchases. So does an invoice that is sent again, unless it replaces one that waits.
   */
  public void comparePaymentMails(
      Map<String, List<ModelMail.Delivered>> byId, Predicate<String> isReachable) {
    for (var chain : chains()) {
      ToLongFunction<String> count =
          kind ->
              chain.stream()
                  .flatMap(each -> mailsOf(each, byId).stream())
                  .filter(mail -> mail.kind().equals(kind))
                  .map(ModelMail.Delivered::id)
                  .distinct()
                  .count();
      int asked = chain.stream().mapToInt(each -> each.invoicesSent).sum();
      long invoices = count.applyAsLong("invoice");
      Expect.that(
          invoices <= asked
              && (invoices > 0
                  || asked == 0
                  || !chain.stream().allMatch(each -> each.getsMail(isReachable))),
          "%s have %d mails for %d invoices that were sent again",
          chain.stream().map(ModelPayer::name).toList(),
          invoices,
          asked);
      int payments =
          chain.stream()
              .filter(each -> !each.isWithoutMail())
              .mapToInt(each -> each.settlements.size())
              .sum();
      long mails = count.applyAsLong("payment");
      Expect.that(
          mails == payments
              || (mails < payments && !chain.stream().allMatch(each -> each.getsMail(isReachable))),
          "%s have %d mails for %d payments",
          chain.stream().map(ModelPayer::name).toList(),
          mails,
          payments);
    }
  }

  /** The language of the mails of a booking or an order, and their vouchers and failed refunds. */
  public void compareDebts(ModelPayer payer, List<ModelMail.Delivered> mailed) {
    for (var mail : mailed) {
      var made = new HashMap<>(payer.newVouchers());
      if (mail.kind().equals("refund")) {
        // The mail of a return for credit has the voucher, although that belongs to the payer.
        chainOf(payer).forEach(each -> made.putAll(each.newVouchers()));
      }
      // A mail has a voucher's balance at the time, which is 0 after its return.
      boolean areUnspent =
          orders().stream()
              .allMatch(order -> Collections.disjoint(order.spent.keySet(), made.keySet()));
      Expect.that(
          !languages.containsKey(mail.to())
              || mail.text().isGerman() == languages.get(mail.to()).equals("de"),
          "the mail %s is not in the language of %s",
          mail.id(),
          mail.to());
      var values = mail.text().amounts(Figure.VOUCHER).stream().filter(left -> left != 0).toList();
      Expect.that(
          !areUnspent
              || values.stream()
                  .allMatch(left -> made.containsValue(left) || payer.formerGifts.contains(left)),
          "the mail %s has vouchers of %s, not of %s",
          mail.id(),
          values,
          made);
      if (mail.kind().equals("owed") && payer.hasPlainMoney()) {
        var refunds = chainOf(payer).flatMap(each -> each.refunds.stream()).toList();
        var owed = mail.text().amounts(Figure.REFUND);
        // The mail adds up those that have failed.
        var sums = new HashSet<Long>();
        for (long refund : refunds) {
          sums.addAll(sums.stream().map(sum -> sum + refund).toList());
          sums.add(refund);
        }
        Expect.that(
            !owed.isEmpty() && sums.containsAll(owed),
            "the mail %s owes %s of the refunds %s",
            mail.id(),
            owed,
            refunds);
      }
    }
  }

  private Stream<ModelBooking> ownBookings() {
    return bookings().stream().filter(booking -> !booking.isImported());
  }

  /** Returned ones included. */
  public long ticketsPaid() {
    return ownBookings().filter(ModelBooking::isPaid).mapToLong(each -> each.tickets.size()).sum();
  }

  public List<ModelBooking> bookingsOf(ModelShow show) {
    return bookings().stream().filter(booking -> booking.show.equals(show)).toList();
  }

  public List<ModelBooking> bookingsOf(String user) {
    return bookings().stream().filter(booking -> booking.owner().equals(user)).toList();
  }
}
