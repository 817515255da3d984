package dev.usher.replica.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.MemberAddress;
import dev.usher.replica.PeerAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class KnownNodesTest {
  private static final GroupId SYSTEM = new GroupId("system");
  private static final GroupId SEATS = new GroupId("seats-0");
  private static final NodeId ONE = new NodeId("node-1");
  private static final NodeId TWO = new NodeId("node-2");
  private static final NodeId FOUR = new NodeId("node-4");
  private static final DataDirectoryId DISK = new DataDirectoryId("disk-4");

  private final Map<NodeId, MemberAddress> file =
      Map.of(ONE, address("file-1"), TWO, address("file-2"));

  @Test
  void membersComeFromTheFileUntilThereIsALog() {
    KnownNodes nodes = founder();
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);
    assertThat(nodes.members()).containsExactly(ONE, TWO);

    nodes.configurationChanged(
        SYSTEM, members("v\tnode-1\t\t\n", "v\tnode-4\tdisk-4\tlog-4:7201 log-4:7101\n"));

    assertThat(nodes.members()).containsExactly(ONE, FOUR);
    assertThat(nodes.isKnown(TWO)).isFalse();
    assertThat(nodes.addresses()).containsEntry(FOUR, new PeerAddress("log-4", 7201));
    assertThat(nodes.addresses()).containsEntry(ONE, new PeerAddress("file-1", 7201));
    assertThat(nodes.clientAddress(FOUR)).isEqualTo("log-4:7101");
    assertThat(nodes.wasMember(TWO)).isTrue();
    assertThat(nodes.wasMember(new NodeId("node-9"))).isFalse();
  }

  @Test
  void membersOfAnyGroupAreMembers() {
    KnownNodes nodes = founder();
    nodes.configurationChanged(SYSTEM, members("v\tnode-1\t\t\n"));
    nodes.configurationChanged(SEATS, members("v\tnode-1\t\t\n", "l\tnode-4\tdisk-4\t\n"));

    assertThat(nodes.isKnown(FOUR)).isTrue();
  }

  @Test
  void aReportedAddressCountsUnlessTheDirectoryIsAnother() {
    KnownNodes nodes = founder();
    AtomicReference<SortedMap<NodeId, PeerAddress>> addresses =
        new AtomicReference<>(new TreeMap<>());
    nodes.subscribe(addresses::set);
    nodes.configurationChanged(
        SYSTEM, members("v\tnode-1\t\t\n", "v\tnode-4\tdisk-4\tlog-4:7201\n"));

    nodes.peerConnected(FOUR, new DataDirectoryId("another"), Optional.of(address("thief")), 0);
    assertThat(addresses.get()).containsEntry(FOUR, new PeerAddress("log-4", 7201));

    nodes.peerConnected(FOUR, DISK, Optional.of(address("moved-4")), 0);
    assertThat(addresses.get()).containsEntry(FOUR, new PeerAddress("moved-4", 7201));
    assertThat(nodes.clientAddress(FOUR)).isEqualTo("moved-4:7101");
  }

  @Test
  void aWaitingNodeAcceptsAndAnswersEveryCaller() {
    KnownNodes nodes = new KnownNodes(FOUR, new TreeSet<>(), Map.of(FOUR, address("file-4")));
    nodes.configurationChanged(SYSTEM, Configuration.EMPTY);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.WAITING);
    assertThat(nodes.isKnown(ONE)).isTrue();

    nodes.peerConnected(ONE, DataDirectoryId.UNKNOWN, Optional.of(address("called-1")), 0);

    assertThat(nodes.addresses()).containsEntry(ONE, new PeerAddress("called-1", 7201));
  }

  /** Its messages are accepted, so they need answers. */
  @Test
  void aCallerThatIsAheadHasALinkUntilThisNodeHasCaughtUp() {
    KnownNodes nodes = founder();
    nodes.committed(5);
    nodes.peerConnected(FOUR, DISK, Optional.of(address("ahead-4")), 7);
    assertThat(nodes.addresses()).containsEntry(FOUR, new PeerAddress("ahead-4", 7201));
    assertThat(nodes.members()).doesNotContain(FOUR);

    nodes.committed(6);
    assertThat(nodes.addresses()).containsKey(FOUR);
    nodes.committed(7);
    assertThat(nodes.addresses()).doesNotContainKey(FOUR);
  }

  @Test
  void aNodeThatIsNotInItsLogsConfigurationWasRemoved() {
    KnownNodes nodes = founder();
    nodes.configurationChanged(SYSTEM, members("v\tnode-4\tdisk-4\t\n"));
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.REMOVED);
  }

  @Test
  void aNodeWasRemovedWhenAllAnsweringPeersSaySo() {
    KnownNodes nodes = founder();
    nodes.linkUp(TWO, false);
    nodes.linkDown(FOUR, true);
    // A peer that is behind may have another configuration.
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);

    nodes.linkDown(TWO, false);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.REMOVED);
    nodes.linkDown(FOUR, false);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);
    nodes.linkDown(TWO, true);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.REMOVED);
    nodes.linkUp(TWO, false);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);
  }

  @Test
  void aNodeHasAnotherDiskWhenAMajoritySaysSo() {
    KnownNodes nodes = founder();
    nodes.configurationChanged(
        SYSTEM, members("v\tnode-1\t\t\n", "v\tnode-2\t\t\n", "v\tnode-4\t\t\n"));
    nodes.linkUp(TWO, true);
    // A peer that is behind may know an older directory.
    nodes.linkUp(FOUR, false);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);

    nodes.linkUp(FOUR, true);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.OTHER_DISK);
    nodes.linkDown(FOUR, false);
    assertThat(nodes.membershipStatus()).isEqualTo(KnownNodes.MembershipStatus.MEMBER);
  }

  @Test
  void theLogNamesTheDirectoryOfAMember() {
    KnownNodes nodes = founder();
    nodes.configurationChanged(SYSTEM, members("v\tnode-1\t\t\n", "v\tnode-4\tdisk-4\t\n"));

    assertThat(nodes.hasOtherDisk(FOUR, DISK)).isFalse();
    assertThat(nodes.hasOtherDisk(FOUR, new DataDirectoryId("another"))).isTrue();
    assertThat(nodes.hasOtherDisk(TWO, DISK)).isFalse();
  }

  private KnownNodes founder() {
    return new KnownNodes(ONE, new TreeSet<>(file.keySet()), file);
  }

  private static MemberAddress address(String host) {
    return new MemberAddress(new PeerAddress(host, 7201), host + ":7101");
  }

  private static Configuration members(String... lines) {
    return Configuration.decode(
        Bytes.wrap(String.join("", lines).getBytes(StandardCharsets.UTF_8)));
  }
}
