package dev.usher.node;

import dev.usher.auth.AuthActor;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.OperatorBootstrapActor;
import dev.usher.auth.PasswordHasher;
import dev.usher.auth.audit.AuditLogs;
import dev.usher.booking.BookingDependencies;
import dev.usher.booking.BookingSaga;
import dev.usher.booking.PaymentChangeRelay;
import dev.usher.booking.PendingSagaReader;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.booking.PersistentSaga;
import dev.usher.booking.SagaBookingCoordinator;
import dev.usher.booking.SagaFlow;
import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.booking.recovery.ExchangeRecovery;
import dev.usher.booking.recovery.GuestErasure;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup;
import dev.usher.booking.recovery.OrphanSearchSchedule;
import dev.usher.booking.recovery.RecoveryActor;
import dev.usher.booking.recovery.RecoveryTask;
import dev.usher.booking.recovery.ReversalRecovery;
import dev.usher.booking.recovery.SagaRecovery;
import dev.usher.booking.recovery.SettlementRecovery;
import dev.usher.booking.recovery.WishErasure;
import dev.usher.chat.ActionExecutor;
import dev.usher.chat.ChatClient;
import dev.usher.chat.ChatbotActor;
import dev.usher.chat.Languages;
import dev.usher.chat.ShardedChatClient;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.grpc.CallAudit;
import dev.usher.grpc.service.EdgeServices;
import dev.usher.grpc.web.WebSettings;
import dev.usher.node.cluster.ClusteredSystem;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentClient;
import dev.usher.payment.PaymentSetupCheck;
import dev.usher.payment.PaymentWebhookHandler;
import dev.usher.payment.stripe.StripeWebhookHandler;
import dev.usher.raft.NodeId;
import dev.usher.retry.Backoff;
import dev.usher.room.RoomKeeper;
import dev.usher.room.WaitingRooms;
import dev.usher.seats.SeatGroups;
import dev.usher.sharding.ShardedEntities;
import dev.usher.trace.CallTracer;
import dev.usher.webhook.WebhookDispatcher;
import dev.usher.webhook.WebhookPoster;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;

/**
 * The actors between the replicated groups and the client port: accounts, bookings, money, chat.
 */
final class ApplicationActors {
  /** Password hashes in progress or queued; above this limit, logins fail with OVERLOADED. */
  private static final int MAX_PENDING_PASSWORDS = 64;

  /** Delayed, because a starting node needs its CPU to catch up and to serve buyers. */
  private static final Duration LANGUAGES_DELAY = Duration.ofSeconds(30);

  private static final RecoveryTask.Timing ORPHAN_TIMING =
      new RecoveryTask.Timing(
          Duration.ofSeconds(10),
          Duration.ZERO,
          new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(1)),
          32);

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final SecureRandom random;
  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private final ReplicatedGroups replication;
  private final ActorRef<AuthActorMessages.Request> auth;
  private final PaymentClient payments;
  private final int providerRate;
  private final DeclineLimiter declines = new DeclineLimiter(ApplicationActors::monotonicMs);
  private final AtomicLong sagaCount = new AtomicLong();
  private final ReversalRecovery reversals;
  private final ActorRef<RecoveryActor.Command> recovery;
  private final PaymentWebhookHandler webhook;
  private final PaymentSetupCheck setupCheck;
  private final SagaBookingCoordinator bookings;
  private final PaymentReconciliation reconciliation;
  private final ChatClient chats;
  private final NodeMail mail;
  private final WebhookPoster webhookPoster;
  private final WaitingRooms rooms;
  private final RoomKeeper roomKeeper;

  /** Starts the local actors and registers the sharded ones with the clustered system. */
  ApplicationActors(
      ActorSystem<?> system,
      NodeSettings settings,
      ReplicatedGroups replication,
      ProviderConnection provider,
      ClusteredSystem clustered,
      SecureRandom random) {
    this.system = system;
    this.settings = settings;
    this.random = random;
    this.replication = replication;
    this.directory = new AccountDirectoryClient(replication.directory());
    this.seats = new SeatGroups(replication.seats());
    this.mail = new NodeMail(settings, seats, directory, random);
    this.webhookPoster = new WebhookPoster(settings.webhookAddresses(), InstantSource.system());
    this.rooms = new WaitingRooms(directory, seats, settings.rooms().beacon(), random);
    this.roomKeeper =
        new RoomKeeper(
            rooms,
            settings.rooms().turnsPerSecond(provider.clusterRates()),
            provider::authorizationWait,
            InstantSource.system());
    this.auth = spawn(authActor(), "auth");
    var orphanSearches =
        new OrphanSearchSchedule(
            settings.booking().orphanAuthorizationAge(),
            replication::leadersAndLostLinks,
            ApplicationActors::monotonicMs);
    this.providerRate = provider.requestsPerSecond();
    this.payments =
        new PaymentClient(
            spawn(provider.actor(), "payment"),
            system.scheduler(),
            settings.payment().requestTimeout(),
            orphanSearches::authorizationUnknown);
    var backend =
        new BookingDependencies(seats, directory, payments, settings.payment().requestTimeout());
    var settlements = new PendingSettlementExecutor(backend);
    var pendingSagas = new PendingSagaReader(directory, backend.timeout());
    var orphans =
        new OrphanAuthorizationCleanup(
            backend,
            pendingSagas,
            ORPHAN_TIMING,
            settings.booking().orphanAuthorizationAge(),
            System::currentTimeMillis,
            orphanSearches);
    var entities = persistentSagas(clustered);
    var store = new PersistentSaga.ShardedSagaStore(system, entities, backend.timeout());
    var flow =
        new SagaFlow(
            backend,
            settlements,
            store,
            declines,
            BookingSaga.SagaSettings.DEFAULT,
            System::currentTimeMillis);
    this.bookings =
        new SagaBookingCoordinator(
            saga -> spawn(saga, "booking-saga-" + sagaCount.incrementAndGet()),
            system.scheduler(),
            flow,
            seats,
            settlements,
            SagaBookingCoordinator.MAX_SAGAS);
    this.reversals = new ReversalRecovery(backend, System::currentTimeMillis);
    this.recovery =
        spawn(
            RecoveryActor.create(
                List.of(
                    new SagaRecovery(
                        pendingSagas, store, bookings, settings.self(), replication::liveNodes),
                    new SettlementRecovery(seats, settlements, settlementTiming()),
                    new ExchangeRecovery(seats, System::currentTimeMillis),
                    orphans,
                    reversals,
                    new WishErasure(directory, seats),
                    new GuestErasure(directory, seats, System::currentTimeMillis)),
                ApplicationActors::monotonicMs),
            "recovery");
    var relay =
        clustered.register(
            cluster ->
                PaymentChangeRelay.init(
                    cluster,
                    id -> {
                      bookings.paymentChanged(id);
                      provider.check().eventArrived(id);
                    }));
    this.webhook =
        provider
            .check()
            .watch(
                webhook(paymentListener(pendingSagas, relay)),
                id -> relay.get().ifPresent(others -> others.tellOthers(id)));
    this.setupCheck = provider.setupCheck(() -> replication.peers().size() + 1);
    this.reconciliation =
        new PaymentReconciliation(backend, pendingSagas, orphans, settings.dataDir());
    this.chats = chats(clustered, replication::isMember);
  }

  NodeMail mail() {
    return mail;
  }

  /** Returns what stops them. */
  Runnable startWebhooks(MeterRegistry metrics) {
    var dispatcher =
        new WebhookDispatcher(seats, directory, webhookPoster, InstantSource.system(), metrics);
    dispatcher.start();
    return () -> {
      dispatcher.close();
      webhookPoster.close();
    };
  }

  RoomKeeper roomKeeper() {
    return roomKeeper;
  }

  /** Creates the operator's account if it does not exist. */
  void createOperatorAccount(Secret password) {
    spawn(
        OperatorBootstrapActor.create(auth, directory, settings.operator().email(), password),
        "operator-account");
  }

  EdgeServices.EdgeDependencies edgeDependencies(
      BooleanSupplier ready, Metrics metrics, AuditLogs audit, CallTracer tracer) {
    return new EdgeServices.EdgeDependencies(
        seats,
        auth,
        bookings,
        new EdgeServices.PaymentBackend(
            payments,
            directory,
            declines,
            settings.payment().acceptsCardNumbers(),
            providerRate,
            webhook,
            setupCheck,
            reconciliation),
        new EdgeServices.ChatBackend(chats, seed -> settings.self() + "~" + seed),
        new EdgeServices.ClusterBackend(
            replication.clusterControl(), replication.memberControl(), metrics::scrapeLater),
        mail.backend(),
        webhookPoster,
        rooms,
        webSettings(),
        new EdgeServices.EdgeRuntime(
            ready,
            System::nanoTime,
            Clock.system(settings.chatZone()),
            random,
            metrics.registry(),
            settings.limits(),
            new CallAudit(audit, InstantSource.system()),
            tracer));
  }

  private WebSettings webSettings() {
    var web = settings.web();
    return new WebSettings(
        settings.clusterName(),
        () -> replication.clientAddresses().stream().map(settings.ports()::clientUrl).toList(),
        settings.chatZone(),
        settings.payment().cardForm(),
        settings.payment().returnUrl(),
        web.allowedOrigins(),
        web.directory());
  }

  /**
   * Wakes the saga that waits for a buyer's authentication, on whatever node it runs. An
   * optimization only: such a saga also polls the provider.
   */
  private PaymentWebhookHandler webhook(PaymentWebhookHandler.PaymentListener listener) {
    return settings
        .payment()
        .webhookSecretFile()
        .<PaymentWebhookHandler>map(
            file ->
                new StripeWebhookHandler(
                    NodeSettings.secret(file), InstantSource.system(), listener))
        .orElseGet(PaymentWebhookHandler::disabled);
  }

  private PaymentWebhookHandler.PaymentListener paymentListener(
      PendingSagaReader pendingSagas, Supplier<Optional<PaymentChangeRelay>> relay) {
    return new PaymentWebhookHandler.PaymentListener() {
      @Override
      public void paymentChanged(String bookingId) {
        // Only sagas in the journal wait for their buyer.
        pendingSagas
            .isKnown(bookingId)
            .thenAccept(
                known -> {
                  if (known) {
                    bookings.paymentChanged(bookingId);
                    relay.get().ifPresent(others -> others.tellOthers(bookingId));
                  }
                });
      }

      @Override
      public void paymentReversed(String paymentId) {
        reversals.paymentReversed(paymentId);
        recovery.tell(new RecoveryActor.Check(reversals));
      }

      @Override
      public CompletionStage<Boolean> isWaiting() {
        return pendingSagas.list(1).thenApply(sagas -> !sagas.isEmpty());
      }
    };
  }

  private Behavior<AuthActorMessages.Request> authActor() {
    var executor =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("usher.password-dispatcher"));
    var hasher = new PasswordHasher(executor, MAX_PENDING_PASSWORDS, random);
    var limits =
        new AuthActor.AuthSettings(
            settings.sessionLifetime(),
            settings.sessionIdleLifetime(),
            AuthActor.AuthSettings.DEFAULT.maxInFlight());
    return AuthActor.create(directory, hasher, random, InstantSource.system(), limits);
  }

  private Supplier<Optional<ShardedEntities<PersistentSaga.Command>>> persistentSagas(
      ClusteredSystem clustered) {
    return clustered.register(
        cluster ->
            ShardedEntities.<PersistentSaga.Command>init(
                cluster,
                PersistentSaga.KEY,
                settings.self(),
                new PersistentSaga.Stop(),
                (id, shard) ->
                    PersistentSaga.create(shard, ShardedEntities.localId(id), settings.self())));
  }

  private ChatClient chats(ClusteredSystem clustered, Predicate<NodeId> isMember) {
    var languages = new Languages(settings.chatZone());
    system.scheduler().scheduleOnce(LANGUAGES_DELAY, languages::preload, system.executionContext());
    var dependencies =
        ChatbotActor.ChatDependencies.of(
            languages,
            settings.chatZone(),
            InstantSource.system(),
            new ActionExecutor(seats, directory, bookings, mail.backend().accounts().isOn()));
    var conversations =
        clustered.register(
            cluster ->
                ShardedEntities.<ChatbotActor.Command>init(
                    cluster,
                    ChatbotActor.KEY,
                    settings.self(),
                    new ChatbotActor.Stop(),
                    (id, shard) -> ChatbotActor.create(id, shard, dependencies)));
    return new ShardedChatClient(system, conversations, isMember, languages);
  }

  private RecoveryTask.Timing settlementTiming() {
    return new RecoveryTask.Timing(
        settings.booking().reconcileInterval(),
        settings.booking().settlementGrace(),
        new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1)),
        32);
  }

  private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return system.systemActorOf(behavior, name, Props.empty());
  }

  private static long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
