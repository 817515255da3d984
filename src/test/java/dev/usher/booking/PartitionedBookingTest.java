package dev.usher.booking;

import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static dev.usher.replica.cluster.ReplicaTestCluster.ALL;
import static dev.usher.seats.proto.BookingRecord.State.STATE_CONFIRMED;
import static dev.usher.seats.proto.BookingRecord.State.STATE_REJECTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.PaymentProvider.PaymentState;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows the whole idea: a seat is sold only when a majority has the sale in its log, and a card is
 * charged only after that.
 *
 * <p>On each of three nodes, a {@code BookingSaga} authorizes the card through {@code PaymentActor}
 * and proposes the sale to {@code RaftActor}. {@code SeatStateMachine} applies the log, and so
 * decides who gets the seat. The saga then captures or voids the payment.
 */
class PartitionedBookingTest {
  @TempDir Path files;

  @Test
  void aSeatThatIsWantedOnBothSidesOfAPartitionIsSoldAndChargedOnce() {
    try (var cluster = new BookingCluster(files, "ann", "bob")) {
      var oldLeader = cluster.leader().node();
      cluster.isolate(oldLeader);

      // Ann is first. The old leader sees a free seat and authorizes her card, but cannot commit.
      var ann = cluster.book(oldLeader, "ann", "a-1");
      cluster.await(() -> cluster.provider.count(PaymentState.AUTHORIZED) == 1);

      // The other two nodes elect a leader, and sell the same seat to Bob.
      var bob = cluster.book(cluster.leader().node(), "bob", "a-1");
      assertThat(stateOf(bob.join())).isEqualTo(STATE_CONFIRMED);
      assertThat(ann).isNotDone();

      // Ann's request reaches the log after Bob's. It is refused, and her authorization is voided.
      cluster.heal();
      assertThat(reasonOf(ann.join())).isEqualTo("SEAT_UNAVAILABLE");
      cluster.await(() -> cluster.provider.count(PaymentState.VOIDED) == 1);

      // There is one booking and one capture, and the three replicas are equal.
      for (var node : ALL) {
        assertThat(cluster.stateAt(node, "bob", "a-1")).contains(STATE_CONFIRMED);
        assertThat(cluster.stateAt(node, "ann", "a-1")).contains(STATE_REJECTED);
      }
      assertThat(cluster.charged()).containsExactly("bob");
      cluster.assertReplicasAreEqual();
    }
  }

  @Test
  void theMajorityElectsANewLeaderWhenTheOldOneIsIsolated() {
    try (var cluster = new BookingCluster(files)) {
      var first = cluster.leader();

      // The other two nodes miss its heartbeats. One asks for votes in a later term, and wins.
      cluster.isolate(first.node());
      var second = cluster.leader();
      assertThat(second.node()).isNotEqualTo(first.node());
      assertThat(second.term()).isGreaterThan(first.term());

      // The old leader learns of the later term, and all three nodes agree on a leader again.
      cluster.heal();
      assertThat(cluster.leader().term()).isGreaterThanOrEqualTo(second.term());
      cluster.assertReplicasAreEqual();
    }
  }

  @Test
  void oneSeatIsBookedAtTheOldLeaderAndTheNextAtTheNew() {
    try (var cluster = new BookingCluster(files, "ann", "bob")) {
      var oldLeader = cluster.leader().node();
      assertThat(stateOf(cluster.book(oldLeader, "ann", "a-1").join())).isEqualTo(STATE_CONFIRMED);

      // A majority had the sale in its log, so the new leader knows that the seat is taken.
      cluster.stop(oldLeader);
      var newLeader = cluster.leader().node();
      assertThat(stateOf(cluster.book(newLeader, "ann", "a-2").join())).isEqualTo(STATE_CONFIRMED);
      assertThat(reasonOf(cluster.book(newLeader, "bob", "a-1").join()))
          .isEqualTo("SEAT_UNAVAILABLE");

      // The old leader reads the first sale from its disk, and gets the second from the new leader.
      cluster.start(oldLeader);
      assertThat(cluster.stateAt(oldLeader, "ann", "a-1")).contains(STATE_CONFIRMED);
      assertThat(cluster.stateAt(oldLeader, "ann", "a-2")).contains(STATE_CONFIRMED);
      assertThat(cluster.charged()).containsExactly("ann", "ann");
      cluster.assertReplicasAreEqual();
    }
  }

  @Test
  void aPartitionBetweenAuthorizationAndCommitChargesNothingUntilTheRequestIsRepeated() {
    try (var cluster = new BookingCluster(files, "ann")) {
      // The provider reserves Ann's money, and the node is cut off before it hears of that.
      var oldLeader = cluster.leader().node();
      cluster.provider.holdBackAuthorizations();
      var first = cluster.book(oldLeader, "ann", "a-1", "a-2");
      cluster.await(() -> cluster.provider.count(PaymentState.AUTHORIZED) == 1);
      cluster.isolate(oldLeader);
      cluster.provider.releaseAuthorizations();

      // The commit reaches no majority, so nothing is booked and nothing is captured.
      var newLeader = cluster.leader().node();
      assertThat(cluster.stateAt(newLeader, "ann", "a-1", "a-2")).isEmpty();
      assertThat(cluster.charged()).isEmpty();

      // Ann repeats her request at another node. The provider knows its key, and reserves no more.
      var repeated = cluster.book(newLeader, "ann", "a-1", "a-2");
      assertThat(stateOf(repeated.join())).isEqualTo(STATE_CONFIRMED);

      // The first request finds the same booking in the log.
      cluster.heal();
      assertThat(stateOf(first.join())).isEqualTo(STATE_CONFIRMED);
      assertThat(cluster.provider.payments()).hasSize(1);
      assertThat(cluster.charged()).containsExactly("ann");
      cluster.assertReplicasAreEqual();
    }
  }
}
