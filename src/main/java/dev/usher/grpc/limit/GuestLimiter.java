package dev.usher.grpc.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.usher.grpc.limit.CallLimiter.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits what costs the caller nothing: guests, accounts with unproved addresses, and mails that
 * anybody can cause. They are counted by network address. Methods return empty if the call may be
 * made. Thread-safe.
 */
public final class GuestLimiter {
  /** Longer than a buyer may take to authenticate. */
  private static final Duration MAX_PAYMENT_TIME = Duration.ofMinutes(20);

  private final LimitSettings.Guests settings;
  private final RateLimiter sessions;
  private final RateLimiter seats;
  private final RateLimiter declines;
  private final RateLimiter mails;
  private final RateLimiter recipients;

  /** A repeated order gets the same outcome, which is counted once. */
  private final Cache<String, Boolean> endedOrders =
      Caffeine.newBuilder().maximumSize(RateLimiter.MAX_CALLERS).executor(Runnable::run).build();

  /** Where the latest orders with a card came from. */
  private final Cache<String, ClientAddress> origins =
      Caffeine.newBuilder()
          .maximumSize(RateLimiter.MAX_CALLERS)
          .expireAfterWrite(MAX_PAYMENT_TIME)
          .executor(Runnable::run)
          .build();

  GuestLimiter(LimitSettings.Guests settings, LongSupplier nanoTime) {
    this.settings = settings;
    this.sessions = new RateLimiter(settings.sessionsPerAddress(), nanoTime);
    this.seats = new RateLimiter(settings.seatsPerAddress(), nanoTime);
    this.declines = new RateLimiter(settings.declinesPerAddress(), nanoTime);
    this.mails = new RateLimiter(settings.mailsPerAddress(), nanoTime);
    int perHour = settings.mailsPerRecipientAndHour();
    this.recipients = new RateLimiter(perHour, perHour, Duration.ofHours(1), nanoTime);
  }

  public int sharePercent() {
    return settings.sharePercent();
  }

  Duration countSession(String network) {
    return sessions.count(network);
  }

  void uncountSession(String network) {
    sessions.giveBack(network, 1);
  }

  /** Counts an account as a new guest. */
  public Optional<Refusal> countAccount(ClientAddress client) {
    return client.isLimited()
        ? CallLimiter.refusal(sessions.count(client.network()), "new accounts from your network")
        : Optional.empty();
  }

  /** The account and its mail were not at a stranger's expense. */
  public void addressConfirmed(ClientAddress client) {
    if (client.isLimited()) {
      sessions.giveBack(client.network(), 1);
      mails.giveBack(client.network(), 1);
    }
  }

  /** Counts seats before they are held. Call {@link #seatsRefused} if they are not. */
  public Optional<Refusal> countSeats(ClientAddress client, int count) {
    return client.isLimited()
        ? CallLimiter.refusal(
            seats.count(client.network(), tokens(count)), "seats held by guests from your network")
        : Optional.empty();
  }

  /** Losing a race for seats costs nothing. */
  public void seatsRefused(ClientAddress client, int count) {
    if (client.isLimited()) {
      seats.giveBack(client.network(), tokens(count));
    }
  }

  /** More than the bucket holds could never be taken. */
  private int tokens(int seatCount) {
    return Math.clamp(seatCount, 1, settings.seatsPerAddress().burst());
  }

  /** Whether a guest may try a card. */
  public Optional<Refusal> checkDeclines(ClientAddress client) {
    return client.isLimited()
        ? CallLimiter.refusal(
            declines.peek(client.network()), "declined payments of guests from your network")
        : Optional.empty();
  }

  public void cardSent(ClientAddress client, String orderId) {
    if (client.isLimited()) {
      origins.put(orderId, client);
    }
  }

  /** Counts a card of {@link #cardSent}, whether or not its caller has waited for the outcome. */
  public void cardDeclined(String orderId) {
    var client = origins.asMap().remove(orderId);
    if (client != null) {
      countCard(client, orderId);
    }
  }

  /**
   * Counts a card that was declined or saved: either tells whether it is good.
   *
   * @param orderId of the order or request
   */
  public void countCard(ClientAddress client, String orderId) {
    if (client.isLimited() && endedOrders.asMap().put(orderId, true) == null) {
      declines.charge(client.network(), 1);
    }
  }

  /**
   * Gives back what a paid order has used, so that a network of many buyers does not run out.
   *
   * @param heldSeats 0 if it had no hold
   */
  public void orderPaid(
      ClientAddress client, String orderId, int heldSeats, boolean withSavedCard) {
    if (!client.isLimited() || endedOrders.asMap().put(orderId, true) != null) {
      return;
    }
    sessions.giveBack(client.network(), 1);
    if (heldSeats > 0) {
      seats.giveBack(client.network(), tokens(heldSeats));
    }
    if (withSavedCard) {
      declines.giveBack(client.network(), 1);
    }
  }

  /**
   * Counts a mail for the network that causes it, and for its recipient. There kinds are counted
   * apart, so that a stranger who uses up one cannot keep the recipient from asking for another.
   */
  public Optional<Refusal> countMail(ClientAddress client, String kind, String email) {
    var wait = client.isLimited() ? mails.count(client.network()) : Duration.ZERO;
    if (!wait.isZero()) {
      return CallLimiter.refusal(wait, "requests for mail from your network");
    }
    var refusal =
        CallLimiter.refusal(recipients.count(kind + " " + email), "mails to this address");
    if (refusal.isPresent() && client.isLimited()) {
      mails.giveBack(client.network(), 1);
    }
    return refusal;
  }
}
