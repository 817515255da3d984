package dev.usher.grpc;

import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.api.health.v1.Health;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.policy.ApiDescriptors;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Graph;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;

/**
 * Decides whether this node takes new calls, counts the active ones, and ends open streams when the
 * node drains or shuts down. Thread-safe.
 */
public final class DrainControl {
  private enum State {
    OPEN,
    /** Reversible: the operator drains this node. */
    DRAINING,
    /** Final. */
    SHUT_DOWN
  }

  /** Operators and load balancers need these on a draining node. */
  static final Set<String> SERVED_WHILE_DRAINING =
      Set.of(
          ClusterService.name,
          Health.name,
          ApiDescriptors.REFLECTION_V1,
          ApiDescriptors.REFLECTION_V1ALPHA);

  private final HeapPressureGuard heapLimit;
  private final AtomicLong activeCalls = new AtomicLong();
  private final SharedKillSwitch untilShutdown = KillSwitches.shared("edge-streams");
  private volatile SharedKillSwitch untilDraining = KillSwitches.shared("edge-watches");
  private volatile State state = State.OPEN;

  public DrainControl() {
    this(HeapPressureGuard.ofProcess());
  }

  DrainControl(HeapPressureGuard heapLimit) {
    this.heapLimit = heapLimit;
  }

  /** Client calls without a response yet. Open streams are not counted. */
  long activeCalls() {
    return activeCalls.get();
  }

  HeapPressureGuard heapLimit() {
    return heapLimit;
  }

  public boolean isOpen() {
    return state == State.OPEN;
  }

  /** Passes a request to its handler, or rejects it with DRAINING or OVERLOADED. */
  CompletionStage<HttpResponse> admit(
      String service,
      HttpRequest request,
      RequestRouter.Handler handler,
      RejectionHandler rejections)
      throws Exception {
    if (SERVED_WHILE_DRAINING.contains(service)) {
      return state == State.SHUT_DOWN
          ? rejections.reject(request, shutdownError())
          : handler.apply(request);
    }
    // Counted before the state is read: a count of 0 after draining began is final.
    activeCalls.incrementAndGet();
    boolean started = false;
    try {
      var rejection = rejection(request.getUri().path());
      var response =
          rejection.isPresent()
              ? rejections.reject(request, rejection.get())
              : handler.apply(request);
      started = true;
      return response.whenComplete((done, failure) -> activeCalls.decrementAndGet());
    } finally {
      if (!started) {
        activeCalls.decrementAndGet();
      }
    }
  }

  /** Builds the response to a rejected request. */
  @FunctionalInterface
  interface RejectionHandler {
    CompletionStage<HttpResponse> reject(HttpRequest request, ApiErrors.CallException error);
  }

  private Optional<ApiErrors.CallException> rejection(String path) {
    return switch (state) {
      case OPEN -> heapLimit.refuses(path) ? Optional.of(heapFull()) : Optional.empty();
      case DRAINING ->
          Optional.of(
              ApiErrors.of(ErrorReason.DRAINING, "This node is being drained. Call another node."));
      case SHUT_DOWN -> Optional.of(shutdownError());
    };
  }

  /**
   * Throws the OVERLOADED that a new call would get if the heap is full.
   *
   * @param method {@code package.Service/Method}
   */
  public void requireHeap(String method) {
    if (heapLimit.refuses("/" + method)) {
      throw heapFull();
    }
  }

  private static ApiErrors.CallException heapFull() {
    return ApiErrors.of(
        ErrorReason.OVERLOADED,
        "The memory of this node is full, so nothing can be added. Try again in a minute. If it"
            + " stays full, the operator has to raise the heap (-Xmx) of all nodes.");
  }

  private static ApiErrors.CallException shutdownError() {
    return ApiErrors.of(ErrorReason.DRAINING, "This node is shutting down. Call another node.");
  }

  /** For streams that clients can resume at another node. */
  <T> Graph<FlowShape<T, T>, SharedKillSwitch> untilDraining() {
    return untilDraining.flow();
  }

  /** For streams of operators and health checks. */
  public <T> Graph<FlowShape<T, T>, SharedKillSwitch> untilShutdown() {
    return untilShutdown.flow();
  }

  /** Starts or ends draining. No effect after {@link #shutDown}. */
  synchronized void setDraining(boolean on) {
    if (state == State.SHUT_DOWN) {
      return;
    }
    state = on ? State.DRAINING : State.OPEN;
    if (on) {
      untilDraining.abort(
          ApiErrors.of(
              ErrorReason.DRAINING, "This node is being drained. Resume at another node."));
      untilDraining = KillSwitches.shared("edge-watches");
    }
  }

  synchronized void shutDown() {
    state = State.SHUT_DOWN;
    untilDraining.abort(shutdownError());
    untilShutdown.abort(shutdownError());
  }
}
