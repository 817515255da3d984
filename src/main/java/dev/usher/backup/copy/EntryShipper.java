package dev.usher.backup.copy;

import dev.usher.backup.proto.CopyBatch;
import dev.usher.environment.BackgroundLoop;
import dev.usher.environment.Backoff;
import dev.usher.environment.Environment;
import dev.usher.environment.Waiting;
import dev.usher.error.FailureText;
import dev.usher.replica.Replica;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the queued entries once a second, and sooner if a payment waits for them. */
final class EntryShipper implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EntryShipper.class);

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Bounds the number of objects, which cost money and make a restore slower. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

  /** The longest time that a payment waits for an upload. */
  static final Duration MAX_WAIT = Duration.ofSeconds(2);

  private static final Duration READ_TIMEOUT = Duration.ofMillis(700);
  private static final Backoff RETRY = new Backoff(INTERVAL, Duration.ofSeconds(30));

  /**
   * The last object that is stored.
   *
   * @param end see {@link EntryQueue#position}
   */
  record Shipped(Generation generation, int number, long end) {}

  /**
   * One upload. A caller who waits for it completes {@code wanted}, and the shipper completes
   * {@code ended} when the attempt is over.
   */
  private record Round(CompletableFuture<Boolean> wanted, CompletableFuture<Boolean> ended) {
    Round() {
      this(new CompletableFuture<>(), new CompletableFuture<>());
    }
  }

  private final CopyStore store;
  private final EntryQueue queue;
  private final List<Replica<?>> groups;
  private final Environment environment;
  private final BackgroundLoop loop;
  private Round next = new Round();
  private volatile @Nullable Shipped shipped;
  private volatile String failure = "";
  private int failures;

  /**
   * The batch whose upload has failed, and must be sent again unchanged. A request that has timed
   * out may still arrive, so the object's name must never get other entries.
   */
  private Optional<EntryQueue.Batch> unconfirmed = Optional.empty();

  EntryShipper(
      CopyStore store, EntryQueue queue, List<Replica<?>> groups, Environment environment) {
    this.store = store;
    this.queue = queue;
    this.groups = groups;
    this.environment = environment;
    this.loop = new BackgroundLoop(environment, "copy-entries");
  }

  void start() {
    loop.start(this::step);
  }

  /** Completes when all that is committed now has been sent, or that has failed. */
  CompletionStage<Boolean> sendNow() {
    Round round;
    synchronized (this) {
      round = next;
      round.wanted().complete(true);
    }
    return environment.orElseAfter(round.ended(), MAX_WAIT, false);
  }

  /** False while the target fails, or is so slow that waiting for it would be of no use. */
  boolean keepsUp() {
    return failure.isEmpty() && queue.longestWait().compareTo(INTERVAL.plus(MAX_WAIT)) < 0;
  }

  /** Returns why the last upload failed; empty if it succeeded. */
  String failure() {
    return failure;
  }

  Optional<Shipped> shipped() {
    return Optional.ofNullable(shipped);
  }

  private Duration step() {
    var round = next;
    environment.orElseAfter(round.wanted(), INTERVAL.minus(MIN_INTERVAL), false).join();
    long startMs = environment.monotonicMillis();
    synchronized (this) {
      next = new Round();
    }
    try {
      if (round.wanted().isDone()) {
        catchUp();
      }
      sendUpTo(queue.position());
      failure = "";
      failures = 0;
      return MIN_INTERVAL.minusMillis(environment.monotonicMillis() - startMs);
    } catch (IOException | RuntimeException e) {
      failure = FailureText.describe(e);
      if (failures++ == 0) {
        log.warn("copy=failing cause={}", failure);
      }
      return RETRY.after(failures);
    } finally {
      // The waiting callers go on with their payments on another thread, so that they do not hold
      // up the next upload.
      environment.virtualThreads().execute(() -> round.ended().complete(true));
    }
  }

  /**
   * Waits briefly until this node has applied what each group has committed. A follower may not
   * have applied a booking yet, or its buyer's account in another group.
   */
  private void catchUp() {
    var reads = groups.stream().map(group -> group.read(view -> true, READ_TIMEOUT)).toList();
    reads.forEach(read -> Waiting.awaitOrElse(read, false));
  }

  private void sendUpTo(long position) throws IOException {
    do {
      unconfirmed = unconfirmed.or(queue::peek);
      if (unconfirmed.isEmpty()) {
        return;
      }
      send(unconfirmed.get());
      unconfirmed = Optional.empty();
    } while (shipped().orElseThrow().end() < position);
  }

  private void send(EntryQueue.Batch batch) throws IOException {
    var last = shipped;
    int number =
        last != null && last.generation().equals(batch.generation()) ? last.number() + 1 : 1;
    var object =
        CopyBatch.newBuilder().setTimeMillis(environment.millis()).addAllEntries(batch.entries());
    if (last != null && number == 1 && last.end() + batch.entries().size() == batch.end()) {
      object.setFollows(last.generation().log(last.number()));
    }
    store.put(batch.generation().log(number), object.build().toByteArray());
    shipped = new Shipped(batch.generation(), number, batch.end());
    queue.remove(batch);
  }

  /** Sends the remaining entries if the target keeps up, and then stops. */
  @Override
  public void close() {
    if (queue.hasBase() && keepsUp()) {
      sendNow().toCompletableFuture().join();
    }
    loop.close();
  }
}
