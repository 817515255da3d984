package dev.usher.grpc.service;

import static dev.usher.api.booking.v1.BookingService.Serializers.BookingSerializer;
import static dev.usher.api.booking.v1.BookingService.Serializers.CreateBookingRequestSerializer;
import static dev.usher.api.booking.v1.BookingService.Serializers.CreateHoldRequestSerializer;
import static dev.usher.api.booking.v1.BookingService.Serializers.HoldSerializer;
import static dev.usher.api.booking.v1.BookingService.Serializers.ListSeatsRequestSerializer;
import static dev.usher.api.booking.v1.BookingService.Serializers.ListSeatsResponseSerializer;

import com.google.rpc.ErrorDetailsProto;
import dev.usher.api.apikey.v1.ApiKeyService;
import dev.usher.api.apikey.v1.ApiKeyServicePowerApiHandlerFactory;
import dev.usher.api.auth.v1.AuthService;
import dev.usher.api.auth.v1.AuthServicePowerApiHandlerFactory;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.booking.v1.BookingServicePowerApiHandlerFactory;
import dev.usher.api.catalog.v1.CatalogService;
import dev.usher.api.catalog.v1.CatalogServicePowerApiHandlerFactory;
import dev.usher.api.chatbot.v1.ChatbotService;
import dev.usher.api.chatbot.v1.ChatbotServicePowerApiHandlerFactory;
import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.api.cluster.v1.ClusterServicePowerApiHandlerFactory;
import dev.usher.api.counter.v1.CounterService;
import dev.usher.api.counter.v1.CounterServicePowerApiHandlerFactory;
import dev.usher.api.customer.v1.CustomerService;
import dev.usher.api.customer.v1.CustomerServicePowerApiHandlerFactory;
import dev.usher.api.exchange.v1.ExchangeService;
import dev.usher.api.exchange.v1.ExchangeServicePowerApiHandlerFactory;
import dev.usher.api.gate.v1.GateService;
import dev.usher.api.gate.v1.GateServicePowerApiHandlerFactory;
import dev.usher.api.health.v1.Health;
import dev.usher.api.health.v1.HealthPowerApiHandlerFactory;
import dev.usher.api.house.v1.HouseService;
import dev.usher.api.house.v1.HouseServicePowerApiHandlerFactory;
import dev.usher.api.ledger.v1.LedgerService;
import dev.usher.api.ledger.v1.LedgerServicePowerApiHandlerFactory;
import dev.usher.api.mail.v1.MailService;
import dev.usher.api.mail.v1.MailServicePowerApiHandlerFactory;
import dev.usher.api.payment.v1.PaymentService;
import dev.usher.api.payment.v1.PaymentServicePowerApiHandlerFactory;
import dev.usher.api.report.v1.ReportService;
import dev.usher.api.report.v1.ReportServicePowerApiHandlerFactory;
import dev.usher.api.room.v1.RoomService;
import dev.usher.api.room.v1.RoomServicePowerApiHandlerFactory;
import dev.usher.api.waitlist.v1.WaitlistService;
import dev.usher.api.waitlist.v1.WaitlistServicePowerApiHandlerFactory;
import dev.usher.api.webhook.v1.WebhookService;
import dev.usher.api.webhook.v1.WebhookServicePowerApiHandlerFactory;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.PasswordHasher;
import dev.usher.auth.link.LinkSigners;
import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.TurnCheck;
import dev.usher.booking.audit.PaymentReconciliation;
import dev.usher.chat.ChatClient;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.document.PapersReader;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.grpc.BusyCallerQueue;
import dev.usher.grpc.CallAudit;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.DrainControl;
import dev.usher.grpc.EdgeServer;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.PaymentHttpRoutes;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.RequestMetrics;
import dev.usher.grpc.RequestRouter;
import dev.usher.grpc.UnaryFastPath;
import dev.usher.grpc.WaitingCalls;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.CustomerGrpcService;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.grpc.admission.Admission;
import dev.usher.grpc.booking.BookingGrpcService;
import dev.usher.grpc.booking.BookingRpcHandler;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.grpc.booking.CreditRpcHandler;
import dev.usher.grpc.booking.PdfRpcHandler;
import dev.usher.grpc.booking.SeatWatch;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.grpc.booking.TransferRpcHandler;
import dev.usher.grpc.cluster.ClusterGrpcService;
import dev.usher.grpc.cluster.ClusterWatch;
import dev.usher.grpc.cluster.MemberRpcHandler;
import dev.usher.grpc.cluster.SnapshotExportRpcHandler;
import dev.usher.grpc.counter.CounterGrpcService;
import dev.usher.grpc.exchange.ExchangeGrpcService;
import dev.usher.grpc.exchange.ExchangeRpcHandler;
import dev.usher.grpc.gate.GateGrpcService;
import dev.usher.grpc.integration.ApiKeyGrpcService;
import dev.usher.grpc.integration.WebhookGrpcService;
import dev.usher.grpc.ledger.LedgerGrpcService;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.limit.LimitSettings;
import dev.usher.grpc.mail.MailGrpcService;
import dev.usher.grpc.mail.MailPage;
import dev.usher.grpc.payment.NonBookingPaymentRpcHandler;
import dev.usher.grpc.payment.PaymentGrpcService;
import dev.usher.grpc.payment.PaymentMethodRpcHandler;
import dev.usher.grpc.payment.SettlementRpcHandler;
import dev.usher.grpc.report.ReportGrpcService;
import dev.usher.grpc.report.ReportSources;
import dev.usher.grpc.room.RoomGrpcService;
import dev.usher.grpc.waitlist.WaitlistGrpcService;
import dev.usher.grpc.web.PictureRoute;
import dev.usher.grpc.web.WebRouter;
import dev.usher.grpc.web.WebSettings;
import dev.usher.mail.AccountMails;
import dev.usher.payment.DeclineLimiter;
import dev.usher.payment.PaymentClient;
import dev.usher.payment.PaymentSetupCheck;
import dev.usher.payment.PaymentWebhookHandler;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.cluster.ClusterControl;
import dev.usher.replica.cluster.MemberControl;
import dev.usher.room.WaitingRooms;
import dev.usher.seats.SeatGroups;
import dev.usher.trace.CallTracer;
import dev.usher.webhook.WebhookPoster;
import grpc.reflection.v1alpha.reflection.ServerReflectionHandler;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.grpc.ServiceDescription;
import org.apache.pekko.grpc.internal.ServerReflectionImpl;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.settings.ServerSettings;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Creates all services of the client port and serves them, with the pages. Its HTTP settings are in
 * {@code usher-edge.conf}.
 */
public final class EdgeServices {
  /** Dependencies of the services. */
  public record EdgeDependencies(
      SeatGroups seats,
      ActorRef<AuthActorMessages.Request> auth,
      BookingCoordinator bookings,
      PaymentBackend payments,
      ChatBackend chat,
      ClusterBackend cluster,
      MailBackend mail,
      WebhookPoster webhooks,
      WaitingRooms rooms,
      WebSettings web,
      EdgeRuntime runtime) {}

  /**
   * For PaymentService and the provider's webhook.
   *
   * @param acceptsCardNumbers if not, cards have to be entered at the provider
   * @param requestsPerSecond this node's share of the provider's limit; 0 if there is none
   */
  public record PaymentBackend(
      PaymentClient client,
      AccountDirectoryClient directory,
      DeclineLimiter declines,
      boolean acceptsCardNumbers,
      int requestsPerSecond,
      PaymentWebhookHandler webhook,
      PaymentSetupCheck setupCheck,
      PaymentReconciliation reconciliation) {}

  /**
   * For the calls that send mail or print documents.
   *
   * @param page only in a local cluster
   */
  public record MailBackend(
      AccountMails accounts,
      MailGrpcService.LocalMail local,
      PapersReader papers,
      PdfPrinter printer,
      Optional<MailPage> page) {}

  /**
   * For ChatbotService.
   *
   * @param conversationIds makes the id of a new conversation from a seed, so that its entity lives
   *     on this node; see {@code ShardedEntities}
   */
  public record ChatBackend(ChatClient chats, UnaryOperator<String> conversationIds) {}

  /**
   * For ClusterService.
   *
   * @param metrics reads this node's metrics as text; throws RejectedExecutionException while too
   *     many reads are in progress
   */
  public record ClusterBackend(
      ClusterControl control, MemberControl members, Supplier<CompletionStage<String>> metrics) {}

  /**
   * Dependencies shared by all services.
   *
   * @param ready whether this node serves clients, for health checks
   * @param nanoTime {@code System::nanoTime}, for deadlines
   * @param clock in the zone of venues that have none of their own
   * @param random cryptographically strong, for generated request ids
   */
  public record EdgeRuntime(
      BooleanSupplier ready,
      LongSupplier nanoTime,
      Clock clock,
      RandomGenerator random,
      MeterRegistry metrics,
      LimitSettings limits,
      CallAudit audit,
      CallTracer tracer) {}

  /** In the order in which reflection lists them. */
  public static final List<ServiceDescription> SERVICES =
      List.of(
          AuthService.description,
          ApiKeyService.description,
          WebhookService.description,
          CatalogService.description,
          HouseService.description,
          BookingService.description,
          CounterService.description,
          ExchangeService.description,
          GateService.description,
          LedgerService.description,
          ReportService.description,
          PaymentService.description,
          RoomService.description,
          CustomerService.description,
          MailService.description,
          WaitlistService.description,
          ChatbotService.description,
          ClusterService.description,
          Health.description);

  private final ActorSystem<?> system;
  private final EdgeDependencies deps;
  private final RequestIds requestIds;
  private final RequestMetrics metrics;
  private final ExceptionMapper exceptionMapper;
  private final DrainControl drainControl = new DrainControl();
  private final ScanPool scans = new ScanPool();
  private final CallLimiter limits;
  private final Admission admission;
  private final LinkSigners signers;
  private final LinkMailer links;

  private EdgeServices(ActorSystem<?> system, EdgeDependencies deps) {
    this.system = system;
    this.deps = deps;
    this.requestIds = new RequestIds(deps.runtime().random());
    this.metrics = new RequestMetrics(deps.runtime().metrics());
    this.exceptionMapper = new ExceptionMapper(deps.runtime().random(), metrics);
    this.limits = new CallLimiter(deps.runtime().limits(), deps.runtime().nanoTime());
    this.admission =
        new Admission(
            PasswordHasher.THREADS,
            deps.payments().requestsPerSecond(),
            limits.visits(),
            (delay, task) ->
                system.scheduler().scheduleOnce(delay, task, system.executionContext())::cancel,
            system.executionContext(),
            deps.runtime().nanoTime());
    admission.observe(deps.runtime().metrics());
    var directory = deps.payments().directory();
    this.signers = new LinkSigners(directory, deps.runtime().random());
    this.links =
        new LinkMailer(
            deps.mail().accounts(),
            directory,
            deps.seats(),
            signers,
            limits.guests(),
            deps.runtime().clock());
  }

  /**
   * Binds the client port.
   *
   * @param port its address, and whether it uses TLS
   * @return fails if the address cannot be bound
   */
  public static CompletionStage<EdgeServer> bind(
      ActorSystem<?> system, EdgeDependencies deps, ServerBuilder port) {
    return bind(system, deps, port, SeatWatch.WatchSettings.DEFAULT);
  }

  public static CompletionStage<EdgeServer> bind(
      ActorSystem<?> system,
      EdgeDependencies deps,
      ServerBuilder port,
      SeatWatch.WatchSettings watchSettings) {
    var edge = new EdgeServices(system, deps);
    var router =
        new WebRouter(
            new PaymentHttpRoutes(deps.payments().webhook(), system),
            new PictureRoute(
                pictureId ->
                    HouseGrpcService.findPicture(
                        deps.payments().directory(), deps.seats(), pictureId)),
            new PublicCatalog(deps.seats(), deps.payments().directory(), deps.runtime().clock()),
            new RequestRouter(
                edge.handlers(watchSettings),
                edge.drainControl,
                new WaitingCalls(edge.admission, edge.limits, deps.runtime().nanoTime()),
                edge.exceptionMapper,
                edge.metrics,
                system),
            SERVICES,
            edge.exceptionMapper,
            deps.web(),
            edge.links::isAvailable,
            system);
    var busyThread =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("usher.busy-caller-dispatcher"));
    var mails = deps.mail().page();
    RequestRouter.Handler all =
        request -> {
          if (mails.isEmpty() || !mails.get().serves(request)) {
            return router.handle(request);
          }
          request.discardEntityBytes(system);
          return mails.get().get(request);
        };
    var busyCallers = new BusyCallerQueue(all::apply, busyThread, system);
    RequestRouter.Handler counted =
        request -> edge.limits.received(request) ? busyCallers.apply(request) : all.apply(request);
    var settings = ServerSettings.create(system.classicSystem());
    return port.withSettings(settings.withSocketOptions(List.of(edge.limits.connectionLimit())))
        .bind(counted::apply)
        .thenApply(binding -> new EdgeServer(binding, edge.drainControl, system));
  }

  private Map<String, RequestRouter.Handler> handlers(SeatWatch.WatchSettings watchSettings) {
    var cards =
        new PaymentMethodRpcHandler(
            deps.payments().client(),
            deps.payments().directory(),
            deps.payments().declines(),
            deps.payments().acceptsCardNumbers(),
            requestIds);
    var handlers = new HashMap<String, RequestRouter.Handler>();
    handlers.put(
        AuthService.name,
        AuthServicePowerApiHandlerFactory.create(accounts(cards), exceptionMapper, system)::apply);
    handlers.put(
        ApiKeyService.name,
        ApiKeyServicePowerApiHandlerFactory.create(apiKeys(), exceptionMapper, system)::apply);
    handlers.put(
        WebhookService.name,
        WebhookServicePowerApiHandlerFactory.create(webhooks(), exceptionMapper, system)::apply);
    handlers.put(
        CatalogService.name,
        CatalogServicePowerApiHandlerFactory.create(
                new CatalogGrpcService(
                    authorizer(),
                    deps.seats(),
                    requestIds,
                    deps.runtime().clock(),
                    ticketCodes(),
                    deps.payments().directory()),
                exceptionMapper,
                system)
            ::apply);
    handlers.put(
        MailService.name,
        MailServicePowerApiHandlerFactory.create(mail(), exceptionMapper, system)::apply);
    handlers.put(
        ExchangeService.name,
        ExchangeServicePowerApiHandlerFactory.create(exchanges(), exceptionMapper, system)::apply);
    handlers.put(
        WaitlistService.name,
        WaitlistServicePowerApiHandlerFactory.create(waitlist(), exceptionMapper, system)::apply);
    handlers.put(BookingService.name, bookings(watchSettings));
    var gate = new GateGrpcService(authorizer(), deps.seats(), ticketCodes(), requestIds);
    handlers.put(
        GateService.name,
        GateServicePowerApiHandlerFactory.create(gate, exceptionMapper, system)::apply);
    handlers.put(
        PaymentService.name,
        PaymentServicePowerApiHandlerFactory.create(payments(cards), exceptionMapper, system)
            ::apply);
    handlers.put(
        ChatbotService.name,
        ChatbotServicePowerApiHandlerFactory.create(
                new ChatbotGrpcService(
                    authorizer(),
                    deps.chat().chats(),
                    deps.chat().conversationIds(),
                    requestIds,
                    limits,
                    () ->
                        deps.payments().directory().replica().clusterVersion()
                            >= ClusterVersion.V5),
                exceptionMapper,
                system)
            ::apply);
    handlers.put(
        ClusterService.name,
        ClusterServicePowerApiHandlerFactory.create(cluster(), exceptionMapper, system)::apply);
    handlers.put(
        Health.name, HealthPowerApiHandlerFactory.create(health(), exceptionMapper, system)::apply);
    handlers.put(
        CounterService.name,
        CounterServicePowerApiHandlerFactory.create(counter(), exceptionMapper, system)::apply);
    handlers.put(
        ReportService.name,
        ReportServicePowerApiHandlerFactory.create(reports(), exceptionMapper, system)::apply);
    handlers.put(
        CustomerService.name,
        CustomerServicePowerApiHandlerFactory.create(
                new CustomerGrpcService(authorizer(), deps.payments().directory()),
                exceptionMapper,
                system)
            ::apply);
    handlers.put(
        RoomService.name,
        RoomServicePowerApiHandlerFactory.create(
                new RoomGrpcService(authorizer(), deps.rooms(), deps.runtime().clock()),
                exceptionMapper,
                system)
            ::apply);
    handlers.put(RequestRouter.REFLECTION, reflection());
    handlers.put(
        HouseService.name,
        HouseServicePowerApiHandlerFactory.create(house(), exceptionMapper, system)::apply);
    handlers.put(
        LedgerService.name,
        LedgerServicePowerApiHandlerFactory.create(ledger(), exceptionMapper, system)::apply);
    return handlers;
  }

  /**
   * Also describes the details of errors, so that tools can show them. No service imports their
   * file, and Pekko's public factory takes only services.
   */
  private RequestRouter.Handler reflection() {
    var files =
        Stream.concat(
            SERVICES.stream().map(ServiceDescription::descriptor),
            Stream.of(ErrorDetailsProto.getDescriptor()));
    var names = SERVICES.stream().map(ServiceDescription::name);
    var handler =
        ServerReflectionHandler.apply(
            ServerReflectionImpl.apply(
                CollectionConverters.asScala(files.toList()).toList(),
                CollectionConverters.asScala(names.toList()).toList()),
            system);
    return request ->
        FutureConverters.asJava(
                handler.apply((org.apache.pekko.http.scaladsl.model.HttpRequest) request))
            .thenApply(response -> response);
  }

  private LedgerGrpcService ledger() {
    return new LedgerGrpcService(
        authorizer(),
        deps.seats(),
        deps.payments().directory(),
        scans,
        deps.runtime().clock().getZone());
  }

  private ReportGrpcService reports() {
    var sources =
        new ReportSources(
            deps.seats(), deps.payments().directory(), deps.runtime().clock().getZone());
    return new ReportGrpcService(authorizer(), sources, scans, ticketCodes(), drainControl);
  }

  private CounterGrpcService counter() {
    return new CounterGrpcService(
        authorizer(), deps.seats(), deps.payments().directory(), ticketCodes(), requestIds);
  }

  private HouseGrpcService house() {
    return new HouseGrpcService(
        authorizer(), deps.payments().directory(), requestIds, deps.runtime().clock().getZone());
  }

  private AuthGrpcService accounts(PaymentMethodRpcHandler cards) {
    var auth = new AuthClient(deps.auth(), system.scheduler());
    var buyers = new BuyerRpcHandler(auth, deps.seats(), links, limits);
    return new AuthGrpcService(authorizer(), auth, buyers, links, cards, requestIds);
  }

  private ExchangeGrpcService exchanges() {
    var handler =
        new ExchangeRpcHandler(
            deps.seats(), deps.payments().directory(), deps.bookings(), ticketCodes());
    return new ExchangeGrpcService(authorizer(), deps.seats(), requestIds, handler);
  }

  private WebhookGrpcService webhooks() {
    return new WebhookGrpcService(
        authorizer(),
        deps.payments().directory(),
        deps.seats(),
        deps.webhooks(),
        deps.runtime().random(),
        deps.runtime().clock());
  }

  private ApiKeyGrpcService apiKeys() {
    return new ApiKeyGrpcService(
        authorizer(), deps.payments().directory(), deps.seats(), deps.runtime().random());
  }

  private TicketCodeService ticketCodes() {
    return new TicketCodeService(
        deps.payments().directory(), deps.seats(), deps.runtime().random());
  }

  private RequestRouter.Handler bookings(SeatWatch.WatchSettings watchSettings) {
    var ticketCodes = ticketCodes();
    var service =
        new BookingGrpcService(
            authorizer(),
            deps.seats(),
            new BookingRpcHandler(
                deps.bookings(),
                deps.seats(),
                ticketCodes,
                requestIds,
                limits,
                new BuyerRules(
                    limits, signers, new TurnCheck(deps.seats(), deps.payments().directory()))),
            new CreditRpcHandler(deps.bookings(), deps.seats(), requestIds, InstantSource.system()),
            new PdfRpcHandler(
                deps.seats(),
                deps.payments().directory(),
                deps.mail().papers(),
                deps.mail().printer()),
            new TransferRpcHandler(
                deps.seats(), deps.payments().directory(), links, limits.guests(), requestIds),
            ticketCodes,
            requestIds,
            watchSettings,
            admission::isRush,
            drainControl);
    var generated = BookingServicePowerApiHandlerFactory.create(service, exceptionMapper, system);
    return new UnaryFastPath(generated::apply, exceptionMapper, system)
        .with(
            "ListSeats",
            ListSeatsRequestSerializer,
            ListSeatsResponseSerializer,
            service::listSeats)
        .with("CreateHold", CreateHoldRequestSerializer, HoldSerializer, service::createHold)
        .with(
            "CreateBooking",
            CreateBookingRequestSerializer,
            BookingSerializer,
            service::createBooking)
        .handler();
  }

  private PaymentGrpcService payments(PaymentMethodRpcHandler cards) {
    var backend = deps.payments();
    return new PaymentGrpcService(
        authorizer(),
        backend.client(),
        new NonBookingPaymentRpcHandler(
            backend.client(), backend.directory(), backend.setupCheck(), InstantSource.system()),
        cards,
        backend.reconciliation(),
        new SettlementRpcHandler(deps.seats()));
  }

  private MailGrpcService mail() {
    return new MailGrpcService(
        authorizer(),
        deps.seats(),
        deps.payments().directory(),
        deps.mail().accounts(),
        deps.mail().local(),
        requestIds);
  }

  private WaitlistGrpcService waitlist() {
    return new WaitlistGrpcService(
        authorizer(),
        deps.seats(),
        deps.payments().directory(),
        links,
        requestIds,
        deps.runtime().clock());
  }

  private ClusterGrpcService cluster() {
    var control = deps.cluster().control();
    return new ClusterGrpcService(
        authorizer(),
        control,
        new MemberRpcHandler(deps.cluster().members(), control, requestIds),
        requestIds,
        new SnapshotExportRpcHandler(control, drainControl),
        new ClusterWatch(
            control, ClusterWatch.Settings.DEFAULT, deps.runtime().nanoTime(), drainControl),
        deps.cluster().metrics());
  }

  private HealthGrpcService health() {
    var names = SERVICES.stream().map(ServiceDescription::name).collect(Collectors.toSet());
    return new HealthGrpcService(
        authorizer(),
        names,
        () -> deps.runtime().ready().getAsBoolean() && drainControl.isOpen(),
        drainControl);
  }

  private CallAuthorizer authorizer() {
    return new CallAuthorizer(
        system,
        deps.auth(),
        limits,
        deps.runtime().nanoTime(),
        deps.runtime().audit(),
        deps.runtime().tracer());
  }
}
