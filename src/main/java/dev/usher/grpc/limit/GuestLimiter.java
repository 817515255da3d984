package dev.usher.grpc.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.usher.grpc.limit.CallLimiter.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Limits what needs no account: guests, and mails that anybody can ask for. A new guest costs
 * nothing, so guests are counted by network address. Methods return empty if the call may be made.
 * Thread-safe.
 */
public final class GuestLimiter {
  private final LimitSettings.Guests settings;
  private final RateLimiter sessions;
  private final RateLimiter seats;
  private final RateLimiter declines;
  private final RateLimiter mails;
  private final RateLimiter recipients;

  /** A repeated order gets the same decline, which is counted once. */
  private final Cache<String, Boolean> declinedOrders =
      Caffeine.newBuilder().maximumSize(RateLimiter.MAX_CALLERS).executor(Runnable::run).build();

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

  Duration countMail(String network) {
    return mails.count(network);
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
            declines.peek(client.network()), "declined cards of guests from your network")
        : Optional.empty();
  }

  public void countDecline(ClientAddress client, String bookingId) {
    if (client.isLimited() && declinedOrders.asMap().put(bookingId, true) == null) {
      declines.charge(client.network(), 1);
    }
  }

  /**
   * Counts a mail, whoever asks for it. Kinds are counted apart, so that a stranger who uses up one
   * cannot keep the recipient from asking for another.
   */
  public Optional<Refusal> countRecipient(String kind, String email) {
    return CallLimiter.refusal(recipients.count(kind + " " + email), "mails to this address");
  }
}
