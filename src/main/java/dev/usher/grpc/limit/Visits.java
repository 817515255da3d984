package dev.usher.grpc.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Numbers the visits of addresses in the order in which they began. The number is the visitor's
 * place in every line of the node, and the client needs no token to keep it. Thread-safe.
 */
public final class Visits {
  /**
   * A purchase takes about ten calls. After this many that went through a line the address starts
   * again at the end, so that an early one cannot stay in front for ever.
   */
  public static final int TURNS = 32;

  /** As long as a hold lasts. */
  static final Duration IDLE = Duration.ofMinutes(15);

  private static final int MAX_VISITS = 100_000;

  private record Visit(long number, AtomicInteger turns) {}

  private final AtomicLong count = new AtomicLong();
  private final Cache<String, Visit> visits;

  public Visits(LongSupplier nanoTime) {
    this.visits =
        Caffeine.newBuilder()
            .maximumSize(MAX_VISITS)
            .expireAfterAccess(IDLE)
            .ticker(nanoTime::getAsLong)
            .executor(Runnable::run)
            .build();
  }

  /** Begins a visit if the address has none. */
  public long numberOf(ClientAddress client) {
    return visits
        .get(client.network(), network -> new Visit(count.incrementAndGet(), new AtomicInteger()))
        .number();
  }

  /** A call has started that had to wait. */
  public void served(ClientAddress client) {
    visits
        .asMap()
        .computeIfPresent(
            client.network(),
            (network, visit) -> visit.turns().incrementAndGet() < TURNS ? visit : null);
  }

  /** Puts an address ahead of all visitors: the counter must sell while the shop has a rush. */
  public void staffCalled(ClientAddress client) {
    visits.put(client.network(), new Visit(0, new AtomicInteger()));
  }
}
