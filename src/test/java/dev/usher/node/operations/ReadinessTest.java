package dev.usher.node.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.cli.local.FreePorts;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import dev.usher.environment.TimedWait;
import dev.usher.journal.JournalSetup;
import dev.usher.node.Node;
import dev.usher.node.cluster.ClusteredSystem;
import dev.usher.node.groups.ReplicatedGroups;
import dev.usher.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The groups of three nodes run in this process. Their clustered systems are never started. */
@Tag("slow")
class ReadinessTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String LAST_REASON = "the clustered system is not up yet";

  @TempDir private Path directory;

  private final ActorTestKit kit = ActorTestKit.create(Node.actorSystem());
  private final List<ReplicatedGroups> started = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final CompletableFuture<Boolean> mayApply = new CompletableFuture<>();

  @BeforeEach
  void chooseAddresses() throws IOException {
    Files.writeString(directory.resolve("password"), "correct horse");
    Files.writeString(directory.resolve("key"), "sk_test_0123456789");
    var ports = FreePorts.take(12).iterator();
    while (ports.hasNext()) {
      members.add(
          "{ id = node-%d, host = \"127.0.0.1\", client-port = %d, peer-port = %d, operations-port = %d, cluster-port = %d }"
              .formatted(
                  members.size() + 1, ports.next(), ports.next(), ports.next(), ports.next()));
    }
  }

  @AfterEach
  void stop() {
    mayApply.complete(true);
    started.forEach(groups -> TimedWait.await(groups.stop(), TIMEOUT, "the replicas to stop"));
    kit.shutdownTestKit();
  }

  private ReplicatedGroups start(int number, boolean joins) {
    var text =
        """
        node { id = node-%d, data-dir = "%s/node-%1$d" }
        cluster { nodes = %s, join = %s }
        groups.seats = 1
        auth.operator-password-file = "%2$s/password"
        payment { secret-key-file = "%2$s/key", webhook-secret-file = "%2$s/key" }
        """
            .formatted(number, directory, members, joins);
    var defaults = ConfigFactory.parseResources("usher.conf").resolve().getConfig("usher");
    var settings = NodeSettings.from(ConfigFactory.parseString(text).withFallback(defaults));
    started.add(
        ReplicatedGroups.start(kit.system(), settings, Optional.empty(), () -> 0, fatal -> {}));
    return started.getLast();
  }

  private static Readiness readinessOf(ReplicatedGroups groups) {
    var journal =
        new JournalSetup(new AccountDirectoryClient(groups.directory()), Environment.system());
    return new Readiness(
        groups,
        new ClusteredSystem(
            groups.clusterSettings(Optional.empty()), groups.clusterPeers(), cause -> {}, journal));
  }

  private void awaitReason(Readiness readiness, String start) {
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () -> assertThat(readiness.notReadyReason().orElse("ready")).startsWith(start));
  }

  @Test
  void aMemberNamesTheFirstThingThatItWaitsFor() {
    var first = start(1, false);
    // A query that does not end keeps the group from applying its log.
    var unused = first.directory().readStale(view -> mayApply.join());
    var readiness = readinessOf(first);
    awaitReason(readiness, "group seats-0 has no known leader");
    assertThat(readiness.shopState()).isEqualTo(Readiness.ShopState.NOT_NOW);

    var control = start(2, false).memberControl();
    start(3, false);
    awaitReason(readiness, "group system is catching up");

    mayApply.complete(true);
    awaitReason(readiness, LAST_REASON);
    kit.createTestProbe()
        .awaitAssert(
            TIMEOUT,
            () ->
                assertThat(readiness.shopState())
                    .as("without Pekko's cluster")
                    .isEqualTo(Readiness.ShopState.YES));

    TimedWait.await(control.drain(first.self(), TIMEOUT), TIMEOUT, "the drain");
    awaitReason(readiness, "drained: usher cluster undrain node-1");

    TimedWait.await(control.undrain(first.self(), TIMEOUT), TIMEOUT, "the end of the drain");
    awaitReason(readiness, LAST_REASON);

    TimedWait.await(control.remove(first.self(), TIMEOUT), TIMEOUT, "the removal");
    awaitReason(readiness, "removed from its cluster");
  }

  @Test
  void aNodeThatJoinsWaitsToBeAdded() {
    awaitReason(
        readinessOf(start(3, true)),
        "not added to a cluster yet: usher cluster add node-3 127.0.0.1:");
  }
}
