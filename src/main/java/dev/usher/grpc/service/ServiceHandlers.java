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
import dev.usher.auth.PasswordHasher;
import dev.usher.auth.link.LinkSigners;
import dev.usher.booking.TurnCheck;
import dev.usher.environment.Environment;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.DrainControl;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.RequestMetrics;
import dev.usher.grpc.RequestRouter;
import dev.usher.grpc.UnaryFastPath;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.account.BuyerLimits;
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
import dev.usher.grpc.catalog.CatalogGrpcService;
import dev.usher.grpc.catalog.HouseGrpcService;
import dev.usher.grpc.catalog.TranslationRpcHandler;
import dev.usher.grpc.catalog.UploadCalls;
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
import dev.usher.grpc.mail.MailGrpcService;
import dev.usher.grpc.payment.NonBookingPaymentRpcHandler;
import dev.usher.grpc.payment.PaymentGrpcService;
import dev.usher.grpc.payment.PaymentMethodRpcHandler;
import dev.usher.grpc.payment.SettlementRpcHandler;
import dev.usher.grpc.report.ReportCheck;
import dev.usher.grpc.report.ReportGrpcService;
import dev.usher.grpc.report.ReportSources;
import dev.usher.grpc.room.RoomGrpcService;
import dev.usher.grpc.service.EdgeServices.EdgeDependencies;
import dev.usher.grpc.waitlist.WaitlistGrpcService;
import dev.usher.replica.ClusterFeature;
import grpc.reflection.v1alpha.reflection.ServerReflectionHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.ServiceDescription;
import org.apache.pekko.grpc.internal.ServerReflectionImpl;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.japi.function.Function;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/** Creates the services of the API, and the limits and pools that they share. */
final class ServiceHandlers {
  private final ActorSystem<?> system;
  private final EdgeDependencies deps;
  private final RequestIds requestIds;
  final RequestMetrics metrics;
  final ExceptionMapper exceptionMapper;
  final DrainControl drainControl = new DrainControl();
  private final ScanPool scans;
  private final Environment environment;
  final CallLimiter limits;
  final Admission admission;
  private final LinkSigners signers;
  private final BookingAccess access;
  final LinkMailer links;
  private final BuyerLimits buyerLimits;

  ServiceHandlers(ActorSystem<?> system, EdgeDependencies deps) {
    this.system = system;
    this.deps = deps;
    this.environment = deps.runtime().environment();
    this.scans = new ScanPool(environment);
    this.requestIds = new RequestIds(deps.runtime().random());
    this.metrics = new RequestMetrics(deps.runtime().metrics());
    this.exceptionMapper = new ExceptionMapper(deps.runtime().random(), metrics);
    this.limits = new CallLimiter(deps.runtime().limits(), deps.runtime().nanoTime());
    this.admission =
        new Admission(
            Math.max(2, Runtime.getRuntime().availableProcessors()),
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
    this.access = new BookingAccess(deps.seats(), directory);
    this.links =
        new LinkMailer(
            deps.mail().accounts(), access, signers, limits.guests(), deps.runtime().clock());
    this.buyerLimits = new BuyerLimits(limits.guests(), links);
    deps.payments().declines().onDecline(limits.guests()::cardDeclined);
  }

  /**
   * @param implementation has the service's methods, as in its generated interface
   * @param handler serves them over HTTP
   */
  record Service(Object implementation, Supplier<RequestRouter.Handler> handler) {}

  Map<String, RequestRouter.Handler> byServiceName(SeatWatch.WatchSettings watchSettings) {
    var handlers = new HashMap<String, RequestRouter.Handler>();
    services(watchSettings).forEach((name, service) -> handlers.put(name, service.handler().get()));
    handlers.put(RequestRouter.REFLECTION, reflection());
    return handlers;
  }

  Map<String, Service> services(SeatWatch.WatchSettings watchSettings) {
    var cards =
        new PaymentMethodRpcHandler(
            deps.payments().client(),
            deps.payments().directory(),
            deps.payments().declines(),
            buyerLimits,
            deps.payments().acceptsCardNumbers(),
            requestIds);
    var handlers = new HashMap<String, Service>();
    handlers.put(
        AuthService.name, serve(accounts(cards), AuthServicePowerApiHandlerFactory::create));
    handlers.put(ApiKeyService.name, serve(apiKeys(), ApiKeyServicePowerApiHandlerFactory::create));
    handlers.put(
        WebhookService.name, serve(webhooks(), WebhookServicePowerApiHandlerFactory::create));
    handlers.put(
        CatalogService.name,
        serve(
            new CatalogGrpcService(
                authorizer(),
                deps.seats(),
                requestIds,
                deps.runtime().clock(),
                ticketCodes(),
                deps.payments().directory(),
                new UploadCalls(deps.uploads())),
            CatalogServicePowerApiHandlerFactory::create));
    handlers.put(MailService.name, serve(mail(), MailServicePowerApiHandlerFactory::create));
    handlers.put(
        ExchangeService.name, serve(exchanges(), ExchangeServicePowerApiHandlerFactory::create));
    handlers.put(
        WaitlistService.name, serve(waitlist(), WaitlistServicePowerApiHandlerFactory::create));
    handlers.put(BookingService.name, bookings(watchSettings));
    var gate =
        new GateGrpcService(authorizer(), deps.seats(), ticketCodes(), requestIds, environment);
    handlers.put(GateService.name, serve(gate, GateServicePowerApiHandlerFactory::create));
    handlers.put(
        PaymentService.name, serve(payments(cards), PaymentServicePowerApiHandlerFactory::create));
    handlers.put(
        ChatbotService.name,
        serve(
            new ChatbotGrpcService(
                authorizer(),
                deps.chat().chats(),
                deps.chat().conversationIds(),
                requestIds,
                limits,
                buyerLimits,
                () -> ClusterFeature.GUESTS.isOn(deps.payments().directory().replica())),
            ChatbotServicePowerApiHandlerFactory::create));
    handlers.put(
        ClusterService.name, serve(cluster(), ClusterServicePowerApiHandlerFactory::create));
    handlers.put(Health.name, serve(health(), HealthPowerApiHandlerFactory::create));
    handlers.put(
        CounterService.name, serve(counter(), CounterServicePowerApiHandlerFactory::create));
    handlers.put(ReportService.name, serve(reports(), ReportServicePowerApiHandlerFactory::create));
    handlers.put(
        CustomerService.name,
        serve(
            new CustomerGrpcService(
                authorizer(), deps.payments().directory(), environment.random()),
            CustomerServicePowerApiHandlerFactory::create));
    handlers.put(
        RoomService.name,
        serve(
            new RoomGrpcService(authorizer(), deps.rooms(), deps.runtime().clock()),
            RoomServicePowerApiHandlerFactory::create));
    handlers.put(HouseService.name, serve(house(), HouseServicePowerApiHandlerFactory::create));
    handlers.put(LedgerService.name, serve(ledger(), LedgerServicePowerApiHandlerFactory::create));
    return handlers;
  }

  /** The generated {@code create} of a service. */
  @FunctionalInterface
  private interface HandlerFactory<S> {
    Function<HttpRequest, CompletionStage<HttpResponse>> create(
        S service, ExceptionMapper errors, ActorSystem<?> system);
  }

  private <S> Service serve(S service, HandlerFactory<S> factory) {
    return new Service(service, () -> factory.create(service, exceptionMapper, system)::apply);
  }

  /**
   * Also describes the details of errors, so that tools can show them. No service imports their
   * file, and Pekko's public factory takes only services.
   */
  private RequestRouter.Handler reflection() {
    var files =
        Stream.concat(
            EdgeServices.SERVICES.stream().map(ServiceDescription::descriptor),
            Stream.of(ErrorDetailsProto.getDescriptor()));
    var names = EdgeServices.SERVICES.stream().map(ServiceDescription::name);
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
        requestIds,
        deps.runtime().clock().getZone());
  }

  private ReportSources reportSources() {
    return new ReportSources(deps.seats(), deps.payments().directory(), deps.runtime().zone());
  }

  private ReportGrpcService reports() {
    return new ReportGrpcService(
        authorizer(), reportSources(), scans, ticketCodes(), drainControl, environment);
  }

  private CounterGrpcService counter() {
    return new CounterGrpcService(
        authorizer(),
        deps.seats(),
        deps.payments().directory(),
        links::isUnproved,
        ticketCodes(),
        requestIds);
  }

  private HouseGrpcService house() {
    return new HouseGrpcService(
        authorizer(),
        deps.payments().directory(),
        requestIds,
        deps.runtime().clock().getZone(),
        new UploadCalls(deps.uploads()),
        new TranslationRpcHandler(
            deps.seats(), deps.payments().directory(), deps.runtime().clock()));
  }

  private AuthGrpcService accounts(PaymentMethodRpcHandler cards) {
    var auth = new AuthClient(deps.auth(), system);
    var buyers = new BuyerRpcHandler(auth, access, links, limits);
    return new AuthGrpcService(authorizer(), auth, buyers, links, cards, requestIds);
  }

  private ExchangeGrpcService exchanges() {
    var handler =
        new ExchangeRpcHandler(
            deps.seats(), deps.payments().directory(), deps.bookings(), ticketCodes(), environment);
    return new ExchangeGrpcService(authorizer(), deps.seats(), requestIds, handler);
  }

  private WebhookGrpcService webhooks() {
    return new WebhookGrpcService(
        authorizer(), deps.payments().directory(), deps.seats(), deps.webhooks(), environment);
  }

  private ApiKeyGrpcService apiKeys() {
    return new ApiKeyGrpcService(
        authorizer(), deps.payments().directory(), deps.seats(), deps.runtime().random());
  }

  private TicketCodeService ticketCodes() {
    return new TicketCodeService(
        deps.payments().directory(), deps.seats(), deps.runtime().random());
  }

  private Service bookings(SeatWatch.WatchSettings watchSettings) {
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
                new BuyerRules(
                    limits,
                    buyerLimits,
                    access,
                    signers,
                    new TurnCheck(deps.seats(), deps.payments().directory()))),
            new CreditRpcHandler(deps.bookings(), deps.seats(), requestIds, environment),
            new PdfRpcHandler(
                deps.seats(),
                deps.payments().directory(),
                deps.mail().papers(),
                deps.mail().printer(),
                environment),
            new TransferRpcHandler(deps.seats(), deps.payments().directory(), links, requestIds),
            ticketCodes,
            requestIds,
            watchSettings,
            admission::isRush,
            drainControl);
    return new Service(service, () -> withFastPaths(service));
  }

  private RequestRouter.Handler withFastPaths(BookingGrpcService service) {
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
            backend.client(), backend.directory(), backend.setupCheck(), environment),
        cards,
        backend.reconciliation(),
        call ->
            CompletableFuture.supplyAsync(
                () -> ReportCheck.run(reportSources(), environment.instant(), call),
                environment.virtualThreads()),
        new SettlementRpcHandler(deps.seats()));
  }

  private MailGrpcService mail() {
    return new MailGrpcService(
        authorizer(),
        deps.seats(),
        deps.payments().directory(),
        deps.mail().accounts(),
        deps.mail().local(),
        requestIds,
        environment);
  }

  private WaitlistGrpcService waitlist() {
    return new WaitlistGrpcService(
        authorizer(),
        access,
        new AuthClient(deps.auth(), system),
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
    var names =
        EdgeServices.SERVICES.stream().map(ServiceDescription::name).collect(Collectors.toSet());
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
        access,
        limits,
        deps.runtime().nanoTime(),
        deps.runtime().audit(),
        deps.runtime().tracer());
  }
}
