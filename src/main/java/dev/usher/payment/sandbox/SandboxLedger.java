package dev.usher.payment.sandbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes all requests on one thread, which owns the {@link LedgerState}. It takes up to {@value
 * #MAX_BATCH} queued requests, decides on them in order, writes their entries with one fsync and
 * then answers them. Reads also wait for the fsync, so they never show a change that could be lost.
 * After a failed write all requests are refused, since the disk's content is unknown.
 */
final class SandboxLedger implements AutoCloseable {
  interface LedgerStorage extends AutoCloseable {
    /** Makes the entries durable. If it throws, some of them may be durable. */
    void append(List<LedgerEntry> batch) throws IOException;

    @Override
    void close() throws IOException;
  }

  /**
   * A request in the ledger. Its response can be rebuilt from it.
   *
   * @param atMs milliseconds since 1970
   * @param key the Idempotency-Key, if there was one
   * @param fingerprint of the parameters, to recognize a reused key
   * @param objects new states of objects; the first is returned to the client
   * @param error returned to the client
   * @param superseded whether the objects are in other entries, perhaps with newer states: this one
   *     is kept only for its response
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record LedgerEntry(
      long atMs,
      @Nullable String key,
      @Nullable String fingerprint,
      List<LedgerObject> objects,
      @Nullable StripeApiError error,
      boolean superseded) {
    LedgerEntry {
      objects = List.copyOf(objects);
    }

    LedgerEntry(
        long atMs,
        @Nullable String key,
        @Nullable String fingerprint,
        List<LedgerObject> objects,
        @Nullable StripeApiError error) {
      this(atMs, key, fingerprint, objects, error, false);
    }

    /** This entry for a compacted ledger, which has the objects in entries of their own. */
    LedgerEntry responseOnly() {
      return new LedgerEntry(atMs, key, fingerprint, objects, error, true);
    }
  }

  static final int MAX_QUEUED = 8_192;
  static final int MAX_BATCH = 256;

  private static final Logger LOG = LoggerFactory.getLogger(SandboxLedger.class);

  private final LedgerState state;
  private final LedgerStorage storage;
  private final LongSupplier nowMs;
  private final BlockingQueue<Job> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
  private final Set<String> keysInUse = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Optional<Throwable>> ended = new CompletableFuture<>();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final Thread thread;

  /** Used only by the thread. */
  private boolean stopping;

  /**
   * @param nowMs milliseconds since 1970
   */
  SandboxLedger(LedgerState state, LedgerStorage storage, LongSupplier nowMs) {
    this.state = state;
    this.storage = storage;
    this.nowMs = nowMs;
    this.thread = Thread.ofPlatform().name("usher-sandbox-ledger").unstarted(this::run);
  }

  SandboxLedger start() {
    thread.start();
    return this;
  }

  /**
   * A request that may change the ledger.
   *
   * @param key the Idempotency-Key, or null
   * @param decide may throw a {@link FormParams.BadRequestException}: then nothing is recorded
   */
  record WriteRequest(
      @Nullable String key,
      String fingerprint,
      BiFunction<LedgerState, Long, PostRequestHandler.Decision> decide) {}

  /** Completes when the entry is durable. Never fails; errors are in the entry. */
  CompletionStage<WriteResult> write(WriteRequest write) {
    var key = write.key();
    if (key != null && !keysInUse.add(key)) {
      return CompletableFuture.completedFuture(WriteResult.unrecorded(StripeApiError.keyInUse()));
    }
    var job = new WriteJob(write);
    enqueue(job);
    return job.response;
  }

  /** Runs a query on the ledger's thread; its result must be immutable. */
  <R> CompletionStage<R> read(Function<LedgerState, R> query) {
    var job = new ReadJob<>(query);
    enqueue(job);
    return job.response;
  }

  /** Completes when the thread has ended, with the failure if there was one. */
  CompletionStage<Optional<Throwable>> ended() {
    return ended.copy();
  }

  private void enqueue(Job job) {
    if (ended.isDone()) {
      job.fail(StripeApiError.ledgerFailed());
    } else if (!queue.offer(job)) {
      job.fail(StripeApiError.tooManyRequests());
    } else if (ended.isDone()) {
      failQueued();
    }
  }

  private void run() {
    var batch = new ArrayList<Job>(MAX_BATCH);
    Optional<Throwable> reason =
        Optional.of(new IllegalStateException("the ledger's thread ended unexpectedly"));
    try {
      while (!stopping) {
        batch.clear();
        batch.add(queue.take());
        queue.drainTo(batch, MAX_BATCH - 1);
        process(batch);
      }
      batch.clear();
      reason = Optional.empty();
    } catch (IOException | InterruptedException | RuntimeException e) {
      LOG.error("ledger=failed reason={}", e.toString(), e);
      reason = Optional.of(e);
    } finally {
      end(batch, reason);
    }
  }

  private void process(List<Job> batch) throws IOException {
    long now = nowMs.getAsLong();
    var entries = new ArrayList<LedgerEntry>(batch.size());
    for (var job : batch) {
      var entry = job.decide(now);
      if (entry != null) {
        state.apply(entry);
        entries.add(entry);
      }
    }
    if (!entries.isEmpty()) {
      storage.append(entries);
    }
    batch.forEach(Job::complete);
  }

  private void end(List<Job> batch, Optional<Throwable> reason) {
    ended.complete(reason);
    batch.forEach(job -> job.fail(StripeApiError.ledgerFailed()));
    failQueued();
  }

  private void failQueued() {
    for (var job = queue.poll(); job != null; job = queue.poll()) {
      job.fail(StripeApiError.ledgerFailed());
    }
  }

  @Override
  public void close() throws IOException {
    if (closing.compareAndSet(false, true)) {
      enqueue(new StopJob());
      Optional<Throwable> reason = ended.join();
      LOG.info("ledger=closed clean={}", reason.isEmpty());
      storage.close();
    }
  }

  /**
   * The result of a write.
   *
   * @param replayed whether the entry belongs to an earlier request with the same key
   */
  record WriteResult(LedgerEntry entry, boolean replayed) {
    static WriteResult unrecorded(StripeApiError error) {
      return new WriteResult(new LedgerEntry(0, null, null, List.of(), error), false);
    }
  }

  private interface Job {
    /** Returns the entry to write, or null if there is none. */
    @Nullable LedgerEntry decide(long now);

    void complete();

    void fail(StripeApiError error);
  }

  private final class WriteJob implements Job {
    private final WriteRequest write;
    private final CompletableFuture<WriteResult> response = new CompletableFuture<>();
    private WriteResult decided = WriteResult.unrecorded(StripeApiError.ledgerFailed());

    WriteJob(WriteRequest write) {
      this.write = write;
    }

    @Override
    public @Nullable LedgerEntry decide(long now) {
      var key = write.key();
      var before = key == null ? Optional.<LedgerEntry>empty() : state.findByKey(key, now);
      if (before.isPresent()) {
        decided =
            write.fingerprint().equals(before.get().fingerprint())
                ? new WriteResult(before.get(), true)
                : WriteResult.unrecorded(StripeApiError.keyReused());
        return null;
      }
      try {
        var decision = write.decide().apply(state, now);
        var entry =
            new LedgerEntry(now, key, write.fingerprint(), decision.objects(), decision.error());
        decided = new WriteResult(entry, false);
        return entry;
      } catch (FormParams.BadRequestException e) {
        decided = WriteResult.unrecorded(e.error());
        return null;
      }
    }

    @Override
    public void complete() {
      if (write.key() != null) {
        keysInUse.remove(write.key());
      }
      response.complete(decided);
    }

    @Override
    public void fail(StripeApiError error) {
      decided = WriteResult.unrecorded(error);
      complete();
    }
  }

  private final class StopJob implements Job {
    @Override
    public @Nullable LedgerEntry decide(long now) {
      stopping = true;
      return null;
    }

    @Override
    public void complete() {}

    /** The queue is full: interrupts the thread instead. */
    @Override
    public void fail(StripeApiError error) {
      thread.interrupt();
    }
  }

  private final class ReadJob<R> implements Job {
    private final Function<LedgerState, R> query;
    private final CompletableFuture<R> response = new CompletableFuture<>();
    private @Nullable Runnable completion;

    ReadJob(Function<LedgerState, R> query) {
      this.query = query;
    }

    @Override
    public @Nullable LedgerEntry decide(long now) {
      try {
        R result = query.apply(state);
        completion = () -> response.complete(result);
      } catch (RuntimeException e) {
        completion = () -> response.completeExceptionally(e);
      }
      return null;
    }

    @Override
    public void complete() {
      if (completion != null) {
        completion.run();
      }
    }

    @Override
    public void fail(StripeApiError error) {
      response.completeExceptionally(new FormParams.BadRequestException(error));
    }
  }
}
