package dev.usher.node.application;

import dev.usher.app.doctor.PaymentFindings;
import dev.usher.app.doctor.VisitorAddresses;
import dev.usher.app.doctor.WorkFindings;
import dev.usher.app.restore.RestoreGrpcService;
import dev.usher.auth.AuthActor;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.OperatorBootstrapActor;
import dev.usher.auth.OperatorRecovery;
import dev.usher.auth.audit.AuditSink;
import dev.usher.backup.copy.ContinuousCopy;
import dev.usher.booking.BookingDependencies;
import dev.usher.booking.BookingSaga;
import dev.usher.booking.PendingSagaReader;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.booking.PersistentSaga;
import dev.usher.booking.SagaBookingCoordinator;
import dev.usher.booking.SagaFlow;
import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.booking.recovery.ErasureRecording;
import dev.usher.booking.recovery.ExchangeRecovery;
import dev.usher.booking.recovery.GuestErasure;
import dev.usher.booking.recovery.LatePaymentRecovery;
import dev.usher.booking.recovery.OrderRecovery;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup;
import dev.usher.booking.recovery.OrphanSearchSchedule;
import dev.usher.booking.recovery.PassOnRecovery;
import dev.usher.booking.recovery.RecoveryActor;
import dev.usher.booking.recovery.RecoveryTask;
import dev.usher.booking.recovery.ReversalRecovery;
import dev.usher.booking.recovery.SagaRecovery;
import dev.usher.booking.recovery.SetOffRecovery;
import dev.usher.booking.recovery.SettlementRecovery;
import dev.usher.booking.recovery.SubscriptionUpgrade;
import dev.usher.booking.recovery.WishErasure;
import dev.usher.booking.tender.CardTender;
import dev.usher.chat.ActionExecutor;
import dev.usher.chat.ChatClient;
import dev.usher.chat.ChatbotActor;
import dev.usher.chat.ShardedChatClient;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Backoff;
import dev.usher.environment.Environment;
import dev.usher.environment.Supervision;
import dev.usher.environment.trace.CallTracer;
import dev.usher.grpc.CallAudit;
import dev.usher.grpc.admission.Admission;
import dev.usher.mail.AccountMails;
import dev.usher.node.api.EdgeServices;
import dev.usher.node.groups.NodeGroups;
import dev.usher.node.settings.NodeSettings;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentClient;
import dev.usher.payment.PaymentSetupCheck;
import dev.usher.payment.PaymentWebhookHandler;
import dev.usher.payment.stripe.StripeWebhookHandler;
import dev.usher.raft.NodeId;
import dev.usher.replica.VersionGate;
import dev.usher.room.RoomKeeper;
import dev.usher.room.WaitingRooms;
import dev.usher.seats.SeatGroups;
import dev.usher.sharding.ShardedEntities;
import dev.usher.web.WebSettings;
import dev.usher.webhook.WebhookDispatcher;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;

/**
 * The actors between the replicated groups and the client port: accounts, bookings, money, mail,
 * webhooks, rooms, chat. A node and the simulator both start them here.
 */
public final class ApplicationActors implements AutoCloseable {

  /** Delayed, because a starting node needs its CPU to catch up and to serve buyers. */
  private static final Duration LANGUAGES_DELAY = Duration.ofSeconds(30);

  private static final Duration GATE_POLL_INTERVAL = Duration.ofMillis(50);

  private static final RecoveryTask.Timing ORPHAN_TIMING =
      new RecoveryTask.Timing(
          Duration.ofSeconds(10),
          Duration.ZERO,
          new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(1)),
          32);

  private final ActorSystem<?> system;
  private final NodeSettings settings;
  private final Surroundings outside;
  private final Environment environment;
  private final MeterRegistry metrics;
  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private final NodeGroups replication;
  private final VersionGate gate;
  private final ActorRef<AuthActorMessages.Request> auth;
  private final ProviderConnection provider;
  private final PaymentClient payments;
  private final int providerRate;
  private final DeclineLimiter declines;
  private final AtomicLong sagaCount = new AtomicLong();
  private final ReversalRecovery reversals;
  private final LatePaymentRecovery latePayments;
  private final ActorRef<RecoveryActor.Command> recovery;
  private final PaymentWebhookHandler webhook;
  private final PaymentSetupCheck setupCheck;
  private final SagaBookingCoordinator bookings;
  private final PaymentReconciliation reconciliation;
  private final ChatClient chats;
  private final NodeMail mail;
  private final WebhookDispatcher webhooks;
  private final WorkFindings work;
  private final WaitingRooms rooms;
  private final RoomKeeper roomKeeper;
  private final Consumer<Throwable> onFatal;
  private volatile boolean isClosed;
  private volatile Supplier<Duration> lineWait = () -> Duration.ZERO;

  /**
   * Starts the local actors and registers the sharded ones, each with its {@link Supervision}.
   *
   * @param onFatal called when an actor cannot start; the process should halt
   */
  public ApplicationActors(
      ActorSystem<?> system,
      NodeSettings settings,
      NodeGroups replication,
      ActorPlacement placement,
      Surroundings surroundings,
      MeterRegistry metrics,
      Consumer<Throwable> onFatal) {
    this.onFatal = onFatal;
    this.system = system;
    this.settings = settings;
    this.outside = surroundings.silencedBy(replication.closure(), settings.doctor().email());
    this.environment = outside.environment();
    this.metrics = metrics;
    this.declines = new DeclineLimiter(environment::monotonicMillis);
    this.provider =
        new ProviderConnection(settings, outside, replication.closure()::isSilent, metrics);
    this.replication = replication;
    this.gate = replication.gate();
    this.directory = new AccountDirectoryClient(replication.directory());
    this.seats = new SeatGroups(replication.seats());
    this.mail = new NodeMail(settings, seats, directory, outside);
    this.webhooks =
        new WebhookDispatcher(seats, directory, outside.webhooks(), environment, metrics);
    this.work =
        new WorkFindings(
            mail::problems,
            webhooks::problems,
            provider::requestProblem,
            new PaymentFindings(
                replication.directory(),
                replication.seats(),
                settings.payment().ways(),
                provider::keyRefusals,
                replication::liveNodes),
            new VisitorAddresses(environment::monotonicMillis));
    this.rooms = new WaitingRooms(directory, seats, settings.rooms().beacon(), environment);
    this.roomKeeper =
        new RoomKeeper(
            rooms,
            settings.rooms().turnsPerSecond(provider.clusterRates()),
            () -> lineWait.get().plus(provider.authorizationWait()),
            environment);
    this.auth = spawn(authActor(), "auth");
    var orphanSearches =
        new OrphanSearchSchedule(
            settings.booking().orphanAuthorizationAge(),
            replication::leadersAndLostLinks,
            environment::monotonicMillis);
    this.providerRate = provider.requestsPerSecond();
    this.payments =
        new PaymentClient(
            spawn(provider.actor(), "payment"),
            system.scheduler(),
            settings.payment().requestTimeout(),
            orphanSearches::authorizationUnknown);
    var backend =
        new BookingDependencies(
            seats,
            directory,
            payments,
            settings.payment().requestTimeout(),
            environment,
            settings.payment().ways(),
            replication
                .copy()
                .map(copy -> (CardTender.CopyWait) copy::catchUp)
                .orElse(CardTender.CopyWait.NONE));
    var settlements = new PendingSettlementExecutor(backend);
    var pendingSagas = new PendingSagaReader(directory, backend.timeout());
    var orphans =
        new OrphanAuthorizationCleanup(
            backend,
            pendingSagas,
            ORPHAN_TIMING,
            settings.booking().orphanAuthorizationAge(),
            environment::millis,
            orphanSearches);
    var entities = persistentSagas(placement);
    var store = new PersistentSaga.ShardedSagaStore(environment, entities, backend.timeout());
    var flow =
        new SagaFlow(
            backend,
            settlements,
            store,
            declines,
            BookingSaga.SagaSettings.DEFAULT,
            environment::millis);
    this.bookings =
        new SagaBookingCoordinator(
            this::spawnSaga,
            system.scheduler(),
            flow,
            seats,
            settlements,
            SagaBookingCoordinator.MAX_SAGAS);
    this.reversals = new ReversalRecovery(backend, environment::millis);
    this.latePayments = new LatePaymentRecovery(backend);
    this.recovery =
        spawn(
            RecoveryActor.create(
                List.of(
                    new SagaRecovery(
                        pendingSagas, store, bookings, settings.self(), replication::liveNodes),
                    new SettlementRecovery(
                        seats,
                        settlements,
                        settlementTiming(),
                        settings.self(),
                        replication::liveNodes),
                    new ExchangeRecovery(seats),
                    new OrderRecovery(seats),
                    new PassOnRecovery(seats),
                    new SetOffRecovery(seats),
                    orphans,
                    reversals,
                    latePayments,
                    new CodeReplacement(directory, seats),
                    new WishErasure(directory, seats),
                    new ErasureRecording(directory, seats),
                    new SubscriptionUpgrade(seats),
                    new GuestErasure(
                        directory, seats, environment::millis, mail.backend().accounts().isOn())),
                () -> !gate.isOpen() || replication.closure().isClosed(),
                environment::monotonicMillis),
            "recovery");
    var relay =
        placement.paymentChanges(id -> {
          bookings.paymentChanged(id);
          provider.check().eventArrived(id);
        });
    this.webhook = provider.check().watch(webhook(paymentListener(pendingSagas, relay)), relay);
    this.setupCheck = provider.setupCheck(() -> replication.peers().size() + 1);
    this.reconciliation =
        new PaymentReconciliation(backend, pendingSagas, orphans, settings.dataDir());
    this.chats = chats(placement, replication::isMember);
  }

  /**
   * Starts the loops of mail, webhooks, rooms and the copy. They run only while the node is open.
   */
  public void start() {
    replication.copy().ifPresent(ContinuousCopy::start);
    afterGate(() -> replication.closure().whenOpen(this::startLoops));
    replication.closure().whenClosedForGood(this::stopLoops);
  }

  /** Runs the action now, or when the {@link VersionGate} opens. The action must not block. */
  private void afterGate(Runnable action) {
    if (isClosed) {
      return;
    }
    if (gate.isOpen()) {
      action.run();
    } else {
      system
          .scheduler()
          .scheduleOnce(GATE_POLL_INTERVAL, () -> afterGate(action), system.executionContext());
    }
  }

  /** The doctor's mail still goes out. */
  private void stopLoops() {
    roomKeeper.close();
    webhooks.close();
    mail.stopOutbox();
  }

  private void startLoops() {

    mail.start(roomKeeper.reminders(), metrics);
    webhooks.start();
    roomKeeper.start();
  }

  @Override
  public void close() {
    isClosed = true;
    replication.closure().close();
    roomKeeper.close();
    webhooks.close();
    mail.close();
    replication.copy().ifPresent(ContinuousCopy::close);
  }

  public AccountMails accountMails() {
    return mail.backend().accounts();
  }

  public ProviderConnection provider() {
    return provider;
  }

  public WorkFindings work() {
    return work;
  }

  /** Puts off mail and the turns of waiting rooms while buyers wait. */
  public void giveWayTo(Admission lines) {
    mail.giveWayTo(lines::isRush);
    lineWait = lines::buyersWait;
  }

  /** Creates the operator's account if it does not exist. */
  public void createOperatorAccount(Secret password) {
    spawn(
        OperatorBootstrapActor.create(auth, directory, settings.operator().email(), password),
        "operator-account");
  }

  public OperatorRecovery operatorRecovery(AuditSink audit) {
    return new OperatorRecovery(
        settings.dataDir(), auth, system.scheduler(), directory, audit, environment);
  }

  public EdgeServices.EdgeDependencies edgeDependencies(
      BooleanSupplier ready,
      EdgeServices.ClusterBackend cluster,
      CallAudit audit,
      CallTracer tracer) {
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
            reconciliation,
            settings.payment().ways()),
        new EdgeServices.ChatBackend(chats, seed -> settings.self() + "~" + seed),
        cluster,
        work,
        mail.backend(),
        outside.webhooks(),
        rooms,
        outside.uploads(),
        new RestoreGrpcService.RestoreBackend(replication.closure(), replication.copy()),
        webSettings(),
        new EdgeServices.EdgeRuntime(
            ready, environment, settings.chatZone(), metrics, settings.limits(), audit, tracer));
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
        web.publicUrl(),
        web.directory(),
        settings.payment().ways().offered());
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
            file -> new StripeWebhookHandler(NodeSettings.secret(file), environment, listener))
        .orElseGet(PaymentWebhookHandler::disabled);
  }

  private PaymentWebhookHandler.PaymentListener paymentListener(
      PendingSagaReader pendingSagas, Consumer<String> relay) {
    return new PaymentWebhookHandler.PaymentListener() {
      @Override
      public void paymentChanged(String bookingId) {
        // Only sagas in the journal wait for their buyer.
        pendingSagas
            .isKnown(bookingId)
            .thenAccept(known -> {
              if (known) {
                bookings.paymentChanged(bookingId);
                relay.accept(bookingId);
              }
            });
      }

      @Override
      public void paymentReversed(String paymentId) {
        reversals.paymentReversed(paymentId);
        recovery.tell(new RecoveryActor.Check(reversals));
      }

      @Override
      public void paidFirst(String bookingName, String paymentId) {
        latePayments.paidFirst(bookingName, paymentId);
      }

      @Override
      public CompletionStage<Boolean> isWaiting() {
        return pendingSagas.list(1).thenApply(sagas -> !sagas.isEmpty());
      }
    };
  }

  private Behavior<AuthActorMessages.Request> authActor() {
    var limits =
        new AuthActor.AuthSettings(
            settings.sessionLifetime(),
            settings.sessionIdleLifetime(),
            AuthActor.AuthSettings.DEFAULT.maxInFlight());
    return AuthActor.create(directory, outside.passwords(), environment, limits);
  }

  private Supplier<Optional<ShardedEntities<PersistentSaga.Command>>> persistentSagas(
      ActorPlacement placement) {
    return placement.entities(
        PersistentSaga.KEY,
        new PersistentSaga.Stop(),
        (id, shard) ->
            Supervision.stoppingAlone(
                PersistentSaga.create(shard, ShardedEntities.localId(id), settings.self())));
  }

  private ChatClient chats(ActorPlacement placement, Predicate<NodeId> isMember) {
    var languages = outside.languages();
    system.scheduler().scheduleOnce(LANGUAGES_DELAY, languages::preload, system.executionContext());
    var dependencies =
        ChatbotActor.ChatDependencies.of(
            languages,
            settings.chatZone(),
            environment,
            new ActionExecutor(
                seats,
                directory,
                bookings,
                mail.backend().accounts().isOn(),
                settings.payment().ways().besidesCard()));
    var conversations =
        placement.<ChatbotActor.Command>entities(
            ChatbotActor.KEY,
            new ChatbotActor.Stop(),
            (id, shard) -> Supervision.stoppingAlone(ChatbotActor.create(id, shard, dependencies)));
    return new ShardedChatClient(environment, conversations, isMember, languages);
  }

  private RecoveryTask.Timing settlementTiming() {
    return new RecoveryTask.Timing(
        settings.booking().reconcileInterval(),
        settings.booking().settlementGrace(),
        new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1)),
        // More would time out while they wait for the rate.
        providerRate == 0 ? 32 : Math.clamp(providerRate / 2, 4, 32));
  }

  /** Starts a long-lived actor. None of the application's has state that a restart would lose. */
  private <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    return Supervision.spawnWatched(system, Supervision.restarting(behavior), name, this::endNode);
  }

  private ActorRef<BookingSaga.Command> spawnSaga(Behavior<BookingSaga.Command> saga) {
    var name = "booking-saga-" + sagaCount.incrementAndGet();
    return system.systemActorOf(Supervision.stoppingAlone(saga), name, Props.empty());
  }

  /** A stopping node closes what the actors use before it stops them, which may make them fail. */
  private void endNode(Throwable cause) {
    if (!isClosed) {
      onFatal.accept(cause);
    }
  }
}
