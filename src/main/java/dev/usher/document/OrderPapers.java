package dev.usher.document;

import static dev.usher.document.BookingPapers.join;

import dev.usher.directory.HouseSettings;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.document.receipt.ReceiptParties;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.StoredOrder;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Balance;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the mail and the confirmation of an order both say.
 *
 * @param zone the house's
 * @param parts by start, without codes. One that has no booking has the lines of its locked hold,
 *     or none
 */
public record OrderPapers(
    Letterhead house,
    Wording words,
    ZoneId zone,
    BalanceWording balance,
    StoredOrder order,
    List<BookingPapers> parts) {
  /** A part with more only has their number. */
  private static final int MAX_LISTED_SEATS = 10;

  /** An amount with its label. */
  public record Sum(String label, String amount) {}

  /**
   * Reads the parts one after the other, and linearizably. The result says nothing of a balance
   * yet.
   */
  public static CompletionStage<OrderPapers> read(
      StoredOrder order,
      HouseSettings settings,
      String language,
      PapersReader reader,
      SeatGroups seats,
      Duration timeout) {
    var found = new ArrayList<BookingPapers.Stored>();
    CompletionStage<?> reads = CompletableFuture.completedStage(found);
    for (var part : order.terms().getPartsList()) {
      var group = seats.groupOf(part.getBooking().getEventId());
      reads =
          reads
              .thenCompose(before -> group.read(view -> find(view, order, part), timeout))
              .thenAccept(stored -> stored.ifPresent(found::add));
    }
    var parties = new ReceiptParties(settings, ReceiptBuyer.getDefaultInstance());
    return reads.thenCombine(
        reader.letterhead(settings),
        (all, house) -> {
          var parts =
              found.stream()
                  .map(stored -> reader.papers(stored, parties, house, language, Map.of()))
                  .sorted(Comparator.comparing(BookingPapers::start))
                  .toList();
          var words = house.wordsFor(language);
          var zone = settings.zone(reader.clusterZone());
          var balance =
              new BalanceWording(
                  words, zone, settings.current().getBankAccount(), List.of(), any -> false);
          return new OrderPapers(house, words, zone, balance, order, parts);
        });
  }

  /** Adds the balance of a sold order, for a reader who may see the matching members. */
  public OrderPapers with(Purchase purchase, Predicate<BookingRecord> maySee) {
    var seen = new BalanceWording(words, zone, balance.bankAccount(), List.of(purchase), maySee);
    return new OrderPapers(house, words, zone, seen, order, parts);
  }

  /** Lists further bookings of the purchase among the parts. */
  public OrderPapers and(List<BookingPapers> further) {
    var all =
        Stream.concat(parts.stream(), further.stream())
            .sorted(Comparator.comparing(BookingPapers::start))
            .toList();
    return new OrderPapers(house, words, zone, balance, order, all);
  }

  /** Whether a part has a booking. */
  public static boolean isBooked(BookingPapers part) {
    return Orders.isPart(part.booking()) || BookingStatus.hasTickets(part.booking());
  }

  /** See {@link BalanceWording#asOf}. */
  public OrderPapers asOf(Instant now) {
    return new OrderPapers(house, words, zone, balance.asOf(now), order, parts);
  }

  private static Optional<BookingPapers.Stored> find(
      SeatGroupView view, StoredOrder order, OrderPart part) {
    var ref = part.getBooking();
    var unbooked =
        BookingRecord.newBuilder()
            .setEventId(ref.getEventId())
            .setBookingId(ref.getBookingId())
            .setCurrency(order.record().getCurrency())
            .setTotalMinor(part.getAmountMinor());
    view.hold(ref.getEventId(), part.getHoldId())
        .filter(hold -> hold.getLock().getOrderId().equals(order.id()))
        .ifPresent(hold -> unbooked.addAllLines(hold.getLinesList()));
    return PapersReader.find(view, ref.getEventId(), ref.getBookingId())
        .filter(stored -> Orders.isPartOf(stored.booking(), order.id()))
        .or(() -> PapersReader.stored(view, unbooked.build()));
  }

  public String number() {
    return BookingNumber.of(BookingName.ORDERS, order.id());
  }

  /** Whether the order is printed as an invoice, in place of its confirmation. */
  public boolean isInvoice() {
    return balance.showsSums() && (balance.isUnpaid() || Invoices.has(order.record()));
  }

  public String title() {
    return words.say("order", number());
  }

  public String fileName() {
    return words.say("file.order", number()) + ".pdf";
  }

  public String money(long minor) {
    return words.money(minor, order.record().getCurrency());
  }

  public String date() {
    return words.date(Instant.ofEpochMilli(order.record().getCreateTimeMillis()).atZone(zone));
  }

  /** Time, place, price and seats, line by line. */
  public String describe(BookingPapers part) {
    var booking = part.booking();
    var lines = booking.getLinesList().stream().filter(line -> !line.getReturned()).toList();
    // A long list shrinks to the kinds that need proof.
    var seats =
        lines.size() > MAX_LISTED_SEATS
            ? lines.stream().filter(TicketLine::getNeedsProof).map(this::kind).distinct()
            : lines.stream().map(line -> join(" · ", part.seatName(line.getSeatId()), kind(line)));
    return join(
        "\n",
        words.dayAndTime(part.start()),
        join(", ", part.event().getVenue().getDisplayName(), part.venueAddress()),
        join(
            " · ",
            booking.getLinesCount() == 0
                ? ""
                : words.count("reservation.seats", booking.getLinesCount()),
            money(orderedMinor(booking)),
            isBooked(part) ? words.say("booking") + " " + part.number() : ""),
        seats.collect(Collectors.joining("\n")));
  }

  /**
   * The price in the order, to which the sums add up. A corrected kind has changed the booking's.
   */
  private long orderedMinor(BookingRecord booking) {
    return order.terms().getPartsList().stream()
        .filter(part -> part.getBooking().equals(BookingRefs.of(booking)))
        .mapToLong(OrderPart::getAmountMinor)
        .findFirst()
        .orElse(booking.getTotalMinor());
  }

  private String kind(TicketLine line) {
    return join(
        " · ",
        words.translated(line.getKindDisplayName()),
        line.getNeedsProof() ? words.say("ticket.proof") : "");
  }

  /** Why the buyer has other tickets than were ordered; otherwise empty. */
  public String loss(BookingPapers part) {
    if (!order.terms().getDelivered()) {
      return "";
    }
    if (!isBooked(part)) {
      return words.say("order.part.missing");
    }
    return join(
        " ",
        Orders.isPartOf(part.booking(), order.id()) ? "" : words.say("order.part.further"),
        lossOfBooked(part));
  }

  private String lossOfBooked(BookingPapers part) {
    return switch (new BookingStatus(part.booking(), part.stored().event()).status()) {
      case STATUS_CONFIRMED -> "";
      case STATUS_PARTLY_RETURNED -> words.say("order.part.returned");
      case STATUS_EVENT_CANCELLED -> words.say("order.part.cancelled");
      case STATUS_SENT_ON -> words.say("tickets.sent");
      case STATUS_EXCHANGED ->
          words.say(
              "order.part.exchanged", Exchanges.newNumbers(part.booking().getExchangesList()));
      default -> words.say("tickets.gone");
    };
  }

  /** The items, their total, and what pays it. */
  public List<Sum> sums() {
    var terms = order.terms();
    var sums = new ArrayList<Sum>();
    for (var each : terms.getSubscriptionsList()) {
      sums.add(
          new Sum(
              words.say("order.subscription", words.translated(each.getDisplayName())),
              money(partsMinor(each.getSeriesId()))));
    }
    if (!Subscriptions.parts(terms, "").isEmpty()) {
      sums.add(sum("tickets.many", partsMinor("")));
    }
    for (var gift : terms.getGiftsList()) {
      sums.add(
          sum(gift.getReturned() ? "order.gift.returned" : "order.gift", gift.getAmountMinor()));
    }
    if (terms.getDonationMinor() > 0) {
      sums.add(sum("order.donation", terms.getDonationMinor()));
    }
    sums.add(sum("total", Orders.totalMinor(terms)));
    for (var payment :
        order.isOpen() ? terms.getPrepaidList() : BookingPayments.of(order.record())) {
      if (payment.getMethod() == MoneyMovement.Method.METHOD_SET_OFF) {
        continue;
      }
      sums.add(
          new Sum(
              paidWith(words, payment, BookingPayments.way(order.record())),
              money(payment.getAmountMinor())));
    }
    if (order.isOpen()) {
      sums.add(sum("order.due", Balance.ofOpen(order).toPay()));
    }
    return sums;
  }

  /** Returns the balance on one line, unless the {@link #sums} say all. */
  public String summary() {
    return balance.isJustPaid(Orders.totalMinor(order.terms())) ? "" : balance.summary();
  }

  private long partsMinor(String seriesId) {
    return Subscriptions.parts(order.terms(), seriesId).stream()
        .mapToLong(OrderPart::getAmountMinor)
        .sum();
  }

  private Sum sum(String key, long minor) {
    return new Sum(words.say(key), money(minor));
  }

  /**
   * Such as "Paid in cash"; also for receipts.
   *
   * @param way for a payment at the provider
   */
  public static String paidWith(Wording words, MoneyMovement payment, WayToPay way) {
    return switch (payment.getMethod()) {
      case METHOD_CARD -> paidOnline(words, way);
      case METHOD_LOST_PAYMENT -> paidOnline(words, WayToPay.ofField(payment.getWayToPay()));
      case METHOD_TERMINAL -> words.say("paid.terminal", payment.getReference());
      case METHOD_CASH -> words.say("paid.cash");
      case METHOD_SITE -> words.say("paid.site");
      case METHOD_EXCHANGE -> words.say("paid.exchange");
      case METHOD_BANK_TRANSFER -> words.say("paid.transfer");
      case METHOD_ORDER -> words.say("paid.order");
      case METHOD_VOUCHER -> words.say("paid.voucher");
      case METHOD_OTHER, METHOD_SET_OFF, METHOD_ELSEWHERE, METHOD_UNSPECIFIED, UNRECOGNIZED ->
          words.say("paid");
    };
  }

  private static String paidOnline(Wording words, WayToPay way) {
    return way == WayToPay.CARD ? words.say("paid.card") : words.say("paid.way", way.displayName());
  }

  /** For an open order: how much to pay, by when, and where. */
  public String paymentRequest() {
    long due = Balance.ofOpen(order).toPay();
    var bankAccount = balance.bankAccount();
    // An event may have moved to before the deadline.
    long payByMs =
        parts.stream()
            .mapToLong(part -> part.event().getStartTimeMillis())
            .reduce(order.attempt().orElseThrow().getExpireTimeMillis(), Math::min);
    var payBy = words.dayAndTime(Instant.ofEpochMilli(payByMs).atZone(zone));
    return due == 0
        ? words.say("order.open.free", payBy)
        : join(
            "\n",
            words.say("order.open.text", money(due), payBy),
            bankAccount.isEmpty() ? "" : words.say("order.open.transfer", number(), bankAccount));
  }
}
