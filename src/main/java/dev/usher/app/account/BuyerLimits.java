package dev.usher.app.account;

import dev.usher.auth.AuthActorMessages.Origin;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.environment.Environment;
import dev.usher.environment.Waiting;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.limit.GuestLimiter;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.OrderPart;
import java.time.Duration;
import java.util.Optional;

/**
 * Applies the limits of guests to every call that holds seats or tries a card. They also bind an
 * account whose address is unproved, since it costs as little as a guest. They do not bind the
 * buyer of a site. Methods throw RATE_LIMITED, and do nothing for other callers.
 */
public record BuyerLimits(GuestLimiter guests, LinkMailer links, Environment environment) {
  private static final Duration CARD_PAUSE = Duration.ofMillis(50);

  public boolean bind(CallContext call) {
    return call.user().filter(user -> bind(call.client(), user)).isPresent();
  }

  boolean bind(ClientAddress client, User user) {
    return (user.guest() && !user.isSiteBuyer())
        || (client.isLimited() && user.isUnproved() && links.isAvailable());
  }

  /** Counts a new account as a guest, unless it was one, and says whether it is to expire. */
  public Origin countAccount(CallContext call) {
    if (call.has(Role.OPERATOR)) {
      return Origin.OPERATOR;
    }
    if (!call.client().isLimited()
        || !links.isAvailable()
        || call.caller().filter(caller -> caller.apiKey().isPresent()).isPresent()) {
      return Origin.OTHER;
    }
    if (!call.isGuest()) {
      require(guests.countAccount(call.client()), "guests");
    }
    return Origin.PUBLIC;
  }

  /** Counts seats before they are taken. Call {@link #seatsRefused} if they are not. */
  public void countSeats(CallContext call, int count) {
    if (bind(call)) {
      require(guests.countSeats(call.client(), count), "guestSeats");
    }
  }

  public void seatsRefused(CallContext call, int count) {
    if (bind(call)) {
      guests.seatsRefused(call.client(), count);
    }
  }

  /**
   * Call it before a card goes to the provider. Waits for the network's other cards, for at most
   * three quarters of the call's time.
   */
  public void checkCards(CallContext call, String orderId) {
    long pauses = call.timeout().toMillis() / CARD_PAUSE.toMillis() * 3 / 4;
    while (bind(call)) {
      require(guests.checkCards(call.client(), orderId), "guestDeclines");
      var busy = guests.sendCard(call.client(), orderId);
      if (busy.isEmpty() || pauses-- == 0) {
        require(busy, "guestDeclines");
        return;
      }
      Waiting.await(environment.timer(CARD_PAUSE));
    }
  }

  public void cardAnswered(CallContext call, String orderId) {
    if (bind(call)) {
      guests.cardAnswered(call.client(), orderId);
    }
  }

  public void countUnfinished(CallContext call, String orderId) {
    if (bind(call)) {
      guests.countUnfinished(call.client(), orderId);
    }
  }

  /** After a card was declined or saved, or may have been. */
  public void countCard(CallContext call, String orderId) {
    if (bind(call)) {
      guests.countCard(call.client(), orderId);
    }
  }

  /** Free seats stay counted: nothing else limits them and their mails. */
  public void sold(CallContext call, BookingRecord booking, boolean withSavedCard) {
    if (bind(call) && BookingPayments.sum(booking, any -> true) > 0) {
      int held =
          booking.getHoldId().isEmpty()
              ? booking.getOrder().getPartsList().stream()
                  .filter(part -> part.getAmountMinor() > 0 && !part.getReservation())
                  .mapToInt(OrderPart::getSeatCount)
                  .sum()
              : booking.getSeatIdsCount();
      guests.orderPaid(call.client(), booking.getBookingId(), held, withSavedCard);
    }
  }

  private static void require(Optional<CallLimiter.Refusal> refusal, String limit) {
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get(), limit);
    }
  }
}
