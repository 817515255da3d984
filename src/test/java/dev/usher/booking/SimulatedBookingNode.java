package dev.usher.booking;

import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.BookingSaga.SagaSettings;
import dev.usher.booking.SagaStep.StepKind;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup;
import dev.usher.booking.recovery.RecoveryActor;
import dev.usher.booking.recovery.RecoveryTask;
import dev.usher.booking.recovery.SagaRecovery;
import dev.usher.booking.recovery.SettlementRecovery;
import dev.usher.booking.tender.CardTender;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Backoff;
import dev.usher.house.world.SimulatedActors;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.house.world.SimulatedRegion;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.HouseWays;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.raft.NodeId;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.sharding.ShardedEntities;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/**
 * A process of the simulator with the product's {@link BookingSaga}, {@link PersistentSaga} and
 * {@link RecoveryActor}. An observer can make it crash at any step.
 */
final class SimulatedBookingNode {
  /** Whether something fails before a step, or after it and before its result is known. */
  enum When {
    BEFORE,
    AFTER
  }

  /** Called at every step; may crash the node. */
  interface StepObserver {
    void at(SimulatedBookingNode node, StepKind step, When when);
  }

  static final String REQUEST_ID = "r1";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration ORPHAN_AGE = Duration.ofSeconds(60);

  /** Time for the journal to forget a saga that has ended. Its callers hear of the end later. */
  private static final Duration LAST_STEP = Duration.ofMillis(100);

  final NodeId id;
  final SimulatedProcess process;
  private final Map<BookingTerms, Consumer<Result>> callers = new HashMap<>();
  private final SagaBookingCoordinator bookings;
  private int sagaCount;

  /** Blocks until the node has started. */
  SimulatedBookingNode(SimulatedBookingSystem system, NodeId id, StepObserver observer) {
    this.id = id;
    this.process = new SimulatedProcess(system.network.loop(), id.value());
    this.bookings =
        CompletableFuture.supplyAsync(() -> start(system, observer), process.virtualThreads())
            .join();
  }

  private SagaBookingCoordinator start(SimulatedBookingSystem system, StepObserver observer) {
    var directory = new AccountDirectoryClient(connect(system.directoryReplica));
    var seats = new SeatGroups(List.of(connect(system.seatReplica)));
    var backend =
        new BookingDependencies(
            seats,
            directory,
            connect(PaymentProvider.class, system.payments),
            TIMEOUT,
            process,
            HouseWays.CARD_ONLY,
            CardTender.CopyWait.NONE);
    var actors = SimulatedActors.startWithoutStreams(process, directory);
    var store = journal(actors);
    var settlements = new PendingSettlementExecutor(backend);
    var declines = new DeclineLimiter(process::monotonicMillis);
    var flow =
        new SagaFlow(backend, settlements, store, declines, SagaSettings.DEFAULT, process::millis);
    flow.setListener(listener(observer));
    var coordinator =
        new SagaBookingCoordinator(
            saga -> actors.systemActorOf(saga, "saga-" + ++sagaCount, Props.empty()),
            actors.scheduler(),
            flow,
            seats,
            settlements,
            SagaBookingCoordinator.MAX_SAGAS);
    var pending = new PendingSagaReader(directory, TIMEOUT);
    List<RecoveryTask<?>> tasks =
        List.of(
            new SagaRecovery(pending, store, coordinator, id, system::liveNodes),
            new SettlementRecovery(
                seats, settlements, every(Duration.ofSeconds(2)), new NodeId("node-1"), Set::of),
            new OrphanAuthorizationCleanup(
                backend, pending, every(Duration.ofSeconds(10)), ORPHAN_AGE, process::millis));
    actors.systemActorOf(
        RecoveryActor.create(tasks, () -> false, process::monotonicMillis),
        "recovery",
        Props.empty());
    return coordinator;
  }

  private SagaStore journal(ActorSystem<?> actors) {
    var host = new AtomicReference<SimulatedRegion<?>>();
    var region =
        new SimulatedRegion<PersistentSaga.Command>(
            actors,
            process,
            PersistentSaga.KEY.name(),
            new PersistentSaga.Stop(),
            (entityId, shard) ->
                PersistentSaga.create(shard, ShardedEntities.localId(entityId), id),
            entityId -> Optional.ofNullable(host.get()));
    host.set(region);
    var entities = Optional.of(new ShardedEntities<>(actors, region.address(), id, () -> true));
    return new PersistentSaga.ShardedSagaStore(process, () -> entities, TIMEOUT);
  }

  private SagaStep.Listener listener(StepObserver observer) {
    return new SagaStep.Listener() {
      @Override
      public void before(SagaStep step) {
        report(step, When.BEFORE);
      }

      @Override
      public void after(SagaStep step) {
        if (step.isLast()) {
          Optional.ofNullable(callers.remove(step.terms()))
              .ifPresent(caller -> answer(caller, step.interim()));
          process.after(LAST_STEP, () -> report(step, When.AFTER));
        } else {
          report(step, When.AFTER);
        }
      }

      private void report(SagaStep step, When when) {
        if (process.isAlive()) {
          observer.at(SimulatedBookingNode.this, step.kind(), when);
        }
      }
    };
  }

  private static RecoveryTask.Timing every(Duration interval) {
    return new RecoveryTask.Timing(interval, Duration.ZERO, new Backoff(interval, interval), 100);
  }

  @SuppressWarnings("unchecked") // the proxy passes everything on
  private <V> Replica<V> connect(Replica<V> group) {
    return connect(Replica.class, group);
  }

  /**
   * Requests leave and answers arrive in tasks of this process, so not while it is dead or paused.
   */
  private <T> T connect(Class<T> type, T server) {
    InvocationHandler handler =
        (proxy, method, arguments) ->
            method.getReturnType() == CompletionStage.class && !method.getName().equals("readStale")
                ? CompletableFuture.supplyAsync(() -> send(server, method, arguments), process)
                    .thenCompose(answer -> answer)
                    .whenCompleteAsync((answer, failure) -> {}, process)
                : method.invoke(server, arguments);
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private CompletionStage<?> send(Object server, Method method, Object[] arguments) {
    try {
      return (CompletionStage<?>) method.invoke(server, arguments);
    } catch (ReflectiveOperationException e) {
      process.loop().fail(e);
      return new CompletableFuture<>();
    }
  }

  /** While the node lives, the caller gets its answer, and the saga's result when that ends. */
  void book(BookingTerms order, CardUse cardUse, Consumer<Result> caller) {
    var request =
        new BookingRequest(
            new BookingTerms(
                order.userId(),
                ResourceIds.bookingId(order.userId(), REQUEST_ID),
                order.eventId(),
                order.seatIds(),
                order.holdId(),
                order.paymentMethodId(),
                order.expectedTotalMinor(),
                order.expectedCurrency(),
                List.of(),
                false,
                List.of(),
                "",
                "",
                0,
                BookingTerms.SiteTerms.NONE),
            true,
            BookingRecord.State.STATE_CONFIRMED,
            cardUse);
    callers.put(order, caller);
    process.execute(
        () -> bookings.book(request, TIMEOUT).thenAccept(result -> answer(caller, result)));
  }

  private void answer(Consumer<Result> caller, Result result) {
    process.after(LAST_STEP.multipliedBy(2), () -> caller.accept(result));
  }
}
