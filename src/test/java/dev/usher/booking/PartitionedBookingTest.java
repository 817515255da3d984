package dev.usher.booking;

import static dev.usher.booking.BookingFixture.reasonOf;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.replica.cluster.ReplicaTestCluster;
import dev.usher.seats.proto.BookingRecord.State;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AutoClose;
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
  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create(ConfigFactory.parseString(ReplicaTestCluster.CONFIGURATION));

  @Test
  void aSeatThatIsWantedOnBothSidesOfAPartitionIsSoldAndChargedOnce(@TempDir Path files) {
    try (var cluster = new BookingCluster(kit, files, "ann", "bob")) {
      var provider = cluster.provider;
      var minority = cluster.leader();
      var majority = ReplicaTestCluster.without(minority)[0];
      cluster.network.isolate(minority);

      // Ann is first. The old leader sees a free seat and authorizes her card, but cannot commit.
      var ann = cluster.book(minority, "ann", "a-1");
      cluster.await(() -> provider.count(PaymentState.AUTHORIZED) == 1);

      // The other two nodes elect a leader, and sell the same seat to Bob.
      var bob = cluster.book(majority, "bob", "a-1");
      assertThat(stateOf(bob.join())).isEqualTo(State.STATE_CONFIRMED);
      assertThat(ann).isNotDone();

      // Ann's request reaches the log after Bob's. It is refused, and her authorization is voided.
      cluster.network.heal();
      assertThat(reasonOf(ann.join())).isEqualTo("SEAT_UNAVAILABLE");
      cluster.await(() -> provider.count(PaymentState.VOIDED) == 1);

      // There is one booking and one capture, and the three replicas are equal.
      for (var node : ReplicaTestCluster.ALL) {
        assertThat(cluster.bookingOf("bob", node)).isEqualTo(State.STATE_CONFIRMED);
        assertThat(cluster.bookingOf("ann", node)).isEqualTo(State.STATE_REJECTED);
      }
      assertThat(provider.payments())
          .filteredOn(payment -> payment.state() == PaymentState.CAPTURED)
          .map(Payment::userId)
          .containsExactly("bob");
      var digests = cluster.digests();
      assertThat(digests).hasSize(3).containsOnly(digests.getFirst());
    }
  }
}
