package dev.usher.app.booking;

import static dev.usher.environment.Waiting.awaitOrElse;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.account.BuyerLimits;
import dev.usher.app.party.Parties;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.LinkSigners;
import dev.usher.auth.link.VoucherCodes;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.BookingTerms;
import dev.usher.booking.TurnCheck;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.text.PromoCodeKeys;
import dev.usher.ticket.BookingName;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a guest may hold and book, how often codes may be guessed, and the link of a booking. */
public final class BuyerRules {
  private final CallLimiter limits;
  private final LinkSigners signers;
  private final TurnCheck turns;
  private final BuyerLimits unproved;
  private final Parties parties;
  private final SiteRules sites;

  public BuyerRules(
      CallLimiter limits,
      BuyerLimits unproved,
      Parties parties,
      LinkSigners signers,
      TurnCheck turns,
      SiteRules sites) {
    this.sites = sites;
    this.unproved = unproved;
    this.parties = parties;
    this.limits = limits;
    this.signers = signers;
    this.turns = turns;
  }

  public TurnCheck turns() {
    return turns;
  }

  public BookingAccess access() {
    return parties.access();
  }

  public SiteRules sites() {
    return sites;
  }

  public Parties parties() {
    return parties;
  }

  /** Whether the caller's holds count as those of a guest. */
  boolean holdsAsGuest(CallContext call) {
    return unproved.bind(call);
  }

  /** Proposes a hold. That of a guest is marked for the log, and counted by network address. */
  public <T> T hold(
      CreateHold.Builder hold, int seatCount, CallContext call, Function<CreateHold, T> propose) {
    if (!holdsAsGuest(call)) {
      return propose.apply(hold.build());
    }
    unproved.countSeats(call, seatCount);
    hold.setTtlMillis(Math.min(hold.getTtlMillis(), SeatLimits.MAX_GUEST_HOLD_TTL.toMillis()));
    hold.setGuestSharePercent(limits.guests().sharePercent()).setOfAccount(!call.isGuest());
    try {
      return propose.apply(hold.build());
    } catch (ApiErrors.CallException error) {
      if (error.reason() != ErrorReason.OUTCOME_UNKNOWN) {
        unproved.seatsRefused(call, seatCount);
      }
      throw error;
    }
  }

  /** For seats that a call has held, and gives back because others were refused. */
  public void seatsRefused(int count, CallContext call) {
    unproved.seatsRefused(call, count);
  }

  /**
   * Makes a call that reveals whether a promo code exists, unless the caller has guessed too often.
   *
   * @param promoKey empty if the call has no code
   */
  <T> T tryCode(String promoKey, CallContext call, Supplier<T> work) {
    if (promoKey.isEmpty()) {
      return work.get();
    }
    var userId = call.caller().map(Principal::userId);
    require(limits.checkWrongCodes(call.client(), userId), "wrongCodes");
    try {
      return work.get();
    } catch (ApiErrors.CallException error) {
      if (error.reason() != ErrorReason.PROMO_CODE_UNKNOWN || isPromoCode(promoKey, call)) {
        throw error;
      }
      if (!isVoucher(promoKey, call)) {
        limits.countWrongCode(call.client(), userId);
      } else if (limits.checkWrongCodes(call.client(), userId).isEmpty()) {
        // Checked again after the read, so that guesses which are sent together are limited too.
        throw ApiErrors.of(
            ErrorReason.PROMO_CODE_UNKNOWN,
            "This is the code of a voucher, not a promo code. Give it when you pay for an order.",
            Map.of("voucher", "true"));
      }
      throw error;
    }
  }

  /** Counts a code that the assistant will try, or throws if the caller has guessed too often. */
  public void admitCode(String typed, CallContext call) {
    if (typed.isEmpty()) {
      return;
    }
    var userId = call.caller().map(Principal::userId);
    require(limits.checkWrongCodes(call.client(), userId), "wrongCodes");
    if (!isPromoCode(typed, call) && !isVoucher(typed, call)) {
      limits.countWrongCode(call.client(), userId);
    }
  }

  /** At any event: a newsletter's code is tried at every event that its reader looks at. */
  public static boolean isPromoCode(String typed, CallContext call) {
    try {
      return !EventCode.findAll(PromoCodeKeys.of(typed), call).isEmpty();
    } catch (RuntimeException unread) {
      return false;
    }
  }

  private boolean isVoucher(String typed, CallContext call) {
    try {
      var codes = signer(call).map(VoucherCodes::new);
      return call.read(
          BookingName.ORDERS,
          view -> codes.flatMap(all -> all.find(typed, view.orders())).isPresent());
    } catch (RuntimeException unread) {
      return false;
    }
  }

  /** Places an order, or throws if the caller may not, and counts its outcome. */
  public BookingCoordinator.Result order(
      CreateBookingRequest in,
      BookingTerms order,
      CallContext call,
      Supplier<BookingCoordinator.Result> book) {
    var bookingId = order.bookingId();
    // The box office has made a reservation, also for a guest without an address.
    if (call.isGuest() && order.reservationId().isEmpty() && !call.isByLink()) {
      checkGuestOrder(in, order, call);
    }
    boolean isNew = !limits.isUnfinished(bookingId);
    if (isNew && hasCard(in)) {
      unproved.checkCards(call, bookingId);
    }
    try {
      return place(in, bookingId, isNew, call, book);
    } catch (ApiErrors.CallException refused) {
      unproved.cardAnswered(call, bookingId);
      throw refused;
    }
  }

  private BookingCoordinator.Result place(
      CreateBookingRequest in,
      String bookingId,
      boolean isNew,
      CallContext call,
      Supplier<BookingCoordinator.Result> book) {
    limits
        .countOrder(bookingId, call.client(), call.userId())
        .ifPresent(refusal -> {
          throw ApiErrors.rateLimited(refusal);
        });
    // Also with a card: only the outcome says whether the seats were free.
    int seatCount = isNew ? seatsWithoutHold(in) : 0;
    if (seatCount > 0) {
      unproved.countSeats(call, seatCount);
    }
    var result = book.get();
    if (seatCount > 0 && !mayBeFree(result)) {
      unproved.seatsRefused(call, seatCount);
    }
    countPayment(in, bookingId, result, call);
    return result;
  }

  private static boolean hasCard(CreateBookingRequest in) {
    return !in.getProviderPaymentMethod().isEmpty()
        || !in.getPaymentMethod().isEmpty()
        || !in.getWayToPay().isEmpty();
  }

  private static int seatsWithoutHold(CreateBookingRequest in) {
    return in.getBooking().getSeatsCount()
        + in.getStandingList().stream().mapToInt(places -> places.getCount()).sum();
  }

  private static boolean mayBeFree(BookingCoordinator.Result result) {
    return result instanceof BookingCoordinator.Unavailable
        || (result instanceof BookingCoordinator.Booked(var booking)
            && booking.getTotalMinor() == 0);
  }

  private static void checkGuestOrder(
      CreateBookingRequest in, BookingTerms order, CallContext call) {
    // The limits for guests are those of holds.
    if (in.getHold().isEmpty() && !Orders.isOrder(order.eventId()) && !call.isSiteBuyer()) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID, "hold", "is required for a guest; call CreateHold first");
    }
    if (in.getSavePaymentMethod()) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED,
          "Only an account can save a card. Pay without saving it, or create an account.");
    }
    if (!call.user().orElseThrow().hasEmail()) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_REQUIRED,
          "The tickets need an address to go to; call UpdateContact first.");
    }
  }

  private void countPayment(
      CreateBookingRequest in,
      String bookingId,
      BookingCoordinator.Result result,
      CallContext call) {
    boolean isUnfinished =
        result instanceof BookingCoordinator.Authorizing
            || result instanceof BookingCoordinator.PaymentUnknown;
    limits.orderAnswered(bookingId, call.client(), isUnfinished);
    if (result instanceof BookingCoordinator.Booked(var booking)) {
      unproved.sold(call, booking, !in.getPaymentMethod().isEmpty());
    } else if (result instanceof BookingCoordinator.Refused(var refusal)
        && refusal.getReason().equals(ErrorReason.PAYMENT_DECLINED.name())) {
      // Another node may have seen the decline.
      unproved.countCard(call, bookingId);
    }
    boolean isUnknown =
        result instanceof BookingCoordinator.PaymentUnknown
            || result instanceof BookingCoordinator.Unavailable;
    if (hasCard(in) && (isUnfinished || isUnknown)) {
      unproved.countUnfinished(call, bookingId);
    }
    if (!isUnknown) {
      unproved.cardAnswered(call, bookingId);
    }
  }

  /**
   * Adds the link if the booking is the caller's, or was sent to it.
   *
   * @param record absent while the payment is unfinished
   */
  public Booking withLink(Booking booking, Optional<BookingRecord> record, CallContext call) {
    return withLink(booking, record, Optional.empty(), call);
  }

  /**
   * Adds the link as above, without a read of its own if the caller has the signer.
   *
   * @param known the signer that the caller has read during this call
   */
  public Booking withLink(
      Booking booking,
      Optional<BookingRecord> record,
      Optional<LinkSigner> known,
      CallContext call) {
    if (call.user().isEmpty()
        || !(booking.getUser().equals(ResourceNames.user(call.userId()))
            || booking.getReceived())) {
      return booking;
    }
    var ids = ResourceNames.match(booking.getName(), "events", "bookings").orElseThrow();
    var stored =
        record.orElseGet(() ->
            BookingRecord.newBuilder()
                .setEventId(ids.getFirst())
                .setBookingId(ids.getLast())
                .build());
    var signer = known.map(call::signerFor).or(() -> signer(call));
    return withLink(booking, call.user().get(), stored, signer);
  }

  static Booking withLink(
      Booking booking, User user, BookingRecord stored, Optional<LinkSigner> signer) {
    return signer
        .map(found -> found.bookingLink(user, stored))
        .map(link -> booking.toBuilder().setLink(link.pathAndFragment()).build())
        .orElse(booking);
  }

  /** Empty if the secret cannot be read: bookings then come without links. */
  Optional<LinkSigner> signer(CallContext call) {
    return awaitOrElse(signers.get(call.timeout().dividedBy(2)), Optional.<LinkSigner>empty())
        .map(call::signerFor);
  }

  private static void require(Optional<CallLimiter.Refusal> refusal, String limit) {
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get(), limit);
    }
  }
}
