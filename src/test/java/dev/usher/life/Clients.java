package dev.usher.life;

import static dev.usher.life.TestMachine.SEATS;
import static dev.usher.life.TestMachine.SYSTEM;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import dev.usher.replica.cluster.ReplicaNode;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Writes to one cluster, and remembers which writes were acknowledged. A write makes a venue in the
 * seat group or a user in the system group.
 */
final class Clients {
  private static final AtomicInteger IDS = new AtomicInteger();

  private final Set<String> venues = ConcurrentHashMap.newKeySet();
  private final Set<String> users = ConcurrentHashMap.newKeySet();

  /** Returns the clients of a cluster that is restored from a backup made after this call. */
  Clients copy() {
    var copy = new Clients();
    copy.venues.addAll(venues);
    copy.users.addAll(users);
    return copy;
  }

  /** Writes to both groups. The result says whether both have acknowledged it. */
  CompletableFuture<Boolean> write(ReplicaNode node, Duration timeout) {
    var id = "w" + IDS.incrementAndGet();
    var user = DirectoryCommand.newBuilder();
    user.getCreateUserBuilder()
        .setUserId(id)
        .setEmail(id + "@example.org")
        .setPasswordHash("none")
        .addRoles("CUSTOMER");
    var hasUser =
        new AccountDirectoryClient(node.replica(SYSTEM))
            .propose(id, Bytes.EMPTY, user.build(), timeout)
            .thenApply(
                outcome -> outcome instanceof AccountDirectoryOutcome.Applied && users.add(id));
    return SeatGroups.propose(node.replica(SEATS), id, venue(id, "Hall"), timeout)
        .thenApply(outcome -> outcome instanceof SeatOutcome.Applied && venues.add(id))
        .thenCombine(hasUser, Boolean::logicalAnd)
        .toCompletableFuture();
  }

  private static SeatCommand venue(String id, String name) {
    var command = SeatCommand.newBuilder();
    command
        .getCreateVenueBuilder()
        .setVenueId(id)
        .setDisplayName(name)
        .getPlanBuilder()
        .addCategories("stalls")
        .addSeats(PlanSeat.newBuilder().setSeatId("a-1").setCategory("stalls"));
    return command.build();
  }

  /** Makes the logs of both groups long enough for a snapshot. */
  void fillLogs(ReplicaNode node) {
    var text = "x".repeat(TestMachine.SNAPSHOT_INTERVAL_BYTES);
    var user = DirectoryCommand.newBuilder();
    user.getCreateUserBuilder().setUserId("filler").setEmail("f@example.org").setPasswordHash(text);
    new AccountDirectoryClient(node.replica(SYSTEM))
        .propose("", Bytes.EMPTY, user.build(), Life.PATIENCE)
        .thenCompose(
            done -> SeatGroups.propose(node.replica(SEATS), "", venue("f", text), Life.PATIENCE))
        .toCompletableFuture()
        .join();
  }

  /** Reads at a node, and returns the acknowledged writes that it lacks. Fails without a leader. */
  CompletableFuture<List<String>> lostWrites(ReplicaNode node, Duration timeout) {
    var knownVenues = List.copyOf(venues);
    var knownUsers = List.copyOf(users);
    var lostVenues =
        node.replica(SEATS)
            .read(
                view -> knownVenues.stream().filter(id -> view.venue(id).isEmpty()).toList(),
                timeout);
    return node.replica(SYSTEM)
        .read(view -> knownUsers.stream().filter(id -> view.user(id).isEmpty()).toList(), timeout)
        .thenCombine(lostVenues, (one, other) -> one.isEmpty() ? other : one)
        .toCompletableFuture();
  }
}
