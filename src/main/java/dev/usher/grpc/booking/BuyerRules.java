package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.link.LinkSigners;
import dev.usher.booking.TurnCheck;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** What a guest may hold and book, how often codes may be guessed, and the link of a booking. */
public final class BuyerRules {
  private final CallLimiter limits;
  private final LinkSigners signers;
  private final TurnCheck turns;

  public BuyerRules(CallLimiter limits, LinkSigners signers, TurnCheck turns) {
    this.limits = limits;
    this.signers = signers;
    this.turns = turns;
  }

  TurnCheck turns() {
    return turns;
  }

  /** Proposes a hold. That of a guest is marked for the log, and counted by network address. */
  <T> CompletionStage<T> hold(
      CreateHold.Builder hold,
      int seatCount,
      CallContext call,
      Function<CreateHold, CompletionStage<T>> propose) {
    if (!call.isGuest()) {
      return propose.apply(hold.build());
    }
    var guests = limits.guests();
    require(guests.countSeats(call.client(), seatCount), "guestSeats");
    hold.setTtlMillis(Math.min(hold.getTtlMillis(), SeatLimits.MAX_GUEST_HOLD_TTL.toMillis()));
    return propose
        .apply(hold.setGuestSharePercent(guests.sharePercent()).build())
        .whenComplete(
            (held, failure) -> {
              if (failure != null
                  && ExceptionMapper.unwrap(failure) instanceof ApiErrors.CallException error
                  && error.reason() != ErrorReason.OUTCOME_UNKNOWN) {
                guests.seatsRefused(call.client(), seatCount);
              }
            });
  }

  /**
   * Makes a call that reveals whether a promo code exists, unless the caller has guessed too often.
   *
   * @param promoKey empty if the call has no code
   */
  <T> CompletionStage<T> tryCode(
      String promoKey, CallContext call, Supplier<CompletionStage<T>> work) {
    if (promoKey.isEmpty()) {
      return work.get();
    }
    var userId = call.caller().map(Principal::userId);
    require(limits.checkWrongCodes(call.client(), userId), "wrongCodes");
    return work.get()
        .whenComplete(
            (result, failure) -> {
              if (failure != null
                  && ExceptionMapper.unwrap(failure) instanceof ApiErrors.CallException error
                  && error.reason() == ErrorReason.PROMO_CODE_UNKNOWN) {
                limits.countWrongCode(call.client(), userId);
              }
            });
  }

  /** Throws if the caller is a guest and may not place this order. */
  void checkOrder(CreateBookingRequest in, String bookingId, CallContext call) {
    if (!call.isGuest()) {
      return;
    }
    // The limits for guests are those of holds.
    if (in.getHold().isEmpty()) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID, "hold", "is required for a guest; call CreateHold first");
    }
    if (in.getSavePaymentMethod()) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED,
          "Only an account can save a card. Pay without saving it, or create an account.");
    }
    if (call.user().orElseThrow().email().isEmpty()) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_REQUIRED,
          "The tickets need an address to go to; call UpdateContact first.");
    }
    if (!in.getProviderPaymentMethod().isEmpty() && !limits.isUnfinished(bookingId)) {
      require(limits.guests().checkDeclines(call.client()), "guestDeclines");
    }
  }

  void orderRefused(Refusal refusal, String bookingId, CallContext call) {
    if (call.isGuest() && refusal.getReason().equals(ErrorReason.PAYMENT_DECLINED.name())) {
      limits.guests().countDecline(call.client(), bookingId);
    }
  }

  CompletionStage<Booking> withLink(Booking booking, CallContext call) {
    return withLinks(List.of(booking), call).thenApply(List::getFirst);
  }

  /** Adds the links to the caller's own bookings. Leaves them out if the secret cannot be read. */
  CompletionStage<List<Booking>> withLinks(List<Booking> bookings, CallContext call) {
    if (call.user().isEmpty() || bookings.isEmpty()) {
      return CompletableFuture.completedStage(bookings);
    }
    var user = call.user().get();
    var own = ResourceNames.user(user.userId());
    return signers
        .get(call.timeout().dividedBy(2))
        .exceptionally(noLeader -> Optional.empty())
        .thenApply(
            signer ->
                bookings.stream()
                    .map(
                        booking -> {
                          if (signer.isEmpty()
                              || !(booking.getUser().equals(own) || booking.getReceived())) {
                            return booking;
                          }
                          var ids =
                              ResourceNames.match(booking.getName(), "events", "bookings")
                                  .orElseThrow();
                          var link = signer.get().bookingLink(user, ids.get(0), ids.get(1));
                          return booking.toBuilder().setLink(link.pathAndFragment()).build();
                        })
                    .toList());
  }

  private static void require(Optional<CallLimiter.Refusal> refusal, String limit) {
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get(), limit);
    }
  }
}
