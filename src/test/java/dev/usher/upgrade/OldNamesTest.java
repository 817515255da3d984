package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.Group;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.cli.term.ProtoJson;
import dev.usher.node.settings.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings, values and JSON keys of the first release. */
class OldNamesTest {
  @TempDir Path directory;

  private NodeSettings load(String settings) throws IOException {
    new ReleaseCluster(directory, 1).configure(settings);
    return NodeSettings.load(directory.resolve("conf/node-1.conf"));
  }

  @Test
  void renamedSettingsKeepTheirValues() throws IOException {
    var settings = load("usher.log.hang-limit = 42 s\nusher.booking.debt-grace = 7 s");

    assertThat(settings.diskTimeout()).isEqualTo(Duration.ofSeconds(42));
    assertThat(settings.booking().settlementGrace()).isEqualTo(Duration.ofSeconds(7));
  }

  @Test
  void aNodeThatHasRunKeepsStartingWithSettingsThatANewOneIsRefused() throws IOException {
    var slips = "chat.zone = Asia/Tokyo\nusher.log.disk-timeout = 10.000 ms";
    assertThatThrownBy(() -> load(slips)).hasMessageContaining("outside usher");

    Files.createDirectories(directory.resolve("data/node-1/log"));
    assertThat(load(slips).diskTimeout()).isEqualTo(Duration.ofMillis(10));
  }

  @Test
  void todaysNameWinsOverTheOldOne() throws IOException {
    assertThat(load("usher.log { hang-limit = 42 s, disk-timeout = 43 s }").diskTimeout())
        .isEqualTo(Duration.ofSeconds(43));
  }

  @Test
  void eachOldSettingGetsAWarning() {
    var defaults = ConfigFactory.parseResources("usher.conf").resolve();
    var old = ConfigFactory.parseString("usher { raft.lease = on, log.hang-limit = 1 s }");
    var warnings = new ArrayList<String>();

    OldSettings.upgrade(old.withFallback(defaults), defaults, warnings::add);

    assertThat(warnings)
        .containsExactly(
            "usher.log.hang-limit is an old name: rename it to usher.log.disk-timeout",
            "usher.raft.lease has no effect: every linearizable read asks a majority");
  }

  @Test
  void aRenamedMutantIsFound() {
    String[] args = {"simulate", "--mutant=never-refuses"};

    assertThat(OldArguments.upgrade(args, note -> {}))
        .containsExactly("simulate", "--mutant=NEVER_REJECTS");
  }

  @Test
  void messagesHaveBothKeysOfARenamedField() throws IOException {
    var reply = SendMessageResponse.newBuilder().addReasons("greeting").build();
    var status =
        ClusterStatus.newBuilder().addGroups(Group.newBuilder().addOutgoingVoters("n")).build();
    var counts =
        ReconcilePaymentsResponse.newBuilder().setPendingSettlementCount(2).setPendingSagaCount(3);

    assertHas(read(ProtoJson.of(reply)), "{'why': ['greeting'], 'reasons': ['greeting']}");
    assertHas(
        read(ProtoJson.line(status)), "{'groups': [{'outgoing': ['n'], 'outgoingVoters': ['n']}]}");
    assertThat(ProtoJson.line(status)).hasLineCount(1);
    assertThat(ProtoJson.of(counts.build()))
        .contains("\"debtCount\": 2", "\"openSagaCount\": 3", "\"pendingSagaCount\": 3");
  }

  @Test
  void aLoadReportHasItsOldKeys() throws IOException {
    var report =
        read(
            """
            {'passed': true, 'outcomes': {'booked': 9, 'failed: NO_LEADER': 1}, 'latencyMs': {'p50': 4},
             'outages': [{'node': 'node-1', 'seconds': 2, 'recovered': true}], 'providerTimeouts': 5,
             'checks': [{'id': 'G1', 'passed': false, 'observed': 'twice'}]}
            """);

    assertHas(
        OldJsonKeys.ofLoad(report),
        """
        {'held': true, 'answers': {'booked': 9, 'no answer: NO_LEADER': 1}, 'answeredWithinMs': {'p50': 4},
         'killed': [{'node': 'node-1', 'awaySeconds': 2, 'serves': true}], 'silences': 5,
         'checks': [{'id': 'G1', 'held': false, 'seen': 'twice'}]}
        """);
  }

  @Test
  void benchmarkReportsHaveTheirOldKeys() throws IOException {
    assertHas(
        OldJsonKeys.ofBench(read("{'cpuMsPerBooking': {'all': 3.5, 'compilers': 0.5}}")),
        "{'cpuSecondsPer1000Bookings': 3.5, 'compilerSecondsPer1000Bookings': 0.5}");
    assertHas(OldJsonKeys.ofBench(read("{}")), "{'cpuSecondsPer1000Bookings': null}");
    assertHas(
        OldJsonKeys.ofRaftBench(read("{'baselineMs': {'force4KiB': 1}}")),
        "{'floorMs': {'force4KiB': 1}}");
  }

  private static ObjectNode read(String json) throws IOException {
    return (ObjectNode) SampleSale.JSON.readTree(json.replace('\'', '"'));
  }

  private static void assertHas(JsonNode actual, String expected) throws IOException {
    ReleaseSample.assertContains(actual, read(expected), "");
  }
}
