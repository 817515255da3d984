package dev.usher.e2e;

import static dev.usher.api.payment.v1.PendingSettlement.Kind.KIND_CAPTURE;
import static dev.usher.api.payment.v1.PendingSettlement.Kind.KIND_REFUND;
import static dev.usher.api.payment.v1.PendingSettlement.Kind.KIND_VOID;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.api.payment.v1.ListPendingSettlementsRequest;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.api.payment.v1.PendingSettlement;
import dev.usher.api.payment.v1.ReconcilePaymentsRequest;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.local.SandboxClient.LedgerTotals;
import dev.usher.cli.term.Amounts;
import dev.usher.mail.TestMailServer;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import dev.usher.webhook.TestWebhookReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Node processes and the payment sandbox, started from target/usher.jar, with an SMTP server and a
 * browser. Tests share one through {@link OnOneNode} or {@link OnThreeNodes}. When such a test
 * starts, all nodes run, the sandbox has no fault, and the browser has no window.
 */
public final class EndToEndFixture implements SharedFixture.Reusable {
  static final String GROUP = "groups/seats-0";
  static final double TIME_SCALE = 3;
  static final Duration START_LIMIT = Duration.ofMinutes(2);

  /** Limit for anything a test waits for. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  /**
   * Limit for a call that waits until the whole cluster has restarted, and for authorizations whose
   * saga has died: they are voided after a minute.
   */
  public static final Duration LONG_TIMEOUT = Duration.ofMinutes(3);

  static {
    // Assertions ignore the timeout of their window, and would give up after 5 seconds.
    PlaywrightAssertions.setDefaultAssertionTimeout((double) TIMEOUT.toMillis());
  }

  private final LocalCluster cluster;
  private final Thread onExit;
  private final SaleClusterFixture sale;
  private final TestMailServer mail;
  private final List<Buyer> sharedBuyers = new ArrayList<>();
  private @Nullable Chromium browser;
  private @Nullable Chromium printingBrowser;
  private int eventCount;
  private @Nullable Event ownEvent;
  private int nextSeat;

  private EndToEndFixture(
      LocalCluster cluster, Thread onExit, SaleClusterFixture sale, TestMailServer mail) {
    this.mail = mail;
    this.cluster = cluster;
    this.onExit = onExit;
    this.sale = sale;
  }

  /** Starts the nodes and the mail server if a test has stopped them. */
  @Override
  public void startAll() {
    mail.start();
    cluster.start(progress -> {});
  }

  @Override
  public void endTest() throws IOException, InterruptedException {
    synchronized (this) {
      ownEvent = null;
      nextSeat = 0;
    }
    browsers().forEach(Chromium::closeWindows);
    sale.sandbox().enableFault("none", Map.of());
  }

  /** Starts a cluster that the caller closes. */
  public static EndToEndFixture open(int nodes, String... settings) {
    return open(nodes, UnaryOperator.identity(), settings);
  }

  static EndToEndFixture open(int nodes, UnaryOperator<ClusterLayout> change, String... settings) {
    var mail = new TestMailServer();
    var layout = ClusterLayoutWriter.write(newDirectory(), TIME_SCALE, nodes, 0);
    ClusterLayoutWriter.withSettings(layout, mail.settings());
    ClusterLayoutWriter.withSettings(layout, TestWebhookReceiver.SETTING);
    ClusterLayoutWriter.withSettings(layout, String.join("\n", settings));
    var cluster =
        new LocalCluster(change.apply(layout), ProcessLauncher.ofRunningJar(), START_LIMIT);
    var onExit = new Thread(cluster::close, "stop-nodes");
    Runtime.getRuntime().addShutdownHook(onExit);
    try {
      cluster.start(progress -> {});
      return new EndToEndFixture(
          cluster,
          onExit,
          SaleClusterFixture.open(cluster, plan(), Amounts.parse("45", "EUR")),
          mail);
    } catch (RuntimeException e) {
      mail.close();
      cluster.close();
      throw e;
    }
  }

  private static Path newDirectory() {
    try {
      return Files.createTempDirectory("usher-e2e-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] plan() {
    try {
      return Files.readAllBytes(Path.of("conf", "venues", "playhouse.json"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public SaleClusterFixture sale() {
    return sale;
  }

  /** Those of {@link #buyers} get no mail; use {@link Buyer#create} with another address. */
  public TestMailServer mail() {
    return mail;
  }

  public LocalCluster cluster() {
    return cluster;
  }

  /** Skips the test on a machine without Chromium or Node.js. */
  Chromium browser() {
    if (browser == null) {
      browser = Chromium.launchShell();
    }
    return browser;
  }

  /** Returns a browser with a PDF viewer, which the counter needs to print. */
  Chromium printingBrowser() {
    if (printingBrowser == null) {
      printingBrowser = Chromium.launch();
    }
    return printingBrowser;
  }

  private Stream<Chromium> browsers() {
    return Stream.concat(Stream.ofNullable(browser), Stream.ofNullable(printingBrowser));
  }

  /** Where the last node serves the pages. */
  String site() {
    return "http://" + cluster.layout().nodes().getLast().clientAddress();
  }

  /** The name of {@link #ownEvent}. */
  public String event() {
    return ownEvent().getName();
  }

  /** An event in the playhouse that is on sale for the running test alone. */
  synchronized Event ownEvent() {
    if (ownEvent == null) {
      var number = "%03d".formatted(++eventCount);
      var venue =
          sale.operator()
              .call(
                  CatalogServiceGrpc.getGetVenueMethod(),
                  GetVenueRequest.newBuilder().setName(sale.event().getVenue()).build());
      var start = Instant.now().plus(Duration.ofDays(90));
      ownEvent =
          new OrganizerClient(sale.operator())
              .publish("premiere-" + number, "Premiere " + number, venue, sale.price(), start);
    }
    return ownEvent;
  }

  private List<Seat> seats() {
    return PageFetcher.seats(sale.anonymous(), event(), false);
  }

  List<Buyer> buyers(int count) {
    return sale.buyers(count, TestCard.OK.card());
  }

  /** Buyers that other tests use too. Saves the time that their passwords take. */
  synchronized List<Buyer> sharedBuyers(int count) {
    if (sharedBuyers.size() < count) {
      sharedBuyers.addAll(buyers(count - sharedBuyers.size()));
    }
    return List.copyOf(sharedBuyers.subList(0, count));
  }

  /** Restarts all nodes with this setting, unless they have it. It stays for later tests. */
  void require(String setting) throws IOException {
    if (!Files.readAllLines(cluster.layout().nodes().getFirst().config()).contains(setting)) {
      cluster.layout().nodes().forEach(cluster::kill);
      ClusterLayoutWriter.withSettings(cluster.layout(), setting);
      startAll();
    }
  }

  /** A free seat of {@link #ownEvent}, another one each time. */
  synchronized String freshSeat() {
    List<Seat> seats = seats();
    while (seats.get(nextSeat).getState() != Seat.State.STATE_FREE) {
      nextSeat++;
    }
    return seats.get(nextSeat++).getName();
  }

  Seat.State stateOf(String seat) {
    return seats().stream()
        .filter(s -> s.getName().equals(seat))
        .findFirst()
        .orElseThrow()
        .getState();
  }

  Set<String> bookedSeats() {
    return seats().stream()
        .filter(s -> s.getState() == Seat.State.STATE_BOOKED)
        .map(Seat::getName)
        .collect(Collectors.toSet());
  }

  public ClusterStatus status() {
    return sale.operator()
        .call(
            ClusterServiceGrpc.getGetClusterStatusMethod(),
            GetClusterStatusRequest.getDefaultInstance());
  }

  /** Waits for a leader of {@link #GROUP} that is not one of these nodes. */
  LeaderLookup.GroupLeader leaderExcept(Set<String> nodes) {
    return Poll.until(
            TIMEOUT,
            () -> LeaderLookup.find(status(), GROUP).filter(leader -> !nodes.contains(leader.id())))
        .orElseThrow(() -> new AssertionError("no leader of " + GROUP));
  }

  public ProcessSpec node(String id) {
    return cluster.layout().node(id).orElseThrow();
  }

  public int indexOf(String id) {
    return cluster.layout().nodes().indexOf(node(id));
  }

  /** Waits until no authorization is open. */
  LedgerTotals settledLedgerTotals() {
    Optional<LedgerTotals> settled =
        Poll.until(
            LONG_TIMEOUT,
            () -> Optional.of(sale.ledgerTotals()).filter(b -> b.openAuthorizations() == 0));
    assertThat(settled).as("open authorizations go to 0").isPresent();
    return settled.orElseThrow();
  }

  /**
   * Waits until no saga, settlement or mail is pending, then checks that the audit finds no
   * difference.
   */
  public void assertSeatsAndMoneyAgree() {
    awaitSettlements();
    assertThat(Poll.untilTrue(LONG_TIMEOUT, this::isAllMailSent)).as("mail is sent (G19)").isTrue();
    assertThat(reconcile().getDifferencesList()).isEmpty();
    assertThat(sale.ledgerTotals().openAuthorizations()).isZero();
  }

  public void awaitSettlements() {
    // Only reconcile counts sagas, but it reads every payment. The list costs almost nothing.
    assertThat(
            Poll.untilTrue(
                LONG_TIMEOUT,
                () -> pendingSettlements().isEmpty() && pendingCount(reconcile()) == 0))
        .as("no saga or settlement is pending (G6)")
        .isTrue();
  }

  /** One for each capture, void and refund that the log says is still to be made. */
  List<PendingSettlement.Kind> pendingSettlements() {
    return sale
        .operator()
        .call(
            PaymentServiceGrpc.getListPendingSettlementsMethod(),
            ListPendingSettlementsRequest.getDefaultInstance())
        .getSettlementsList()
        .stream()
        .map(PendingSettlement::getKind)
        .filter(Set.of(KIND_CAPTURE, KIND_VOID, KIND_REFUND)::contains)
        .toList();
  }

  private boolean isAllMailSent() {
    return sale
        .operator()
        .call(MailServiceGrpc.getGetMailStatusMethod(), GetMailStatusRequest.getDefaultInstance())
        .getGroupsList()
        .stream()
        .allMatch(
            group -> group.getStarted() && group.getBacklogCount() + group.getNoticeCount() == 0);
  }

  public ReconcilePaymentsResponse reconcile() {
    return sale.operator()
        .withDeadline(TIMEOUT)
        .withAttemptTimeout(TIMEOUT.dividedBy(3))
        .call(
            PaymentServiceGrpc.getReconcilePaymentsMethod(),
            ReconcilePaymentsRequest.getDefaultInstance());
  }

  private static int pendingCount(ReconcilePaymentsResponse report) {
    return report.getPendingSagaCount() + report.getPendingSettlementCount();
  }

  /** Waits until a booking is confirmed. */
  public Booking confirmed(Buyer buyer, Booking booking) {
    return Poll.until(
            TIMEOUT,
            () ->
                Optional.of(
                        buyer
                            .client()
                            .call(
                                BookingServiceGrpc.getGetBookingMethod(),
                                dev.usher.api.booking.v1.GetBookingRequest.newBuilder()
                                    .setName(booking.getName())
                                    .build()))
                    .filter(b -> b.getState() == Booking.State.STATE_CONFIRMED))
        .orElseThrow(() -> new AssertionError(booking.getName() + " is not confirmed"));
  }

  /** Stops the cluster and deletes its files. */
  @Override
  public void close() {
    browsers().forEach(Chromium::close);
    sale.close();
    cluster.killAll();
    mail.close();
    Runtime.getRuntime().removeShutdownHook(onExit);
    ClusterLayoutWriter.delete(cluster.layout());
  }
}
