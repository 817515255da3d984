package dev.usher.payment;

import dev.usher.ticket.WayToPay;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A card acquirer. Every call is idempotent: repeating it gives the same outcome and moves no money
 * twice. Stages never fail; failures are outcomes: {@link Declined} (refused by the card's issuer),
 * {@link RequestRejected} (refused by the provider, nothing was done), {@link NotSent} (nothing was
 * done, try again) and {@link OutcomeUnknown} (possibly done: query the payment). Amounts are in
 * minor units of an ISO 4217 currency. Safe for any thread.
 */
public interface PaymentProvider {
  /**
   * Saves a user's card at the provider for later payments, and returns a token for it. Also
   * succeeds for a card that a payment of this user has saved ({@link CardUse#SAVE}).
   */
  CompletionStage<MethodOutcome> createPaymentMethod(
      CardSource card, String userId, String idempotencyKey);

  /** Deletes a card. Payments made with it are not affected. */
  CompletionStage<DeleteOutcome> deletePaymentMethod(String paymentMethodId);

  /**
   * Reserves the amount. The idempotency key is derived from the booking id and the attempt. If the
   * attempt is older than the provider's keys (crash matrix, row 20), or the provider repeats an
   * earlier error for its key, the payment is looked up and never made a second time.
   */
  CompletionStage<AuthorizeOutcome> authorize(AuthorizationRequest authorization);

  /**
   * Takes the reserved amount or a part of it; the rest is released.
   *
   * @param amountMinor empty for the whole amount
   */
  CompletionStage<SettlementOutcome> capture(
      String paymentId, String bookingId, OptionalLong amountMinor);

  /** Takes the whole reserved amount. */
  default CompletionStage<SettlementOutcome> capture(String paymentId, String bookingId) {
    return capture(paymentId, bookingId, OptionalLong.empty());
  }

  /** Releases the reserved amount, or cancels a payment that awaits the buyer's authentication. */
  CompletionStage<SettlementOutcome> voidAuthorization(String paymentId, String bookingId);

  /**
   * Gives captured money back.
   *
   * @param sequence number of this refund among those of the booking, from 1
   */
  CompletionStage<SettlementOutcome> refund(
      String paymentId, String bookingId, long amountMinor, int sequence);

  CompletionStage<Lookup<Optional<Payment>>> find(String paymentId);

  /**
   * As {@link #find}, for a routine check: all other requests but refunds go first. During an
   * on-sale it often fails without a request, which is no reason for a warning.
   */
  default CompletionStage<Lookup<Optional<Payment>>> poll(String paymentId) {
    return find(paymentId);
  }

  /**
   * All payments of a booking, newest first, also declined and unfinished ones. May miss payments
   * of the last minute, because Stripe's search lags behind.
   */
  CompletionStage<Lookup<List<Payment>>> findByBooking(String bookingId);

  /**
   * The payments of the request's booking, newest first, also where the provider has no search. May
   * miss a new card's payment of the last minute if the account has made 100 others since.
   */
  default CompletionStage<Lookup<List<Payment>>> findByBooking(AuthorizationRequest request) {
    return findByBooking(request.bookingId());
  }

  /**
   * Payments, newest first.
   *
   * @param userId empty for all users
   * @param startingAfter the last payment id of the previous page; empty for the first page
   */
  CompletionStage<Lookup<Page>> list(Optional<String> userId, int limit, String startingAfter);

  /** One page of refunds or disputes, whoever made them. */
  CompletionStage<Lookup<Reversal.Listing>> reversals(Reversal.Query query);

  /**
   * Authorizations for this cluster's bookings that were neither captured nor voided, at most 100.
   * Payments that await the buyer's authentication are not included: they reserve no money.
   */
  CompletionStage<Lookup<List<Payment>>> uncapturedAuthorizations(long createdBeforeMs);

  /** Where a new card comes from. */
  sealed interface CardSource {}

  /**
   * A card that its owner entered at the provider, so its number never reached Usher.
   *
   * @param id the provider's id of the card, which is not saved for a user yet
   */
  record EnteredAtProvider(String id) implements CardSource {}

  /**
   * A card as entered by its owner.
   *
   * @param number 12 to 19 digits
   */
  record Card(String number, int expMonth, int expYear, String cvc) implements CardSource {
    @Override
    public String toString() {
      return "Card[…]";
    }
  }

  /**
   * An amount to reserve.
   *
   * @param bookingName {@code events/{event}/bookings/{booking}}, kept with the payment; empty for
   *     a payment of no booking
   * @param paymentMethodId a card, or a {@link WayToPay#paymentMethodId} with {@link CardUse#ONCE}
   * @param interactive whether the buyer can be sent to the card issuer's page (3-D Secure); if
   *     not, cards that need it are declined
   * @param firstRequestedMs when this attempt was first made, in milliseconds since 1970: the age
   *     of its idempotency key
   * @param orderDigest kept with the payment, so that the provider refuses another order with the
   *     same idempotency key; empty for none
   * @param returnUri where the bank's page sends the buyer; empty for the cluster's setting
   */
  record AuthorizationRequest(
      String bookingName,
      String bookingId,
      String userId,
      int attempt,
      long amountMinor,
      String currency,
      String paymentMethodId,
      boolean interactive,
      long firstRequestedMs,
      String orderDigest,
      CardUse cardUse,
      PaymentLabel label,
      String returnUri) {
    /** Creates a request that pays with a saved card, and has no label. */
    public AuthorizationRequest(
        String bookingName,
        String bookingId,
        String userId,
        int attempt,
        long amountMinor,
        String currency,
        String paymentMethodId,
        boolean interactive,
        long firstRequestedMs,
        String orderDigest) {
      this(
          bookingName,
          bookingId,
          userId,
          attempt,
          amountMinor,
          currency,
          paymentMethodId,
          interactive,
          firstRequestedMs,
          orderDigest,
          CardUse.SAVED,
          PaymentLabel.NONE,
          "");
    }
  }

  /**
   * Tells people at the provider what a payment is for. Repetitions of a request should have the
   * same label; with another one, the payment has to be looked up.
   *
   * @param number the one that the buyer can quote; may be empty
   * @param email the buyer's; may be empty
   * @param seats as {@code PaidSeats} writes them; empty if they are unknown
   */
  record PaymentLabel(String number, String email, String seats) {
    public static final PaymentLabel NONE = new PaymentLabel("", "", "");

    @Override
    public String toString() {
      return "PaymentLabel[" + number + "]";
    }
  }

  /** How a payment uses its card. */
  enum CardUse {
    /** The card was saved earlier. */
    SAVED,
    /** The buyer has just entered the card at the provider, for this payment only. */
    ONCE,
    /** The buyer has just entered the card at the provider, and wants to keep it. */
    SAVE
  }

  sealed interface MethodOutcome {}

  /**
   * @param expMonth 1 to 12, or 0 if the provider does not report it; the same applies to the year
   */
  record MethodCreated(
      String paymentMethodId, String brand, String last4, int expMonth, int expYear)
      implements MethodOutcome {}

  sealed interface DeleteOutcome {}

  /** The card is deleted, by this call or an earlier one. */
  record Deleted() implements DeleteOutcome {}

  sealed interface AuthorizeOutcome {}

  /** The money is reserved or, by a way that pays first, taken. */
  record Authorized(String paymentId) implements AuthorizeOutcome {}

  /**
   * Nothing is reserved yet: the buyer has to authenticate with the card's issuer (3-D Secure).
   * {@link #find} and {@link #findByBooking} report the result.
   *
   * @param nextActionUri the page to send the buyer to
   */
  record RequiresAction(String paymentId, String nextActionUri) implements AuthorizeOutcome {}

  /**
   * Refused by the card's issuer; final for this attempt.
   *
   * @param declineCode the provider's, for example {@code insufficient_funds}
   */
  record Declined(String declineCode, String message) implements AuthorizeOutcome, MethodOutcome {}

  /** An earlier request has made this payment, and it has been voided since. */
  record Voided(String paymentId) implements AuthorizeOutcome {}

  /**
   * The provider did not get or did not accept the request, because there are too many requests:
   * nothing was done. Make the same request again.
   */
  record NotSent(Duration retryAfter) implements AuthorizeOutcome {}

  sealed interface SettlementOutcome {}

  /** The capture, void or refund is made, by this call or an earlier one. */
  record Settled(Payment payment) implements SettlementOutcome {}

  /**
   * Refused by the provider, for example capturing a voided payment or paying with an unknown card.
   * Nothing was done, and a repetition is refused as well.
   */
  record RequestRejected(String code, String message)
      implements AuthorizeOutcome, SettlementOutcome, MethodOutcome {
    /** The code if the provider does not accept the cluster's secret key. */
    public static final String KEY_REFUSED = "api_key_refused";

    /** The code if an attempt that made no payment is too old by this node's clock. */
    public static final String TOO_OLD = "attempt_too_old";

    /** The code if the card was deleted, used up, or is saved for somebody else. */
    public static final String CARD_UNUSABLE = "payment_method_unexpected_state";

    /** The code if the provider does not know the card, or the customer that it is saved for. */
    public static final String UNKNOWN_CARD = "resource_missing";

    /** The code if a payment can never be refunded. */
    public static final String NOT_REFUNDABLE = "charge_not_refundable";
  }

  /** No conclusive answer from the provider: it may or may not have done it. Query the payment. */
  record OutcomeUnknown(String message)
      implements AuthorizeOutcome, SettlementOutcome, MethodOutcome, DeleteOutcome {}

  sealed interface Lookup<T> {
    default <R> Lookup<R> map(Function<T, R> function) {
      return switch (this) {
        case Found<T>(var value) -> new Found<>(function.apply(value));
        case LookupFailed<T>(var message) -> new LookupFailed<>(message);
      };
    }

    /** The value, or nothing after {@code onFailure} got the message. */
    default Optional<T> orElse(Consumer<String> onFailure) {
      return switch (this) {
        case Found<T>(var value) -> Optional.of(value);
        case LookupFailed<T>(var message) -> {
          onFailure.accept(message);
          yield Optional.empty();
        }
      };
    }
  }

  record Found<T>(T value) implements Lookup<T> {}

  record LookupFailed<T>(String message) implements Lookup<T> {}

  record Page(List<Payment> payments, boolean hasMore) {}

  enum PaymentState {
    /** Unfinished, usually because the buyer has to authenticate; may change to any other state. */
    REQUIRES_ACTION,
    DECLINED,
    AUTHORIZED,
    CAPTURED,
    VOIDED,
    REFUNDED
  }

  /**
   * A payment as the provider knows it.
   *
   * @param ownCluster false if the payment was made by another cluster with the same account, so
   *     that this cluster must not mistake it for an orphan
   * @param capturedMinor less than the amount after a partial capture
   * @param declineCode if DECLINED, for example {@code insufficient_funds}
   * @param nextActionUri if the buyer has to authenticate, the page to send them to
   * @param cluster the name of the cluster that made the payment; empty if it is unknown
   */
  record Payment(
      String paymentId,
      PaymentState state,
      String userId,
      String bookingName,
      String bookingId,
      long amountMinor,
      long capturedMinor,
      long refundedMinor,
      String currency,
      long createTimeMs,
      Optional<String> declineCode,
      Optional<String> nextActionUri,
      boolean ownCluster,
      WayToPay way,
      PaymentLabel label,
      String cluster) {}
}
