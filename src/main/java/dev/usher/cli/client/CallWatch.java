package dev.usher.cli.client;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Keeps the deadline of one call, and finds out why the call has no success. A thread of its own
 * asks the nodes meanwhile, so no attempt is delayed or cut short. A call that is only slow at a
 * node that is ready gets no notice.
 */
final class CallWatch implements AutoCloseable {
  /** The nodes are asked after this time without success, and have as long to answer. */
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /** Tells each cause once, also for calls that run in parallel, until a call gets an answer. */
  static final class Notices {
    private final Consumer<String> listener;
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    Notices(Consumer<String> listener) {
      this.listener = listener;
    }
  }

  private final NodeChannels channels;
  private final UsherClient.ClientClock clock;
  private final Duration deadline;
  private final Duration interval;
  private final Optional<Notices> notices;
  private final CountDownLatch ended = new CountDownLatch(1);

  /** Held while a notice is written, so that none follows the call's result. */
  private final ReentrantLock telling = new ReentrantLock();

  private volatile long endNanos;
  private volatile int node;
  private volatile boolean hasFailed;
  private volatile boolean isStreaming;
  private volatile boolean hasNewMessage;
  private volatile Optional<CallFailedException> refusal = Optional.empty();

  /** The latest complete diagnosis, or the first while it is being made. */
  private volatile Optional<CompletableFuture<ClusterDiagnosis>> latest = Optional.empty();

  private CallWatch(
      NodeChannels channels,
      UsherClient.ClientClock clock,
      Duration deadline,
      Optional<Notices> notices) {
    this.channels = channels;
    this.clock = clock;
    this.deadline = deadline;
    // The first diagnosis is complete by the deadline, however short that is.
    this.interval = Comparators.min(INTERVAL, deadline.dividedBy(2));
    this.notices = notices;
    this.endNanos = clock.nanoTime() + deadline.toNanos();
  }

  /**
   * @param notices empty if the nodes are not to be asked
   */
  static CallWatch start(
      NodeChannels channels,
      UsherClient.ClientClock clock,
      Duration deadline,
      Optional<Notices> notices) {
    var watch = new CallWatch(channels, clock, deadline, notices);
    notices.ifPresent(to -> Thread.ofPlatform().daemon().start(() -> watch.run(to)));
    return watch;
  }

  /** Negative after the deadline. */
  Duration remaining() {
    return Duration.ofNanos(endNanos - clock.nanoTime());
  }

  void attemptBegan(int at) {
    node = at;
  }

  void attemptFailed(CallFailedException failure) {
    hasFailed = true;
    isStreaming = false;
    if (failure.isAboutTheCall()) {
      refusal = Optional.of(failure);
    }
  }

  /** A message of a stream is a success, and the deadline begins again. */
  void messageArrived() {
    endNanos = clock.nanoTime() + deadline.toNanos();
    hasNewMessage = true;
    isStreaming = true;
    hasFailed = false;
    refusal = Optional.empty();
    latest = Optional.empty();
    notices.ifPresent(to -> to.told.clear());
  }

  /** Returns the error of a call whose last attempt has failed. */
  CallFailedException giveUp(CallFailedException last) {
    end();
    var diagnosis =
        notices
            .filter(any -> !Thread.currentThread().isInterrupted())
            .map(any -> latest.orElseGet(this::diagnose).join());
    return CallFailedException.unavailable(
        deadline, channels.nodes().size(), last, refusal, diagnosis);
  }

  @Override
  public void close() {
    if (ended.getCount() > 0) {
      end();
      notices.ifPresent(to -> to.told.clear());
    }
  }

  private void end() {
    telling.lock();
    try {
      ended.countDown();
    } finally {
      telling.unlock();
    }
  }

  private CompletableFuture<ClusterDiagnosis> diagnose() {
    return NodeProbe.askAll(channels, interval);
  }

  private void run(Notices to) {
    while (!Uninterruptibles.awaitUninterruptibly(ended, interval)) {
      if (hasNewMessage) {
        hasNewMessage = false;
        continue;
      }
      var asked = diagnose();
      if (latest.isEmpty()) {
        latest = Optional.of(asked);
      }
      var diagnosis = asked.join();
      latest = Optional.of(asked);
      telling.lock();
      try {
        if (ended.getCount() > 0 && !hasNewMessage) {
          explain(diagnosis, to);
        }
      } finally {
        telling.unlock();
      }
    }
  }

  private void explain(ClusterDiagnosis diagnosis, Notices to) {
    var state = diagnosis.nodes().get(node).state();
    var refused = refusal;
    if (isStreaming && state.answers()) {
      return;
    }
    // A node that is drained or starting still serves some calls.
    if (diagnosis.isOutage() && (hasFailed || state != ClusterDiagnosis.ProbedState.NOT_READY)) {
      var summary = diagnosis.summary();
      tell(to, summary, summary, diagnosis, "→ " + diagnosis.nextStep() + "\n");
    } else if (refused.isPresent()) {
      tell(to, refused.get().reason(), String.valueOf(refused.get().getMessage()), diagnosis, "");
    } else if (state == ClusterDiagnosis.ProbedState.SILENT) {
      var address = channels.nodes().get(node);
      tell(to, "silent", "The call waits for " + address + ". Other nodes answer.", diagnosis, "");
    }
  }

  private void tell(
      Notices to, String cause, String summary, ClusterDiagnosis diagnosis, String advice) {
    if (!to.told.add(cause)) {
      return;
    }
    var text = new StringBuilder("usher: ").append(summary).append('\n');
    diagnosis.lines().forEach(line -> text.append("  ").append(line).append('\n'));
    long seconds = Math.ceilDiv(remaining().toMillis(), 1_000);
    text.append(advice)
        .append(
            seconds > 0
                ? "Still trying, for another " + seconds + " s (--timeout).\n"
                : "Still waiting, until the node answers or its connection fails.\n");
    to.listener.accept(text.toString());
  }
}
