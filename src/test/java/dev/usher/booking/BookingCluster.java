package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.replica.cluster.ReplicaTestCluster.ALL;
import static dev.usher.replica.cluster.ReplicaTestCluster.ONE;
import static dev.usher.replica.cluster.ReplicaTestCluster.TIMEOUT;
import static dev.usher.replica.cluster.ReplicaTestCluster.get;
import static java.util.Objects.requireNonNull;

import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentActor;
import dev.usher.payment.PaymentClient;
import dev.usher.raft.Bytes;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Replica;
import dev.usher.replica.cluster.ReplicaTestCluster;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.peer.TestPeerNetwork;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.state.SeatStateMachine;
import dev.usher.seats.storage.ScratchFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/**
 * Three nodes in Pekko's TestKit, with real actors and logs on disk. Only the network and the
 * payment provider are simulated. The event of {@link BookingTestData} is on sale.
 */
final class BookingCluster implements AutoCloseable {
  final FakePaymentProvider provider = new FakePaymentProvider(() -> 0, () -> 0);
  final TestPeerNetwork network;

  private final ActorTestKit kit;
  private final GroupSpec<SeatGroupView> seatGroup;
  private final GroupSpec<AccountDirectoryView> systemGroup = AccountDirectoryState.group();
  private final ReplicaTestCluster replicas;
  private final Map<NodeId, BookingCoordinator> sagas = new HashMap<>();
  private final List<ActorTestKit> journals = new ArrayList<>();

  /** Returns when every node knows the event, the buyers and their cards. */
  BookingCluster(ActorTestKit kit, Path files, String... buyers) {
    this.kit = kit;
    seatGroup = SeatStateMachine.group(0, ScratchFile.Factory.in(files));
    replicas = new ReplicaTestCluster(kit, files, List.of(seatGroup, systemGroup));
    network = replicas.network;
    await(() -> seats(ONE).clusterVersion() == ClusterVersion.NEWEST);
    await(() -> directory(ONE).replica().clusterVersion() == ClusterVersion.NEWEST);
    BookingTestData.openSale(
        new SeatGroups(List.of(seats(ONE))), EVENT, System.currentTimeMillis());
    for (var buyer : buyers) {
      BookingTestData.user(directory(ONE), buyer);
      BookingTestData.card(directory(ONE), buyer, "pm-" + buyer);
    }
    for (var node : ALL) {
      sagas.put(node, startSagas(node));
      // A linearizable read waits until the node has applied all earlier writes.
      get(seats(node).read(view -> true, TIMEOUT));
      get(directory(node).read(view -> true, TIMEOUT));
    }
  }

  private BookingCoordinator startSagas(NodeId node) {
    var seats = new SeatGroups(List.of(seats(node)));
    var payments =
        new PaymentClient(kit.spawn(PaymentActor.create(provider)), kit.scheduler(), TIMEOUT);
    var backend = new BookingDependencies(seats, directory(node), payments, TIMEOUT);
    var settlements = new PendingSettlementExecutor(backend);
    journals.add(LocalSagaStore.journalKit(directory(node)));
    var flow =
        new SagaFlow(
            backend,
            settlements,
            new LocalSagaStore(journals.getLast()),
            new DeclineLimiter(System::currentTimeMillis),
            BookingSaga.SagaSettings.DEFAULT,
            System::currentTimeMillis);
    return new SagaBookingCoordinator(
        kit::spawn, kit.scheduler(), flow, seats, settlements, SagaBookingCoordinator.MAX_SAGAS);
  }

  private Replica<SeatGroupView> seats(NodeId node) {
    return replicas.replica(node, seatGroup);
  }

  private AccountDirectoryClient directory(NodeId node) {
    return new AccountDirectoryClient(replicas.replica(node, systemGroup));
  }

  /** Waits for a leader of the seat group. */
  NodeId leader() {
    return kit.createTestProbe().awaitAssert(TIMEOUT, () -> seats(ONE).leader().orElseThrow());
  }

  /** Starts a {@link BookingSaga} on the node. */
  CompletableFuture<Result> book(NodeId node, String buyer, String seat) {
    return requireNonNull(sagas.get(node))
        .book(BookingFixture.order(buyer, "request-1", seat), TIMEOUT)
        .toCompletableFuture();
  }

  /** Reads the state of the buyer's booking from the node's replica. */
  State bookingOf(String buyer, NodeId node) {
    var id = ResourceIds.bookingId(buyer, "request-1");
    return get(seats(node).read(view -> view.booking(EVENT, id), TIMEOUT)).orElseThrow().getState();
  }

  /** Returns a digest of each node's whole seat state. */
  List<Bytes> digests() {
    return replicas.digests(seatGroup);
  }

  void await(BooleanSupplier condition) {
    replicas.await(condition);
  }

  @Override
  public void close() {
    journals.forEach(ActorTestKit::shutdownTestKit);
    replicas.close();
  }
}
