package dev.usher.document.statement;

import dev.usher.document.statement.LedgerAccount.Kind;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.TaxedAmount;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns the records of one seat group into postings. Each amount of a record is posted against
 * Customers. So is the change in the booking's balance that these amounts leave: a credit balance
 * is owed to the buyer, and a debit balance is a loss. So Customers is 0 after every record.
 *
 * <p>A day's postings follow from the records up to that day. They are the same in every period
 * that has the day, whatever happens later. For one thread.
 */
public final class PostingRules {
  /** An amount with the VAT in it. A debit is positive, and a credit negative. */
  private record Amount(long grossMinor, long vatMinor) {
    Amount plus(Amount other) {
      return new Amount(grossMinor + other.grossMinor, vatMinor + other.vatMinor);
    }
  }

  /** The sales of an event. They are in Advance sales until the day on which it starts. */
  private static final class Show {
    final Map<LedgerAccount, Long> netMinor = new HashMap<>();
    String currency = "";
    LocalDate startDay = LocalDate.EPOCH;
    boolean isAhead;

    Show copy() {
      var copy = new Show();
      copy.netMinor.putAll(netMinor);
      copy.currency = currency;
      copy.startDay = startDay;
      copy.isAhead = isAhead;
      return copy;
    }
  }

  private final ZoneId zone;
  private final Kind deferring;
  private final Consumer<Posting> postings;
  private final Map<String, Show> shows = new HashMap<>();

  /** The balances that are not 0, by event and booking id. A debit is positive. */
  private final Map<String, Long> bookingBalances = new HashMap<>();

  /**
   * @param deferring see {@link AccountNumbers#deferring}
   * @param postings receives the postings, not sorted by day
   */
  public PostingRules(ZoneId zone, Kind deferring, Consumer<Posting> postings) {
    this.zone = zone;
    this.deferring = deferring;
    this.postings = postings;
  }

  /** Returns rules that go on from the records that these have taken, without changing these. */
  public PostingRules copy(Consumer<Posting> laterPostings) {
    var copy = new PostingRules(zone, deferring, laterPostings);
    shows.forEach((eventId, show) -> copy.shows.put(eventId, show.copy()));
    copy.bookingBalances.putAll(bookingBalances);
    return copy;
  }

  /** Returns the number of events and bookings that are kept in memory. */
  public int size() {
    return shows.size() + bookingBalances.size();
  }

  /** Posts one record. Pass all records of the group, in their order and from the first. */
  public void add(LedgerRecord record) {
    var day = dayOf(record.getTimeMillis());
    var amounts = amountsOf(record);
    followShow(record, day, amounts);
    settleBooking(record, amounts);
    var currency = record.getEvent().getCurrency();
    amounts.forEach((account, amount) ->
        post(new Posting.Key(day, currency, account, Kind.CUSTOMERS.whole()), amount));
  }

  /** Posts the events that have started after their last record, up to this day. */
  public void finish(LocalDate lastDay) {
    shows.values().forEach(show -> startBy(show, lastDay));
  }

  /** The bookings that are owed money or have lost some. Each is kept in memory. */
  public int unsettledCount() {
    return bookingBalances.size();
  }

  private static Map<LedgerAccount, Amount> amountsOf(LedgerRecord record) {
    var amounts = new HashMap<LedgerAccount, Amount>();
    // An opening record is for tickets that were sold and paid before the ledger began.
    boolean isOpening = record.getType() == Type.TYPE_OPENING;
    for (var line : record.getLinesList()) {
      for (var price : List.of(line.getTicket(), line.getFee())) {
        if (isOpening || record.getImported()) {
          debit(amounts, Kind.OLD_SYSTEM.whole(), -price.getGrossMinor());
        } else if (price.getGrossMinor() != 0) {
          amounts.merge(
              salesAt(price),
              new Amount(-price.getGrossMinor(), -price.getVatMinor()),
              Amount::plus);
        }
      }
    }
    for (var money : record.getMoneyList()) {
      var account = isOpening ? Kind.OLD_SYSTEM.whole() : accountOf(money, record.getType());
      debit(amounts, account, money.getAmountMinor());
    }
    debit(amounts, Kind.INVOICES.whole(), record.getUnpaidChangeMinor());
    debit(amounts, Kind.DONATIONS.whole(), -record.getDonationMinor());
    return amounts;
  }

  private static void debit(Map<LedgerAccount, Amount> amounts, LedgerAccount account, long minor) {
    if (minor != 0) {
      amounts.merge(account, new Amount(minor, 0), Amount::plus);
    }
  }

  private static LedgerAccount salesAt(TaxedAmount price) {
    return new LedgerAccount(
        Kind.SALES,
        price.hasVatRate() ? TicketPrice.percent(price.getVatRate()) : LedgerAccount.NO_RATE);
  }

  private static LedgerAccount accountOf(MoneyMovement money, Type type) {
    return switch (money.getMethod()) {
      case METHOD_CARD, METHOD_LOST_PAYMENT ->
          new LedgerAccount(Kind.PROVIDER, movementAtProvider(money, type));
      case METHOD_CASH -> new LedgerAccount(Kind.CASH, money.getTillId());
      case METHOD_TERMINAL -> Kind.TERMINAL.whole();
      case METHOD_BANK_TRANSFER -> Kind.TRANSFERS.whole();
      case METHOD_SITE -> Kind.SITE.whole();
      case METHOD_VOUCHER -> Kind.VOUCHERS.whole();
      case METHOD_ORDER, METHOD_EXCHANGE, METHOD_SET_OFF -> Kind.CLEARING.whole();
      case METHOD_ELSEWHERE -> Kind.OLD_SYSTEM.whole();
      case METHOD_OTHER, METHOD_UNSPECIFIED, UNRECOGNIZED -> {
        // What staff give away or void was never money.
        var ofVoucher = money.getAmountMinor() > 0 ? Kind.GIVEN_AWAY : Kind.VOIDED;
        yield (type == Type.TYPE_VOUCHER ? ofVoucher : Kind.PAID_OUTSIDE).whole();
      }
    };
  }

  private static String movementAtProvider(MoneyMovement money, Type type) {
    if (type == Type.TYPE_DISPUTE_LOST || type == Type.TYPE_DISPUTE_WON) {
      return "disputes";
    }
    return money.getAmountMinor() < 0 || type == Type.TYPE_REFUND_FAILED ? "refunds" : "payments";
  }

  /** Adds the amounts that make the record's debits equal its credits. */
  private void settleBooking(LedgerRecord record, Map<LedgerAccount, Amount> amounts) {
    long change = -amounts.values().stream().mapToLong(Amount::grossMinor).sum();
    if (change == 0) {
      return;
    }
    var booking = record.getEvent().getEventId() + "/" + record.getBookingId();
    long after = bookingBalances.merge(booking, change, Long::sum);
    bookingBalances.remove(booking, 0L);
    long before = after - change;
    debit(amounts, Kind.OWED.whole(), Math.min(after, 0) - Math.min(before, 0));
    debit(amounts, Kind.LOSSES.whole(), Math.max(after, 0) - Math.max(before, 0));
  }

  /**
   * Moves an event's sales into or out of Advance sales. Every record has the event's start, so any
   * record may show that the event was moved.
   */
  private void followShow(LedgerRecord record, LocalDate day, Map<LedgerAccount, Amount> amounts) {
    var event = record.getEvent();
    var show = shows.computeIfAbsent(event.getEventId(), id -> new Show());
    startBy(show, day);
    show.currency = event.getCurrency();
    show.startDay = dayOf(event.getStartTimeMillis());
    setAhead(show, show.startDay.isAfter(day), day);
    amounts.forEach((account, amount) -> {
      if (account.kind() == Kind.SALES) {
        long net = amount.vatMinor() - amount.grossMinor();
        show.netMinor.merge(account, net, Long::sum);
        defer(show, day, account, show.isAhead ? net : 0);
      }
    });
  }

  private void startBy(Show show, LocalDate day) {
    if (!show.startDay.isAfter(day)) {
      setAhead(show, false, show.startDay);
    }
  }

  private void setAhead(Show show, boolean isAhead, LocalDate day) {
    if (show.isAhead != isAhead) {
      show.isAhead = isAhead;
      show.netMinor.forEach((sales, net) -> defer(show, day, sales, isAhead ? net : -net));
    }
  }

  private void defer(Show show, LocalDate day, LedgerAccount sales, long netMinor) {
    post(
        new Posting.Key(day, show.currency, sales.as(deferring), sales.as(Kind.ADVANCE_SALES)),
        new Amount(netMinor, 0));
  }

  private void post(Posting.Key key, Amount amount) {
    if (amount.grossMinor() != 0 || amount.vatMinor() != 0) {
      postings.accept(Posting.of(key, amount.grossMinor(), amount.vatMinor()));
    }
  }

  private LocalDate dayOf(long timeMs) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), zone);
  }
}
