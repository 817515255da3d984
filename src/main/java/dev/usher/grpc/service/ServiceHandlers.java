package dev.usher.grpc.service;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.auth.PasswordHasher;
import dev.usher.auth.link.LinkSigners;
import dev.usher.booking.TurnCheck;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.CallThreads;
import dev.usher.grpc.DrainControl;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.ExpensiveCalls;
import dev.usher.grpc.LeaderWatch;
import dev.usher.grpc.RequestMetrics;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.StreamLifetime;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.account.BuyerLimits;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.CustomerGrpcService;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.grpc.account.LinkRevocation;
import dev.usher.grpc.account.NewsletterGrpcService;
import dev.usher.grpc.admission.Admission;
import dev.usher.grpc.bill.BillRpcHandler;
import dev.usher.grpc.bill.SettledPayouts;
import dev.usher.grpc.booking.BookingGrpcService;
import dev.usher.grpc.booking.BookingMessages;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.grpc.booking.SeatWatch;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.grpc.catalog.CatalogGrpcService;
import dev.usher.grpc.catalog.HouseGrpcService;
import dev.usher.grpc.catalog.TranslationRpcHandler;
import dev.usher.grpc.catalog.UploadCalls;
import dev.usher.grpc.cluster.ClusterGrpcService;
import dev.usher.grpc.cluster.ClusterWatch;
import dev.usher.grpc.cluster.MemberRpcHandler;
import dev.usher.grpc.cluster.SnapshotExportRpcHandler;
import dev.usher.grpc.counter.CounterGrpcService;
import dev.usher.grpc.customer.CustomerListImport;
import dev.usher.grpc.customer.CustomerRpcHandler;
import dev.usher.grpc.doctor.SetupRpcHandler;
import dev.usher.grpc.exchange.ExchangeRpcHandler;
import dev.usher.grpc.gate.GateGrpcService;
import dev.usher.grpc.imports.ImportGrpcService;
import dev.usher.grpc.integration.ApiKeyGrpcService;
import dev.usher.grpc.integration.WebhookGrpcService;
import dev.usher.grpc.ledger.LedgerGrpcService;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.mail.MailGrpcService;
import dev.usher.grpc.order.CounterOrderRpcHandler;
import dev.usher.grpc.order.OrderReads;
import dev.usher.grpc.order.OrderRpcHandler;
import dev.usher.grpc.order.VoucherLookup;
import dev.usher.grpc.party.Parties;
import dev.usher.grpc.payment.LostPayments;
import dev.usher.grpc.payment.NonBookingPaymentRpcHandler;
import dev.usher.grpc.payment.PaymentGrpcService;
import dev.usher.grpc.payment.PaymentMethodRpcHandler;
import dev.usher.grpc.payment.SettlementRpcHandler;
import dev.usher.grpc.policy.ApiDescriptors;
import dev.usher.grpc.print.OrderPdfRpcHandler;
import dev.usher.grpc.print.PdfRpcHandler;
import dev.usher.grpc.report.BookingSearch;
import dev.usher.grpc.report.ReportCheck;
import dev.usher.grpc.report.ReportGrpcService;
import dev.usher.grpc.report.ReportSources;
import dev.usher.grpc.report.Statements;
import dev.usher.grpc.restore.RestoreGrpcService;
import dev.usher.grpc.room.RoomGrpcService;
import dev.usher.grpc.search.UserIndex;
import dev.usher.grpc.service.EdgeServices.EdgeDependencies;
import dev.usher.grpc.subscription.SeriesRpcHandler;
import dev.usher.grpc.subscription.SubscriptionRpcHandler;
import dev.usher.grpc.voucher.OwnVoucherRpcHandler;
import dev.usher.grpc.voucher.VoucherRpcHandler;
import dev.usher.grpc.voucher.WithdrawalRpcHandler;
import dev.usher.grpc.waitlist.WaitlistGrpcService;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.Replica;
import java.util.ArrayList;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;

/** Creates the services of the API, and the limits and pools that they share. */
final class ServiceHandlers {
  private final ActorSystem<?> system;
  private final EdgeDependencies deps;
  private final AccountDirectoryClient directory;
  private final TicketCodeService ticketCodes;
  final RequestMetrics metrics;
  final ExceptionMapper exceptionMapper;
  final DrainControl drainControl = new DrainControl();
  final LeaderWatch leaders;
  private final ScanPool scans;
  private final Environment environment;
  final CallLimiter limits;
  final Admission admission;
  private final LinkSigners signers;
  private final BookingAccess access;
  final LinkMailer links;
  private final BuyerLimits buyerLimits;
  private final Statements statements;
  final UserIndex userIndex;

  ServiceHandlers(ActorSystem<?> system, EdgeDependencies deps) {
    this.system = system;
    this.deps = deps;
    this.environment = deps.runtime().environment();
    this.scans = new ScanPool(environment);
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
    this.directory = deps.payments().directory();
    var groups = new ArrayList<Replica<?>>(deps.seats().all());
    groups.add(directory.replica());
    this.leaders = new LeaderWatch(groups);
    this.ticketCodes = new TicketCodeService(directory, deps.seats(), environment.random());
    this.signers = new LinkSigners(directory, deps.runtime().random());
    this.access = new BookingAccess(deps.seats(), directory, deps.runtime().clock());
    this.links =
        new LinkMailer(
            deps.mail().accounts(), access, signers, limits.guests(), deps.runtime().clock());
    this.buyerLimits = new BuyerLimits(limits.guests(), links, environment);
    this.userIndex = new UserIndex(directory.replica(), environment);
    this.statements = new Statements(reportSources(), environment);
    deps.payments().declines().onDecline(limits.guests()::cardDeclined);
    deps.payments().declines().onPaid(limits.guests()::paid);
  }

  /**
   * @throws IllegalStateException unless each method has exactly one handler
   */
  RpcRegistry register(SeatWatch.WatchSettings watchSettings) {
    var rpcs =
        new RpcRegistry(authorizer(), new StreamLifetime(drainControl, leaders))
            .completing(BookingMessages::complete);
    var clock = deps.runtime().clock();
    var auth = new AuthClient(deps.auth(), system);
    var uploads = new UploadCalls(deps.uploads());
    var cards =
        new PaymentMethodRpcHandler(
            deps.payments().client(),
            deps.payments().declines(),
            buyerLimits,
            deps.payments().acceptsCardNumbers());
    new AuthGrpcService(auth, new BuyerRpcHandler(auth, buyerLimits, limits), links, cards)
        .register(rpcs);
    new ApiKeyGrpcService(environment.random()).register(rpcs);
    new WebhookGrpcService(deps.webhooks(), environment).register(rpcs);
    new CustomerGrpcService(directory, environment.random()).register(rpcs);
    new CustomerRpcHandler(links::isUnproved)
        .register(rpcs, reportSources(), userIndex, cards, deps.payments().client(), environment);
    rpcs.unary(CustomerServiceGrpc.getEndCustomerLinksMethod(), LinkRevocation::endAllLinks);
    new NewsletterGrpcService(links, signers, clock).register(rpcs);
    CatalogGrpcService.register(rpcs, clock, ticketCodes, uploads);
    new HouseGrpcService(
            clock.getZone(), uploads, new TranslationRpcHandler(deps.seats(), directory, clock))
        .register(rpcs);

    var vouchers = new VoucherLookup(signers, limits);
    var reads = new OrderReads(vouchers, environment);
    var counterOrders =
        new CounterOrderRpcHandler(
            vouchers, links::isUnproved, new LostPayments(deps.payments().client()), environment);
    counterOrders.register(rpcs);
    var payouts = new SettledPayouts(reads, counterOrders);
    registerBookings(rpcs, watchSettings, payouts);
    new BillRpcHandler(reads, links::isUnproved).register(rpcs, counterOrders);
    new OwnVoucherRpcHandler(reads, access, environment).register(rpcs);
    new VoucherRpcHandler(vouchers, links, uploads, scans, clock).register(rpcs);
    var orders =
        new OrderRpcHandler(
            deps.bookings(), buyerRules(), vouchers, environment, deps.payments().ways());
    orders.register(rpcs);
    SeriesRpcHandler.register(rpcs, buyerRules(), new OrderReads(vouchers, clock), orders, scans);
    new WithdrawalRpcHandler(deps.mail().accounts(), links, deps.bookings(), clock).register(rpcs);
    new ImportGrpcService(scans, uploads, signers, links::isUnproved, clock).register(rpcs);
    CustomerListImport.register(rpcs, scans, uploads, signers, links::isUnproved);
    CounterGrpcService.register(
        rpcs, links, parties(), ticketCodes, clock, deps.bookings(), environment);
    new ExchangeRpcHandler(deps.bookings(), ticketCodes, payouts, environment).register(rpcs);
    new SubscriptionRpcHandler(deps.bookings(), environment).register(rpcs);
    new GateGrpcService(deps.seats(), ticketCodes, environment).register(rpcs);
    LedgerGrpcService.register(rpcs, deps.seats(), directory, scans, clock.getZone());
    ReportGrpcService.register(
        rpcs,
        reportSources(),
        statements,
        scans,
        new BookingSearch(reportSources(), userIndex, ticketCodes),
        environment,
        deps.mail().papers().defaults().shopUrl());
    payments(cards).register(rpcs);
    new RestoreGrpcService(deps.restore(), deps.payments().client(), environment).register(rpcs);
    new RoomGrpcService(deps.rooms(), limits.visits(), clock).register(rpcs);
    new MailGrpcService(deps.mail().accounts(), deps.mail().local(), environment).register(rpcs);
    WaitlistGrpcService.register(rpcs, access, auth, links, clock);
    new ChatbotGrpcService(
            deps.chat().chats(),
            deps.chat().conversationIds(),
            limits,
            buyerLimits,
            buyerRules(),
            () -> ClusterFeature.GUESTS.isOn(directory.replica()))
        .register(rpcs);
    cluster().register(rpcs);
    new SetupRpcHandler(deps.cluster().checkup(), deps.cluster().probes()).register(rpcs);
    health().register(rpcs);
    rpcs.requireComplete();
    return rpcs;
  }

  void useQuietTime() {
    userIndex.prepare(admission::isRush);
    statements.prepare(admission::isRush);
  }

  private BuyerRules buyerRules() {
    return new BuyerRules(
        limits, buyerLimits, parties(), signers, new TurnCheck(deps.seats(), directory));
  }

  private Parties parties() {
    return new Parties(access, SeriesRpcHandler::agreedParty);
  }

  private void registerBookings(
      RpcRegistry rpcs, SeatWatch.WatchSettings watchSettings, SettledPayouts payouts) {
    var pdfs = new PdfRpcHandler(deps.mail().papers(), deps.mail().printer(), environment);
    new BookingGrpcService(ticketCodes, watchSettings, admission::isRush, limits.crowd())
        .register(rpcs, deps.bookings(), buyerRules(), links, payouts, environment);
    pdfs.register(rpcs);
    new OrderPdfRpcHandler(
            deps.mail().papers(), pdfs, new VoucherLookup(signers, limits), environment)
        .register(rpcs);
  }

  private ReportSources reportSources() {
    return new ReportSources(deps.seats(), directory, deps.runtime().zone());
  }

  private PaymentGrpcService payments(PaymentMethodRpcHandler cards) {
    var backend = deps.payments();
    return new PaymentGrpcService(
        backend.client(),
        new NonBookingPaymentRpcHandler(backend.client(), backend.setupCheck(), environment),
        cards,
        backend.reconciliation(),
        call -> ReportCheck.run(reportSources(), environment.instant(), call),
        new SettlementRpcHandler(environment));
  }

  private ClusterGrpcService cluster() {
    var control = deps.cluster().control();
    return new ClusterGrpcService(
        control,
        new MemberRpcHandler(deps.cluster().members(), control),
        new SnapshotExportRpcHandler(control, deps.cluster().onBackup(), admission::isRush),
        new ClusterWatch(control, ClusterWatch.Settings.DEFAULT, deps.runtime().nanoTime()),
        deps.cluster().metrics());
  }

  private HealthGrpcService health() {
    var names =
        ApiDescriptors.SERVICES.stream()
            .map(ServiceDescriptor::getFullName)
            .collect(Collectors.toSet());
    return new HealthGrpcService(
        names, () -> deps.runtime().ready().getAsBoolean() && drainControl.isOpen());
  }

  CallAuthorizer authorizer() {
    return new CallAuthorizer(
        system,
        deps.auth(),
        access,
        new CallContext.Backend(
            deps.seats(),
            directory,
            environment.random(),
            new ExpensiveCalls(limits, system.executionContext()),
            new CallThreads(environment),
            deps.restore().closure()::state,
            drainControl::requireHeap),
        limits,
        deps.runtime().nanoTime(),
        deps.runtime().audit(),
        deps.runtime().tracer());
  }
}
