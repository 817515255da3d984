package dev.usher.tools.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.Main;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.term.Amounts;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.Poll;
import dev.usher.tools.scenario.SaleClusterFixture;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What the README and the demo claim, on three node processes and the sandbox. They run from the
 * compiled classes, so this test needs no jar.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeNodesTest {
  private static final String GROUP = "groups/seats-0";
  private static final int BUYERS = 30;
  private static final double TIME_SCALE = 3;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private LocalCluster cluster;
  private Optional<PartitionProxy> network;
  @AutoClose private SaleClusterFixture sale;
  private List<Buyer> buyers;
  private String event;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    var layout = ClusterLayoutWriter.write(directory.resolve("local"), TIME_SCALE);
    ClusterLayoutWriter.withSettings(layout, "usher.rehearsal.enabled = off");
    cluster = new LocalCluster(layout, launcherOfClasses(directory), LIMIT);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    network = PartitionProxy.between(cluster);
    cluster.start(progress -> {});
    byte[] plan = Files.readAllBytes(Path.of("conf", "venues", "playhouse.json"));
    sale = SaleClusterFixture.open(cluster, plan, Amounts.parse("45", "EUR"));
    buyers = sale.buyers(BUYERS, TestCard.OK.card());
    event = sale.event().getName();
  }

  @AfterAll
  void stop() {
    cluster.killAll();
    network.ifPresent(PartitionProxy::close);
  }

  @Test
  void thirtyBuyersOfOneSeatGiveOneBookingAndTwentyNineRefusals() {
    assertOneWinner((buyer, seat) -> buyer.book(event, seat));
  }

  @Test
  void thirtyBuyersWhoHoldOneSeatFirstGiveOneBookingAndTwentyNineRefusals() {
    assertOneWinner((buyer, seat) -> buyer.bookHold(buyer.hold(event, seat)));
  }

  @Test
  void theOthersSellWhileTheLeaderIsCutOffAndItFollowsThemAfterwards() {
    assumeTrue(network.isPresent(), "Nodes can be cut off on Linux only.");
    var seat = seats(Seat.State.STATE_FREE).getFirst();
    var leader = leaderSeenBy(0, "");
    int other = cluster.layout().nodes().indexOf(leader) == 0 ? 1 : 0;

    network.orElseThrow().cutOff(leader.name());

    leaderSeenBy(other, leader.name());
    buyers.getFirst().book(event, seat);
    assertThat(seats(Seat.State.STATE_BOOKED)).contains(seat);
    assertThat(cluster.running(leader)).isPresent();

    network.orElseThrow().reconnect(leader.name());

    assertThat(Poll.untilTrue(LIMIT, () -> follows(status(other), leader.name()))).isTrue();
    assertEachBookedSeatIsPaidOnce();
  }

  @Test
  @Order(Integer.MAX_VALUE) // The leader stays dead.
  void bookingGoesOnWhileTheLeaderDies() {
    var seats = seats(Seat.State.STATE_FREE).subList(0, BUYERS);
    var leader = leaderSeenBy(0, "");

    Parallel.map(
        BUYERS,
        4,
        i -> {
          if (i == BUYERS / 3) {
            cluster.kill(leader);
          }
          return buyers.get(i).book(event, seats.get(i));
        });

    assertThat(cluster.running(leader)).isEmpty();
    assertThat(seats(Seat.State.STATE_BOOKED)).containsAll(seats);
    assertEachBookedSeatIsPaidOnce();
  }

  private void assertOneWinner(BiFunction<Buyer, String, Booking> purchase) {
    var seat = seats(Seat.State.STATE_FREE).getFirst();

    var race = SeatRace.run(buyers, buyer -> purchase.apply(buyer, seat));

    assertThat(race.failed()).isEmpty();
    assertThat(race.booked()).hasSize(1).flatMap(Booking::getSeatsList).containsExactly(seat);
    assertThat(race.refused()).isEqualTo(Map.of("SEAT_UNAVAILABLE", BUYERS - 1));
    assertThat(seats(Seat.State.STATE_BOOKED)).contains(seat);
    assertEachBookedSeatIsPaidOnce();
  }

  private void assertEachBookedSeatIsPaidOnce() {
    assertThat(Poll.untilTrue(LIMIT, () -> sale.ledgerTotals().openAuthorizations() == 0)).isTrue();
    assertThat(seats(Seat.State.STATE_BOOKED)).hasSize(sale.ledgerTotals().captures());
  }

  private List<String> seats(Seat.State state) {
    return sale.seats().stream()
        .filter(seat -> seat.getState() == state)
        .map(Seat::getName)
        .toList();
  }

  /** Waits until a node names a leader other than {@code old}. */
  private ProcessSpec leaderSeenBy(int node, String old) {
    return Poll.until(
            LIMIT,
            () -> LeaderLookup.find(status(node), GROUP).filter(next -> !next.id().equals(old)))
        .flatMap(leader -> cluster.layout().node(leader.id()))
        .orElseThrow(() -> new AssertionError("no leader of " + GROUP));
  }

  private ClusterStatus status(int node) {
    return sale.operator()
        .startingAt(node)
        .call(
            ClusterServiceGrpc.getGetClusterStatusMethod(),
            GetClusterStatusRequest.getDefaultInstance());
  }

  private static boolean follows(ClusterStatus status, String node) {
    return LeaderLookup.groupStatus(status, node, GROUP)
        .filter(group -> group.getRole() == GroupStatus.Role.ROLE_FOLLOWER)
        .isPresent();
  }

  /** Its jar has only a manifest, which names the product's classes and the libraries. */
  private static ProcessLauncher launcherOfClasses(Path directory) throws IOException {
    var manifest = new Manifest();
    var attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Main-Class", Main.class.getName());
    attributes.putValue("Add-Opens", "java.base/java.nio java.base/sun.nio.ch");
    attributes.putValue(
        "Class-Path",
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(path -> !path.endsWith("test-classes"))
            .map(path -> path.toUri().toString())
            .collect(Collectors.joining(" ")));
    var jar = directory.resolve("usher.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    var options = Files.readString(Path.of("conf/jvm.options")) + "-XX:TieredStopAtLevel=1\n";
    return new ProcessLauncher(
        Path.of(System.getProperty("java.home"), "bin", "java"),
        jar,
        Optional.of(Files.writeString(directory.resolve("jvm.options"), options)),
        Optional.empty(),
        "node");
  }
}
