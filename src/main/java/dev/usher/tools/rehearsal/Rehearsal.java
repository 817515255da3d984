package dev.usher.tools.rehearsal;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.term.Amounts;
import dev.usher.node.RunningNode;
import dev.usher.node.SandboxProcess;
import dev.usher.node.settings.PortSettings;
import dev.usher.tools.onsale.Rush;
import dev.usher.tools.onsale.VisitedShop;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.SeatSupply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A throw-away cluster on loopback, and its buyers. Two stand-ins, so that a leader's and a
 * follower's code both run, and the payment sandbox. They have their own secrets, and take no
 * setting of the real node but the place of their files, and whether clients use TLS.
 */
final class Rehearsal implements AutoCloseable {

  static final String DIRECTORY = "rehearsal";

  /** Few, so that a real call has the processors back within a moment. */
  static final int BUYERS_PER_ROUND = 8;

  /** The stand-ins need no quick elections. */
  private static final double TIME_SCALE = 10;

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Deque<Runnable> stops = new ArrayDeque<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final Path directory;
  private Runnable round = () -> {};

  private Rehearsal(Path directory) {
    this.directory = directory;
  }

  static Rehearsal open(RunningNode node) throws IOException {
    var rehearsal = new Rehearsal(node.settings().dataDir().toAbsolutePath().resolve(DIRECTORY));
    // A node that was killed has left its files.
    rehearsal.deleteFiles();
    try {
      rehearsal.invite(rehearsal.startCluster(node));
      return rehearsal;
    } catch (RuntimeException e) {
      rehearsal.close();
      throw e;
    }
  }

  private ClusterLayout startCluster(RunningNode node) {
    var layout = ClusterLayoutWriter.write(directory, TIME_SCALE, 2, 0);
    if (node.settings().ports().client() != PortSettings.PortTls.OFF) {
      layout = ClusterLayoutWriter.withClientTls(layout);
    }
    ClusterLayoutWriter.withMailDirectory(layout);
    ClusterLayoutWriter.withSettings(layout, "usher.log.segment-size = 8 MiB");
    layout.ensureSecrets();
    stops.push(SandboxProcess.startIsolated(layout.sandbox().config())::close);
    for (var standIn : layout.nodes()) {
      stops.push(node.startStandIn(standIn.config(), failure::set)::stop);
    }
    return layout;
  }

  /** Guests buy as the shop's pages do, and as many accounts by gRPC. */
  private void invite(ClusterLayout layout) {
    var channels = new NodeChannels(layout.clientAddresses(), layout.clientTls());
    stops.push(channels::close);
    var anonymous = UsherClient.of(channels, TIMEOUT).withAttemptTimeout(TIMEOUT);
    var organizer =
        new OrganizerClient(
            Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword()));
    var price = Amounts.parse("10", "EUR");
    var forGuests = SeatSupply.open(organizer, price, 1);
    stops.push(forGuests::close);
    var forAccounts = SeatSupply.open(organizer, price, 1);
    stops.push(forAccounts::close);
    var accounts = Buyer.createAll(anonymous, "rehearsal", 2, 1, TestCard.OK.card());
    var plan = new Rush.RushPlan(BUYERS_PER_ROUND, 0, 2, Duration.ZERO, 0);
    var guests =
        new Rush(plan, layout, VisitedShop.of(layout), forGuests.next().event(), Optional.empty());
    stops.push(guests::close);
    round =
        () -> {
          var counts = guests.serve(BUYERS_PER_ROUND);
          if (counts.bought() < counts.arrived()) {
            throw new IllegalStateException("not all guests got tickets: " + counts);
          }
          Parallel.map(
              BUYERS_PER_ROUND,
              BUYERS_PER_ROUND,
              number -> {
                var seat = forAccounts.next();
                return accounts.get(number % accounts.size()).book(seat.event(), seat.seat());
              });
        };
  }

  /** Returns the number of guests, all of whom have got their tickets. */
  int playRound() {
    if (failure.get() != null) {
      throw new IllegalStateException("a stand-in has failed: " + failure.get(), failure.get());
    }
    round.run();
    return BUYERS_PER_ROUND;
  }

  @Override
  public void close() throws IOException {
    while (!stops.isEmpty()) {
      stops.pop().run();
    }
    deleteFiles();
  }

  private void deleteFiles() throws IOException {
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
