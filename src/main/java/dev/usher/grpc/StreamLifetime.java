package dev.usher.grpc;

import com.google.protobuf.Message;
import dev.usher.grpc.policy.MethodPolicy;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Decides which states of this node end a stream. Every stream ends when the node shuts down. A
 * buyer's watch can be resumed at another node, so it also ends when this node drains, and when
 * this node is cut off unless its request has {@code allow_stale}.
 *
 * <p>The watches of health and of the cluster stay open, because they report those very states.
 */
public record StreamLifetime(DrainControl drainControl, LeaderWatch leaders) {

  <T> Source<T, NotUsed> limit(Message request, Source<T, NotUsed> stream) {
    var policy = MethodPolicy.ofRequest(request, true);
    var service = policy.method().getService().getFullName();
    if (!policy.isPublicWatch() || DrainControl.SERVED_WHILE_DRAINING.contains(service)) {
      return stream.via(drainControl.untilShutdown());
    }
    return (allowsStale(request) ? stream : leaders.untilCutOff(stream))
        .via(drainControl.untilDraining());
  }

  private static boolean allowsStale(Message request) {
    var field = request.getDescriptorForType().findFieldByName("allow_stale");
    return field != null && request.getField(field).equals(true);
  }
}
