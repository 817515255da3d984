package dev.usher.cli.client;

import dev.usher.api.health.v1.HealthCheckRequest;
import dev.usher.api.health.v1.HealthCheckResponse.ServingStatus;
import dev.usher.api.health.v1.HealthGrpc;
import dev.usher.api.house.v1.GetHouseRequest;
import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.cli.client.ClusterDiagnosis.NodeAnswer;
import dev.usher.cli.client.ClusterDiagnosis.ProbedState;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Asks a node for its state with two calls that need no login. The health check needs no leader
 * either, and says whether the node is ready. If it is not, a read of the house's public settings
 * shows whether it lacks a leader.
 */
final class NodeProbe {
  private final NodeChannels channels;
  private final int node;
  private final Duration limit;
  private final CompletableFuture<NodeAnswer> report = new CompletableFuture<>();

  /** What is reported if the time ends now. */
  private volatile NodeAnswer soFar;

  private NodeProbe(NodeChannels channels, int node, Duration limit) {
    this.channels = channels;
    this.node = node;
    this.limit = limit;
    this.soFar = report(ProbedState.SILENT, "does not answer: it is frozen, overloaded or cut off");
  }

  /** Asks all nodes in parallel. Completes within {@code limit}, and never fails. */
  static CompletableFuture<ClusterDiagnosis> askAll(NodeChannels channels, Duration limit) {
    var reports =
        IntStream.range(0, channels.nodes().size())
            .mapToObj(node -> new NodeProbe(channels, node, limit).start())
            .toList();
    return CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            all -> new ClusterDiagnosis(reports.stream().map(CompletableFuture::join).toList()));
  }

  /** The look-up of a host name has no deadline, so a timer ends the wait. */
  private CompletableFuture<NodeAnswer> start() {
    Thread.ofPlatform().daemon().start(() -> report.complete(ask()));
    CompletableFuture.delayedExecutor(limit.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
        .execute(() -> report.complete(soFar));
    return report;
  }

  private NodeAnswer ask() {
    var end = Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS);
    try {
      var channel = channels.channel(node);
      var health =
          ClientCalls.blockingUnaryCall(
              channel,
              HealthGrpc.getCheckMethod(),
              CallOptions.DEFAULT.withDeadline(end),
              HealthCheckRequest.getDefaultInstance());
      return health.getStatus() == ServingStatus.SERVING
          ? report(ProbedState.READY, "is ready")
          : askWhyNotReady(channel);
    } catch (StatusRuntimeException e) {
      return reportOf(CallFailedException.of(e));
    }
  }

  private NodeAnswer reportOf(CallFailedException failure) {
    if (failure.isTlsProblem()) {
      return report(ProbedState.UNREACHABLE, "fails at TLS: " + failure.reason());
    }
    if (failure.code() == Status.Code.DEADLINE_EXCEEDED) {
      return soFar;
    }
    if (failure.reason().equals("DRAINING")) {
      return report(ProbedState.NOT_READY, "is shutting down");
    }
    // A node that refuses the check, for example at a rate limit, gives no sign of an outage.
    if (!failure.reason().isEmpty() || failure.code() == Status.Code.UNIMPLEMENTED) {
      return report(ProbedState.READY, "answers");
    }
    return report(ProbedState.UNREACHABLE, "cannot be reached: " + failure.getMessage());
  }

  private NodeAnswer askWhyNotReady(Channel channel) {
    var noLeader = report(ProbedState.NO_LEADER, "runs, but reaches no leader");
    var starting = report(ProbedState.NOT_READY, "runs, but is not ready");
    soFar = noLeader;
    try {
      var unused =
          ClientCalls.blockingUnaryCall(
              channel,
              HouseServiceGrpc.getGetHouseMethod(),
              CallOptions.DEFAULT.withDeadlineAfter(limit.toNanos() / 2, TimeUnit.NANOSECONDS),
              GetHouseRequest.newBuilder().setOmitTexts(true).build());
      return starting;
    } catch (StatusRuntimeException e) {
      var failure = CallFailedException.of(e);
      if (failure.reason().equals("DRAINING")) {
        return report(ProbedState.NOT_READY, "is drained");
      }
      return failure.reason().equals("NO_LEADER") || failure.code() == Status.Code.DEADLINE_EXCEEDED
          ? noLeader
          : starting;
    }
  }

  private NodeAnswer report(ProbedState state, String text) {
    return new NodeAnswer(channels.nodes().get(node), state, text);
  }
}
