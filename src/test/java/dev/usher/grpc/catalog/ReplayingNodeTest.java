package dev.usher.grpc.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.Venue;
import dev.usher.grpc.booking.SeatWatch;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.grpc.testing.GrpcTestClient;
import dev.usher.grpc.testing.TestAccounts;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A node has restarted, and has not applied the entry that has raised the cluster version. */
class ReplayingNodeTest {
  private static final String CREATE = "usher.catalog.v1.CatalogService/CreateVenue";

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private final SeatGroups seats =
      new SeatGroups(List.of(new Replaying(edge.first, new AtomicBoolean()), edge.second));

  @AutoClose
  private final GrpcTestClient restarted =
      new GrpcTestClient(edge.bind(seats, SeatWatch.WatchSettings.DEFAULT).address());

  @Test
  void itStoresWhatAnyOtherNodeWould() throws IOException {
    var request =
        CreateVenueRequest.newBuilder()
            .setVenueId("theatre")
            .setRequestId("r")
            .setSeatingPlan(
                ByteString.copyFrom(Files.readAllBytes(Path.of("conf", "venues", "theatre.json"))))
            .build();
    var type = Venue.getDefaultInstance();

    edge.first.setAvailable(false);
    assertThat(restarted.callExpectingError(CREATE, request, TestAccounts.ORGANIZER).reason())
        .isEqualTo("NOT_READY");
    edge.first.setAvailable(true);

    assertThat(restarted.call(CREATE, request, type, TestAccounts.ORGANIZER))
        .isEqualTo(edge.client.call(CREATE, request, type, TestAccounts.ORGANIZER));
  }

  private record Replaying(Replica<SeatGroupView> origin, AtomicBoolean hasCaughtUp)
      implements Replica<SeatGroupView> {
    @Override
    public int clusterVersion() {
      return hasCaughtUp.get() ? origin.clusterVersion() : ClusterVersion.V1;
    }

    @Override
    public <R> CompletionStage<R> read(Function<SeatGroupView, R> query, Duration timeout) {
      return origin.read(
          view -> {
            hasCaughtUp.set(true);
            return query.apply(view);
          },
          timeout);
    }

    @Override
    public <R> CompletionStage<R> readStale(Function<SeatGroupView, R> query) {
      return origin.readStale(query);
    }

    @Override
    public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
      return origin.propose(proposal, timeout);
    }

    @Override
    public GroupId group() {
      return origin.group();
    }

    @Override
    public boolean isLeader() {
      return false;
    }

    @Override
    public Optional<NodeId> leader() {
      return origin.leader();
    }
  }
}
