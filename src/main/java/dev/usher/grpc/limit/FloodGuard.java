package dev.usher.grpc.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks an address that causes too much work, whether or not its requests are served. Limits on
 * calls are not enough: a refusal has to be decrypted, parsed and answered too, and handshakes,
 * files and malformed requests are not calls. Thread-safe.
 */
final class FloodGuard {
  static final Duration BLOCK_TIME = Duration.ofSeconds(30);

  static final int REQUEST_POINTS = 1;

  /** More than a refusal costs, because the caller was told to wait. */
  static final int REFUSAL_POINTS = 10;

  /** For the TLS handshake. */
  static final int CONNECTION_POINTS = 20;

  static final int REQUEST_BYTES_PER_POINT = 4 << 10;

  /** Several times the cost of a first page visit. */
  static final int BUSY_POINTS = 200;

  private static final Logger log = LoggerFactory.getLogger(FloodGuard.class);

  private final RateLimiter points;
  private final LongSupplier nanoTime;
  private final Consumer<String> onBlocked;
  private final Cache<String, Long> blockedUntilNanos;

  /**
   * @param onBlocked gets the network, once for each block
   */
  FloodGuard(LimitSettings.Rate rate, LongSupplier nanoTime, Consumer<String> onBlocked) {
    this.points = new RateLimiter(rate, nanoTime);
    this.nanoTime = nanoTime;
    this.onBlocked = onBlocked;
    this.blockedUntilNanos =
        Caffeine.newBuilder()
            .maximumSize(RateLimiter.MAX_CALLERS)
            .expireAfterWrite(BLOCK_TIME)
            .ticker(nanoTime::getAsLong)
            .executor(Runnable::run)
            .build();
  }

  /** Nothing counts during a block, so that clients that reconnect cannot extend it. */
  void count(String network, long cost) {
    if (cost == 0 || !remainingBlock(network).isZero() || points.count(network, cost).isZero()) {
      return;
    }
    long untilNanos = nanoTime.getAsLong() + BLOCK_TIME.toNanos();
    if (blockedUntilNanos.asMap().putIfAbsent(network, untilNanos) == null) {
      log.warn("flood blocked address={} seconds={}", network, BLOCK_TIME.toSeconds());
      onBlocked.accept(network);
    }
  }

  /** Whether the network is blocked, or close to being blocked. */
  boolean isBusy(String network) {
    return points.used(network) > BUSY_POINTS || !remainingBlock(network).isZero();
  }

  /** Zero if the network is not blocked. */
  Duration remainingBlock(String network) {
    var untilNanos = blockedUntilNanos.getIfPresent(network);
    return untilNanos == null
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(0, untilNanos - nanoTime.getAsLong()));
  }
}
