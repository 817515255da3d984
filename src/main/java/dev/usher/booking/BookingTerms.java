package dev.usher.booking;

import com.google.protobuf.ByteString;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.PaymentLabel;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.ExtendHold;
import dev.usher.seats.proto.PurchaseTerms;
import dev.usher.seats.proto.RecordAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefuseBooking;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.ShortenHold;
import dev.usher.seats.proto.StandingRequest;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What a buyer asks to book. Requests with equal terms are repetitions of each other. The payment
 * method is part of the terms: after a decline, another card needs a new request id (G4, G7), and
 * the hold stays for it (G5).
 *
 * @param bookingId see {@link ResourceIds#bookingId}
 * @param seatIds are sorted, so that terms with the same seats are equal; none with {@code holdId}
 * @param paymentMethodId a card, or a {@link WayToPay#paymentMethodId}; may be empty if the total
 *     is 0
 * @param expectedTotalMinor if given, another price is refused with PRICE_CHANGED
 * @param kindIds one for each of {@code seatIds}, empty for a full-price ticket; none if all are
 * @param byStaff see {@code CommitBooking.by_staff}
 * @param standing places that follow {@code seatIds}, also in {@code kindIds}
 * @param promoKey see {@code CommitBooking.promo_key}
 * @param reservationId see {@code CommitBooking.reservation_id}
 * @param expectedStartMs see {@code CommitBooking.expected_start_time_millis}
 */
public record BookingTerms(
    String userId,
    String bookingId,
    String eventId,
    List<String> seatIds,
    String holdId,
    String paymentMethodId,
    OptionalLong expectedTotalMinor,
    String expectedCurrency,
    List<String> kindIds,
    boolean byStaff,
    List<Places> standing,
    String promoKey,
    String reservationId,
    long expectedStartMs,
    SiteTerms site) {
  /**
   * Sorts the seats and fills in defaults. A saga that an earlier release saved has no kinds,
   * standing places, code, reservation or terms of a site.
   */
  public BookingTerms {
    var sorted = seatIds.stream().sorted().toList();
    kindIds = Objects.requireNonNullElse(kindIds, List.of());
    if (!kindIds.isEmpty()) {
      kindIds =
          Stream.concat(
                  sorted.stream().map(seatIds::indexOf).map(kindIds::get),
                  kindIds.stream().skip(sorted.size()))
              .toList();
    }
    seatIds = sorted;
    standing = Objects.requireNonNullElse(standing, List.of());
    promoKey = Objects.requireNonNullElse(promoKey, "");
    reservationId = Objects.requireNonNullElse(reservationId, "");
    site = Objects.requireNonNullElse(site, SiteTerms.NONE);
  }

  /**
   * What a company's own site adds to a purchase.
   *
   * @param returnUri where the bank's page sends the buyer; empty for the cluster's setting
   */
  public record SiteTerms(String buyerOrderNumber, boolean withoutMail, String returnUri) {
    public static final SiteTerms NONE = new SiteTerms("", false, "");

    /** Returns what is stored with the purchase, if anything is. */
    public Optional<PurchaseTerms> purchase() {
      return buyerOrderNumber.isEmpty() && !withoutMail
          ? Optional.empty()
          : Optional.of(
              PurchaseTerms.newBuilder()
                  .setBuyerOrderNumber(buyerOrderNumber)
                  .setWithoutMail(withoutMail)
                  .build());
    }
  }

  /** A {@link StandingRequest} that can be saved with a saga. */
  public record Places(String areaId, int count, String block) {
    public StandingRequest toProto() {
      return StandingRequest.newBuilder().setAreaId(areaId).setCount(count).setBlock(block).build();
    }
  }

  /** Creates an order for full-price tickets, or for a hold. */
  public BookingTerms(
      String userId,
      String bookingId,
      String eventId,
      List<String> seatIds,
      String holdId,
      String paymentMethodId,
      OptionalLong expectedTotalMinor,
      String expectedCurrency) {
    this(
        userId,
        bookingId,
        eventId,
        seatIds,
        holdId,
        paymentMethodId,
        expectedTotalMinor,
        expectedCurrency,
        List.of(),
        false,
        List.of(),
        "",
        "",
        0,
        SiteTerms.NONE);
  }

  public BookingTerms expectingStart(long startMs) {
    return with(startMs, site);
  }

  public BookingTerms returningTo(String returnUri) {
    return with(
        expectedStartMs, new SiteTerms(site.buyerOrderNumber(), site.withoutMail(), returnUri));
  }

  private BookingTerms with(long startMs, SiteTerms newSite) {
    return new BookingTerms(
        userId,
        bookingId,
        eventId,
        seatIds,
        holdId,
        paymentMethodId,
        expectedTotalMinor,
        expectedCurrency,
        kindIds,
        byStaff,
        standing,
        promoKey,
        reservationId,
        startMs,
        newSite);
  }

  /** The total of the seats, in minor units of the event's currency. */
  public record Price(long totalMinor, String currency) {
    /** The price of an order that was refused before its price was known. */
    static final Price NONE = new Price(0, "");
  }

  /**
   * An order and the known state of its payment: everything a saga needs to continue.
   *
   * @param firstRequestedMs milliseconds since 1970: the age of the provider's idempotency key
   * @param interactive whether the buyer can be sent to the card issuer's page (3-D Secure)
   * @param paymentId empty until the provider has answered, and if the total is 0
   * @param nextActionUri the card issuer's page, if the buyer has to authenticate; otherwise empty
   * @param holdExpireMs when the order's hold ended before the payment, in milliseconds since 1970
   * @param holdExtended whether the saga has extended the hold since
   * @param hasTurn see {@code CommitBooking.has_turn}; checked once, before the payment
   * @param checkedLogMs log time of the last entry before the first request; 0 if it is unknown
   */
  public record BookingIntent(
      BookingTerms order,
      Price price,
      long firstRequestedMs,
      boolean interactive,
      String paymentId,
      String nextActionUri,
      long holdExpireMs,
      boolean holdExtended,
      CardUse cardUse,
      boolean hasTurn,
      PaymentLabel label,
      long checkedLogMs) {
    /** A saga that an earlier release saved has no {@code cardUse} or {@code label}. */
    public BookingIntent {
      cardUse = Objects.requireNonNullElse(cardUse, CardUse.SAVED);
      label = Objects.requireNonNullElse(label, PaymentLabel.NONE);
    }

    /** An intent whose payment has not been requested. */
    public BookingIntent(
        BookingTerms order,
        Price price,
        long firstRequestedMs,
        boolean interactive,
        long holdExpireMs,
        CardUse cardUse) {
      this(
          order,
          price,
          firstRequestedMs,
          interactive,
          "",
          "",
          holdExpireMs,
          false,
          cardUse,
          false,
          PaymentLabel.NONE,
          0);
    }

    /** Creates the intent of an order for which this saga has requested no payment. */
    BookingIntent(BookingTerms order, Price price) {
      this(order, price, 0, false, 0, CardUse.SAVED);
    }

    BookingIntent withPayment(String newPaymentId, String newNextActionUri) {
      return new BookingIntent(
          order,
          price,
          firstRequestedMs,
          interactive,
          newPaymentId,
          newNextActionUri,
          holdExpireMs,
          holdExtended,
          cardUse,
          hasTurn,
          label,
          checkedLogMs);
    }

    BookingIntent withPrice(Price newPrice) {
      return new BookingIntent(
          order,
          newPrice,
          firstRequestedMs,
          interactive,
          paymentId,
          nextActionUri,
          holdExpireMs,
          holdExtended,
          cardUse,
          hasTurn,
          label,
          checkedLogMs);
    }

    BookingIntent withHoldExtended() {
      return new BookingIntent(
          order,
          price,
          firstRequestedMs,
          interactive,
          paymentId,
          nextActionUri,
          holdExpireMs,
          !order.holdId().isEmpty(),
          cardUse,
          hasTurn,
          label,
          checkedLogMs);
    }

    String bookingId() {
      return order.bookingId();
    }

    boolean isFree() {
      return price.totalMinor() == 0;
    }

    /**
     * Whether a payment with this booking id is for this order. The id does not depend on the
     * event, so the payment can be for a booking of another event.
     */
    boolean isPaidBy(PaymentProvider.Payment payment) {
      return payment.bookingName().equals(order.name())
          && payment.amountMinor() == price.totalMinor()
          && payment.currency().equals(price.currency());
    }
  }

  public String name() {
    return BookingName.of(eventId, bookingId);
  }

  public WayToPay way() {
    return WayToPay.ofPaymentMethod(paymentMethodId);
  }

  /** The command that books the seats, without the money. */
  CommitBooking selection(boolean hasTurn) {
    return CommitBooking.newBuilder()
        .setEventId(eventId)
        .setBookingId(bookingId)
        .setUserId(userId)
        .addAllSeatIds(seatIds)
        .addAllKindIds(kindIds)
        .setByStaff(byStaff)
        .setPromoKey(promoKey)
        .setReservationId(reservationId)
        .addAllStanding(standing.stream().map(Places::toProto).toList())
        .setHoldId(holdId)
        .setExpectedStartTimeMillis(expectedStartMs)
        .setHasTurn(hasTurn)
        .build();
  }

  /** The command that books the seats. */
  SeatCommand commitCommand(BookingIntent intent) {
    return SeatCommand.newBuilder().setCommitBooking(priced(intent)).build();
  }

  private CommitBooking priced(BookingIntent intent) {
    var price = intent.price();
    var command = selection(intent.hasTurn()).toBuilder();
    site.purchase().ifPresent(command::setPurchase);
    return command
        .setTotalMinor(price.totalMinor())
        .setCurrency(price.currency())
        .setPaymentId(intent.paymentId())
        .setWayToPay(intent.isFree() ? "" : way().field())
        .setOrderDigest(digest(price))
        .build();
  }

  /**
   * The command that shows the unfinished payment to its buyer, and gives it {@code ttl} to end.
   */
  SeatCommand attemptCommand(BookingIntent intent, Duration ttl) {
    return SeatCommand.newBuilder()
        .setRecordAttempt(
            RecordAttempt.newBuilder()
                .setOrder(priced(intent))
                .setNextActionUri(intent.nextActionUri())
                .setTtlMillis(ttl.toMillis())
                .setHoldExpireTimeMillis(intent.holdExpireMs()))
        .build();
  }

  /** The command that makes a refusal final. */
  SeatCommand refuseCommand(BookingIntent intent, Refusal refusal) {
    return SeatCommand.newBuilder()
        .setRefuseBooking(RefuseBooking.newBuilder().setOrder(priced(intent)).setRefusal(refusal))
        .build();
  }

  /** A 16-byte digest by which the log detects a different order with the same booking id (G7). */
  ByteString digest(Price price) {
    var sha256 =
        new StateDigest()
            .add(seatIds.size())
            .add(String.join("/", seatIds))
            .add(holdId)
            .add(paymentMethodId)
            .add(price.totalMinor())
            .add(price.currency());
    kindIds.forEach(sha256::add);
    standing.forEach(places -> sha256.add(places.toProto()));
    if (!promoKey.isEmpty()) {
      sha256.add(promoKey);
    }
    if (!reservationId.isEmpty()) {
      sha256.add(reservationId);
    }
    site.purchase().ifPresent(sha256::add);
    return ByteString.copyFrom(sha256.finish().unsafeArray(), 0, 16);
  }

  /** The command that extends the order's hold to at least {@code ttl} from now, by log time. */
  SeatCommand extendHoldCommand(Duration ttl) {
    return SeatCommand.newBuilder()
        .setExtendHold(
            ExtendHold.newBuilder()
                .setEventId(eventId)
                .setHoldId(holdId)
                .setUserId(userId)
                .setTtlMillis(ttl.toMillis()))
        .build();
  }

  /** The command that restores the deadline the order's hold had before it was extended. */
  SeatCommand shortenHoldCommand(long expireMs) {
    return SeatCommand.newBuilder()
        .setShortenHold(
            ShortenHold.newBuilder()
                .setEventId(eventId)
                .setHoldId(holdId)
                .setUserId(userId)
                .setExpireTimeMillis(expireMs))
        .build();
  }
}
