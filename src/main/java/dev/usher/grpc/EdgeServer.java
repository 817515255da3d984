package dev.usher.grpc;

import dev.usher.grpc.admission.Admission;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.port.ClientPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The bound client port. It stops with its actor system: in the phase {@code service-unbind} it
 * rejects new calls and ends open streams, in {@code service-requests-done} it waits for active
 * calls.
 */
public final class EdgeServer {
  /** How long shutdown waits for active calls. */
  public static final Duration MAX_SHUTDOWN_WAIT = Duration.ofSeconds(8);

  private final ClientPort port;
  private final DrainControl drainControl;
  private final Admission admission;
  private final CallLimiter limits;
  private final LongSupplier requests;
  private final Runnable quietWork;

  public EdgeServer(
      ClientPort port,
      DrainControl drainControl,
      Admission admission,
      CallLimiter limits,
      LongSupplier requests,
      Runnable quietWork,
      ActorSystem<?> system) {
    this.port = port;
    this.admission = admission;
    this.limits = limits;
    this.requests = requests;
    this.quietWork = quietWork;
    this.drainControl = drainControl;
    CoordinatedShutdown.get(system)
        .addTask(CoordinatedShutdown.PhaseServiceUnbind(), "grpc-edge-drain", this::stopAccepting);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceRequestsDone(),
            "grpc-edge-close",
            () -> terminate(MAX_SHUTDOWN_WAIT));
  }

  public InetSocketAddress address() {
    return port.address();
  }

  /**
   * While draining, new calls and open seat watches of clients fail with UNAVAILABLE (DRAINING).
   * ClusterService, health and reflection are still served.
   */
  public void setDraining(boolean on) {
    drainControl.setDraining(on);
  }

  /** Sets what frees memory while calls are refused for a full heap. It must not block. */
  public void onHeapFull(Supplier<CompletionStage<?>> release) {
    drainControl.heapLimit().setRelease(release);
  }

  /** Checks the heap as a call would, so that a refusal also ends while nobody calls. */
  public void checkHeap() {
    var unused = drainControl.heapLimit().isFull();
  }

  /** Prepares what later calls will need. It blocks a pool's thread, and ends early in a rush. */
  public void useQuietTime() {
    quietWork.run();
  }

  /** From now on, the proxies are those of these networks. */
  public void trust(List<String> networks) {
    limits.trust(networks);
  }

  public Admission lines() {
    return admission;
  }

  /** Since the start, without health checks and the operators' calls about the cluster. */
  public long requestCount() {
    return requests.getAsLong();
  }

  /** Client calls without a response yet. */
  public long activeCalls() {
    return drainControl.activeCalls();
  }

  /**
   * Closes the port to new connections. Open streams and new calls on open connections fail with
   * UNAVAILABLE (DRAINING); active calls continue. Idempotent.
   */
  public CompletionStage<Done> stopAccepting() {
    drainControl.shutDown();
    return port.unbind().thenApply(unbound -> Done.done());
  }

  /** Stops accepting, then closes all connections once their calls are done or time is up. */
  public CompletionStage<Done> terminate(Duration deadline) {
    return stopAccepting()
        .thenCompose(unbound -> port.close(deadline))
        .thenApply(closed -> Done.done());
  }
}
