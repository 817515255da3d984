package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.grpc.testing.GrpcTestClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LeaderWatchTest {
  @AutoClose private static final EdgeFixture edge = EdgeFixture.withEvent("hamlet");

  @Test
  void onlyALongTimeWithoutAnyLeaderCounts() {
    var watch = new LeaderWatch(List.of(edge.system, edge.first));
    for (int election = 0; election < 3; election++) {
      setLeaders(true);
      watch.check();
      setLeaders(false);
      for (int i = 0; i < LeaderWatch.MAX_ELECTION_TIMEOUTS; i++) {
        watch.check();
      }
      assertThat(watch.isCutOff()).isFalse();
    }

    watch.check();
    assertThat(watch.isCutOff()).isTrue();
    edge.first.setAvailable(true);
    assertThat(watch.isCutOff()).isFalse();
  }

  @Test
  void aNodeThatIsCutOffRefusesSalesButNotStaleReadsOrOperators() {
    edge.electionTimeout = Duration.ofMillis(10);
    var hold = BookingService.name + "/CreateHold";
    var stale =
        ListSeatsRequest.newBuilder().setParent("events/hamlet").setAllowStale(true).build();
    try (var client = new GrpcTestClient(edge.bind().address())) {
      setLeaders(false);

      // A call that is not refused at once fails for its missing session.
      edge.awaitValue(() -> reason(client, hold), "NO_LEADER"::equals);
      assertThat(reason(client, ClusterService.name + "/VerifyConsistency"))
          .isEqualTo("SESSION_REQUIRED");
      edge.awaitValue(
          () ->
              client.call(
                  BookingService.name + "/ListSeats", stale, Empty.getDefaultInstance(), ""),
          seats -> seats.getSerializedSize() > 0);

      setLeaders(true);
      assertThat(reason(client, hold)).isEqualTo("SESSION_REQUIRED");
    }
  }

  private static String reason(GrpcTestClient client, String method) {
    return client.callExpectingError(method, Empty.getDefaultInstance(), "").reason();
  }

  private static void setLeaders(boolean areKnown) {
    List.of(edge.system, edge.first, edge.second).forEach(group -> group.setAvailable(areKnown));
  }
}
