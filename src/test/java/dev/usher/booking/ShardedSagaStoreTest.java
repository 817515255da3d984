package dev.usher.booking;

import static dev.usher.booking.BookingFixture.TIMEOUT;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.stateOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.usher.environment.Environment;
import dev.usher.journal.JournalSetup;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.sharding.ShardedEntities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sagas that are saved through real sharding, on a cluster of one. */
@Tag("slow")
class ShardedSagaStoreTest {
  private static final ActorTestKit local = ActorTestKit.create();
  private static final BookingFixture fixture =
      new BookingFixture(local).buyer("ann").card("ann", FakePaymentProvider.THREE_D_SECURE_CARD);
  private static final ActorTestKit cluster =
      ActorTestKit.create(
          ActorSystem.create(
              Behaviors.empty(),
              "usher-cluster",
              ActorSystemSetup.create(
                  BootstrapSetup.create(clusterConfig()), new JournalSetup(fixture.directory))));

  private static final AtomicReference<ShardedEntities<PersistentSaga.Command>> shards =
      new AtomicReference<>();

  private static BookingCoordinator bookings(
      Supplier<Optional<ShardedEntities<PersistentSaga.Command>>> entities) {
    var store =
        new PersistentSaga.ShardedSagaStore(Environment.system(), entities, Duration.ofMillis(500));
    return new SagaBookingCoordinator(
        local::spawn,
        local.scheduler(),
        fixture.flow(store),
        fixture.seats,
        fixture.settlements,
        SagaBookingCoordinator.MAX_SAGAS);
  }

  private static Config clusterConfig() {
    return ConfigFactory.parseMap(
            Map.of(
                "pekko.remote.artery.canonical.hostname",
                "127.0.0.1",
                "pekko.remote.artery.canonical.port",
                0,
                "pekko.cluster.roles",
                List.of(ShardedEntities.roleOf(BookingFixture.NODE_ID))))
        .withFallback(ConfigFactory.parseResources("usher-cluster.conf"))
        .withFallback(ConfigFactory.defaultReferenceUnresolved())
        .resolve();
  }

  @BeforeAll
  static void join() {
    var member = Cluster.get(cluster.system());
    member.manager().tell(Join.create(member.selfMember().address()));
    shards.set(
        ShardedEntities.init(
            cluster.system(),
            PersistentSaga.KEY,
            BookingFixture.NODE_ID,
            new PersistentSaga.Stop(),
            (id, shard) ->
                PersistentSaga.create(shard, ShardedEntities.localId(id), BookingFixture.NODE_ID)));
  }

  @AfterAll
  static void shutdown() {
    cluster.shutdownTestKit();
    fixture.close();
    local.shutdownTestKit();
  }

  @Test
  void aSagaThatWaitsForItsBuyerIsSavedAndDeletedAtItsEnd() {
    var bookings = bookings(() -> Optional.ofNullable(shards.get()));

    assertThat(BookingFixture.await(bookings.book(interactive("r1", "a-1"), TIMEOUT)))
        .isInstanceOf(BookingCoordinator.Authorizing.class);
    assertThat(fixture.pendingBookingIds()).containsExactly(ResourceIds.bookingId("ann", "r1"));

    fixture.fakeProvider.authenticate(true);
    fixture.awaitRecord("ann", "r1", booking -> booking.getState() == State.STATE_CONFIRMED);
    local
        .createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> {
              assertThat(fixture.pendingBookingIds()).isEmpty();
              return true;
            });
  }

  @Test
  void outsideOfAClusterOnlyACardThatAnswersAtOnceIsBooked() {
    var outside = bookings(Optional::empty);

    assertThat(stateOf(BookingFixture.await(outside.book(order("ann", "r2", "a-2"), TIMEOUT))))
        .isEqualTo(State.STATE_CONFIRMED);
    assertThat(BookingFixture.await(outside.book(interactive("r3", "a-3"), Duration.ofSeconds(1))))
        .isEqualTo(SagaFlow.OUTCOME_UNKNOWN);
  }

  private static BookingCoordinator.BookingRequest interactive(String requestId, String seatId) {
    return BookingFixture.interactive(
        paying("ann", requestId, FakePaymentProvider.THREE_D_SECURE_CARD, "", seatId));
  }
}
