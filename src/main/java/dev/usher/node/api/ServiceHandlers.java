package dev.usher.node.api;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.app.account.AuthClient;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.account.BuyerLimits;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.CustomerGrpcService;
import dev.usher.app.account.LinkMailer;
import dev.usher.app.account.LinkRevocation;
import dev.usher.app.account.NewsletterGrpcService;
import dev.usher.app.auth.AuthGrpcService;
import dev.usher.app.bill.BillRpcHandler;
import dev.usher.app.bill.SettledPayouts;
import dev.usher.app.booking.BookingGrpcService;
import dev.usher.app.booking.BookingMessages;
import dev.usher.app.booking.BuyerRules;
import dev.usher.app.booking.SiteRules;
import dev.usher.app.booking.TicketCodeService;
import dev.usher.app.catalog.CatalogGrpcService;
import dev.usher.app.catalog.UploadCalls;
import dev.usher.app.chat.ChatbotGrpcService;
import dev.usher.app.cluster.ClusterGrpcService;
import dev.usher.app.cluster.ClusterWatch;
import dev.usher.app.cluster.MemberRpcHandler;
import dev.usher.app.cluster.SnapshotExportRpcHandler;
import dev.usher.app.counter.CounterGrpcService;
import dev.usher.app.customer.CustomerErasure;
import dev.usher.app.customer.CustomerListImport;
import dev.usher.app.customer.CustomerRpcHandler;
import dev.usher.app.doctor.SetupRpcHandler;
import dev.usher.app.exchange.ExchangeRpcHandler;
import dev.usher.app.gate.GateGrpcService;
import dev.usher.app.house.HouseGrpcService;
import dev.usher.app.house.TranslationRpcHandler;
import dev.usher.app.imports.ImportGrpcService;
import dev.usher.app.integration.ApiKeyGrpcService;
import dev.usher.app.integration.WebhookGrpcService;
import dev.usher.app.ledger.LedgerGrpcService;
import dev.usher.app.ledger.ScanPool;
import dev.usher.app.mail.MailGrpcService;
import dev.usher.app.order.CounterOrderRpcHandler;
import dev.usher.app.order.OrderReads;
import dev.usher.app.order.OrderRpcHandler;
import dev.usher.app.order.VoucherLookup;
import dev.usher.app.party.Parties;
import dev.usher.app.payment.LostPayments;
import dev.usher.app.payment.NonBookingPaymentRpcHandler;
import dev.usher.app.payment.PaymentGrpcService;
import dev.usher.app.payment.PaymentMethodRpcHandler;
import dev.usher.app.payment.ReturnAddresses;
import dev.usher.app.payment.SettlementRpcHandler;
import dev.usher.app.print.OrderPdfRpcHandler;
import dev.usher.app.print.PdfRpcHandler;
import dev.usher.app.report.BookingSearch;
import dev.usher.app.report.ReportCheck;
import dev.usher.app.report.ReportGrpcService;
import dev.usher.app.report.ReportSources;
import dev.usher.app.report.Statements;
import dev.usher.app.restore.RestoreGrpcService;
import dev.usher.app.room.RoomGrpcService;
import dev.usher.app.search.UserIndex;
import dev.usher.app.seatmap.SeatWatch;
import dev.usher.app.site.CheckoutLinkRpcHandler;
import dev.usher.app.site.SiteBuyerRpcHandler;
import dev.usher.app.site.SiteSaleRpcHandler;
import dev.usher.app.subscription.SeriesRpcHandler;
import dev.usher.app.subscription.SubscriptionRpcHandler;
import dev.usher.app.voucher.OwnVoucherRpcHandler;
import dev.usher.app.voucher.VoucherRpcHandler;
import dev.usher.app.voucher.WithdrawalRpcHandler;
import dev.usher.app.waitlist.WaitlistGrpcService;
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
import dev.usher.grpc.admission.Admission;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.policy.ApiDescriptors;
import dev.usher.node.api.EdgeServices.EdgeDependencies;
import dev.usher.replica.Replica;
import java.util.ArrayList;
import java.util.HashSet;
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
    limits.guests().onNewVisitor(deps.work().visitors()::count);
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
    new SiteBuyerRpcHandler(auth, new CustomerErasure(cards), links).register(rpcs);
    new CheckoutLinkRpcHandler(auth, returnAddresses()).register(rpcs);
    new SiteSaleRpcHandler(buyerRules(), ticketCodes).register(rpcs);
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
            deps.chat().chats(), deps.chat().conversationIds(), limits, buyerLimits, buyerRules())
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
        limits,
        buyerLimits,
        parties(),
        signers,
        new TurnCheck(deps.seats(), directory),
        new SiteRules(returnAddresses()));
  }

  private ReturnAddresses returnAddresses() {
    var origins = new HashSet<>(deps.web().allowedOrigins());
    deps.web().publicUrl().ifPresent(origins::add);
    return new ReturnAddresses(origins, deps.mail().papers().defaults().shopUrl());
  }

  private Parties parties() {
    return new Parties(access, SeriesRpcHandler::agreedParty);
  }

  private void registerBookings(
      RpcRegistry rpcs, SeatWatch.WatchSettings watchSettings, SettledPayouts payouts) {
    var pdfs = new PdfRpcHandler(deps.mail().papers(), deps.mail().printer(), environment);
    new BookingGrpcService(ticketCodes, watchSettings, admission::isRush, limits.crowd())
        .register(
            rpcs,
            deps.bookings(),
            buyerRules(),
            links,
            payouts,
            environment,
            deps.runtime().clock());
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
        new NonBookingPaymentRpcHandler(
            backend.client(),
            backend.setupCheck(),
            deps.work().payments()::checkPassed,
            environment),
        cards,
        backend.reconciliation(),
        call -> ReportCheck.run(reportSources(), environment.instant(), call),
        new SettlementRpcHandler(deps.work().payments()::refusedSettlements, environment));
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
