package dev.usher.grpc;

import dev.usher.api.policy.v1.Policy;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.CallContext.CallDeadline;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.replica.Replica;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Notices that this node is cut off: it has known no leader of any group for longer than an
 * election takes. Its calls then do not wait for one and its watches end, so that callers try
 * another node. Thread-safe.
 */
public final class LeaderWatch {
  /** Checks are counted instead of time, so a pause of this process counts once. */
  static final int MAX_ELECTION_TIMEOUTS = 10;

  /** Enough to read this node's own replica. */
  private static final String LOCAL_READ_TIMEOUT = "500m";

  private final List<Replica<?>> groups;
  private final AtomicInteger checksWithoutLeader = new AtomicInteger();
  private volatile SharedKillSwitch watches = KillSwitches.shared("until-cut-off");

  public LeaderWatch(List<Replica<?>> groups) {
    this.groups = List.copyOf(groups);
  }

  /** Call it once in each election timeout. */
  public void check() {
    if (knowsLeader()) {
      checksWithoutLeader.set(0);
    } else {
      checksWithoutLeader.incrementAndGet();
    }
    if (isCutOff()) {
      var open = watches;
      watches = KillSwitches.shared("until-cut-off");
      open.abort(cutOffError());
    }
  }

  /** Fails the stream with NO_LEADER when this node is cut off, now or later. */
  <T> Source<T, NotUsed> untilCutOff(Source<T, NotUsed> stream) {
    return isCutOff() ? Source.failed(cutOffError()) : stream.via(watches.flow());
  }

  private static ApiErrors.CallException cutOffError() {
    return ApiErrors.of(
        ErrorReason.NO_LEADER, "This node cannot reach a leader. Resume at another node.");
  }

  boolean isCutOff() {
    return checksWithoutLeader.get() > MAX_ELECTION_TIMEOUTS && !knowsLeader();
  }

  private boolean knowsLeader() {
    return groups.stream().anyMatch(group -> group.leader().isPresent());
  }

  /**
   * The call as a node that is cut off runs it. Writes and checks of roles need a leader, and throw
   * NO_LEADER. A public read may not, as with {@code allow_stale}, so it gets a short deadline.
   */
  static HttpRequest withoutWaiting(MethodPolicy policy, HttpRequest request) {
    if (!policy.roles().isEmpty() || policy.declared().getEffect() != Policy.Effect.EFFECT_READ) {
      throw ApiErrors.noLeader(Optional.empty());
    }
    return policy.method().isServerStreaming()
        ? request
        : request
            .removeHeader(CallDeadline.HEADER)
            .addHeader(RawHeader.create(CallDeadline.HEADER, LOCAL_READ_TIMEOUT));
  }
}
