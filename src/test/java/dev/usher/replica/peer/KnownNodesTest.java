package dev.usher.replica.peer;

import static dev.usher.replica.peer.TestLogs.address;
import static dev.usher.replica.peer.TestLogs.name;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.LoggedMembers;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.peer.KnownNodes.Answer;
import dev.usher.replica.peer.KnownNodes.MembershipStatus;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KnownNodesTest {
  private final TestLogs one =
      new TestLogs("1", Map.of(name("2"), address("file-2"), name("7"), address("file-7")))
          .committed(5, "1 2 3")
          .withHistory();

  private List<String> hostsOf(String machine) {
    return one.nodes.addresses().getOrDefault(name(machine), List.of()).stream()
        .map(PeerAddress::host)
        .toList();
  }

  private TestLogs calls(String machine, long index, String voters) {
    var caller = new TestLogs(machine).committed(index, voters).withHistory();
    one.nodes.connected(caller.calling(one));
    return caller;
  }

  private static void answer(TestLogs node, String peer, Answer answer) {
    node.nodes.answered(name(peer), answer, node.identity.helloTo(name(peer)));
  }

  private static KnownNodes founder() {
    var file = Map.of(name("1"), address("file-1"), name("2"), address("file-2"));
    return new KnownNodes(name("1"), new TreeSet<>(file.keySet()), file);
  }

  @Test
  void membersComeFromTheFileUntilThereIsALog() {
    assertThat(founder().membershipStatus()).isEqualTo(MembershipStatus.MEMBER);
    assertThat(founder().members()).containsExactly(name("1"), name("2"));

    one.committed(9, "1 4");

    assertThat(one.nodes.members()).containsExactly(name("1"), name("4"));
    assertThat(one.nodes.addresses()).containsOnlyKeys(name("4"));
    assertThat(one.nodes.clientAddress(name("4"))).isEqualTo("log-4:7101");
    assertThat(one.nodes.wasMember(name("3"))).isTrue();
    assertThat(one.nodes.wasMember(name("7"))).isTrue();
    assertThat(one.nodes.wasMember(name("9"))).isFalse();
  }

  @Test
  void membersOfAnyGroupAreMembers() {
    var other = Configuration.of(new TreeSet<>(List.of(name("1"), name("4"))));
    one.nodes.logChanged(new GroupId("system"), new LoggedMembers(other, 1, other, 1, true, true));

    assertThat(one.nodes.members()).containsExactly(name("1"), name("2"), name("3"), name("4"));
  }

  @Test
  void everyKnownAddressIsTriedUntilTheNodeReportsItsOwn() {
    var three = new TestLogs("3").committed(5, "1 2 3").withHistory();
    three.nodes.connected(new TestLogs("2").committed(5, "1 2 3").withHistory().calling(three));
    one.nodes.connected(three.calling(one));
    assertThat(hostsOf("2")).containsExactly("log-2", "file-2", "own-2");

    calls("2", 5, "1 2 3");

    assertThat(hostsOf("2")).containsExactly("own-2");
    assertThat(one.nodes.clientAddress(name("2"))).isEqualTo("own-2:7101");
  }

  @Test
  void aReportedAddressThatCannotBeOpenedIsIgnored() {
    var hello = new TestLogs("2").committed(5, "1 2 3").withHistory().helloTo(one).toBuilder();
    hello.setAddress("usher_node:7201");
    one.nodes.connected(Caller.of(hello.build(), one.identity.directoryId()));

    assertThat(hostsOf("2")).containsExactly("log-2", "file-2");
  }

  @Test
  void anotherMachineWithAMembersNameCountsOnlyIfItIsAhead() {
    one.nodes.connected(new TestLogs("3c").calling(one));
    assertThat(hostsOf("3")).containsExactly("log-3");

    calls("3b", 9, "1 2 3b");
    calls("3", 5, "1 2 3");

    assertThat(hostsOf("3")).containsExactly("own-3b");
  }

  @Test
  void theAddressOfAReplacedMachineIsForgotten() {
    calls("3", 5, "1 2 3");

    one.committed(9, "1 2 3b");

    assertThat(hostsOf("3")).containsExactly("log-3b");
  }

  /** Its messages are accepted, so they need answers. */
  @Test
  void aCallerThatIsAheadHasALinkUntilThisNodeHasCaughtUp() {
    calls("4", 7, "1 2 3 4");
    assertThat(hostsOf("4")).containsExactly("own-4");
    assertThat(one.nodes.members()).doesNotContain(name("4"));

    one.log(5, "1 2 3", 6, "1 2 3");
    assertThat(hostsOf("4")).isNotEmpty();
    one.log(5, "1 2 3", 7, "1 2 3");
    assertThat(hostsOf("4")).isEmpty();
  }

  @Test
  void aNewNodeWaitsWhileItReceivesTheConfigurationsFromBeforeItsAddition() {
    var added = new TestLogs("3b");
    added.nodes.connected(one.calling(added));
    assertThat(added.nodes.addresses()).containsOnlyKeys(name("1"));

    for (var voters : List.of("1", "1 2 3", "1 2")) {
      added.committed(voters.length(), voters);
      answer(added, "2", Answer.REMOVED);
      assertThat(added.nodes.membershipStatus()).as(voters).isEqualTo(MembershipStatus.WAITING);
    }
    answer(added, "1", Answer.ACCEPTED);
    added.committed(9, "1 2 3b");

    assertThat(added.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);
  }

  @Test
  void aNodeThatHasCommittedItsRemovalKnowsIt() {
    one.log(9, "2 3", 8, "1 2 3");
    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);

    one.committed(9, "2 3");

    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.REMOVED);
  }

  @Test
  void aProvedRemovalHoldsUntilTheNodeIsAddedAgain() {
    answer(one, "2", Answer.REMOVED);
    answer(one, "2", Answer.NONE);
    answer(one, "3", Answer.ACCEPTED);
    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.REMOVED);

    one.committed(20, "1 2 3");

    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);
  }

  @Test
  void theAnswerToAnOutdatedHelloProvesNothing() {
    var hello = one.identity.helloTo(name("2"));
    one.committed(9, "1 2 3 4");

    one.nodes.answered(name("2"), Answer.REMOVED, hello);

    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);
  }

  @Test
  void aFoundersFirstDiskOutlastsATruncatedEntryThatNamedIt() {
    var nodes = founder();
    var founders = Configuration.of(new TreeSet<>(List.of(name("1"), name("2"))));
    var disk = new DataDirectoryId("id-2");
    var named = founders.withDirectory(name("2"), disk);
    nodes.logChanged(TestLogs.GROUP, new LoggedMembers(named, 2, founders, 1, true, false));
    nodes.connected(new TestLogs("2b").calling(one));
    nodes.connected(new TestLogs("2").calling(one));

    nodes.logChanged(TestLogs.GROUP, new LoggedMembers(founders, 0, founders, 1, true, false));

    assertThat(nodes.disk(name("2"))).contains(disk);
  }

  @Test
  void aFounderThatItsPeersDoNotKnowWaitsToBeAdded() {
    var nodes = founder();

    nodes.answered(name("2"), Answer.NOT_A_MEMBER, one.identity.helloTo(name("2")));

    assertThat(nodes.membershipStatus()).isEqualTo(MembershipStatus.WAITING);
  }

  @Test
  void anEmptiedNodeThatHasReceivedASnapshotStillHasAnotherDisk() {
    var emptied = new TestLogs("1b").committed(5, "1 2 3");

    answer(emptied, "2", Answer.REMOVED);
    answer(emptied, "3", Answer.REMOVED);

    assertThat(emptied.nodes.membershipStatus()).isEqualTo(MembershipStatus.OTHER_DISK);
  }

  @Test
  void aNodeHasAnotherDiskWhenAMajoritySaysSo() {
    answer(one, "2", Answer.OTHER_DISK);
    // A peer that is behind may know an older directory.
    answer(one, "3", Answer.ACCEPTED);
    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);

    answer(one, "3", Answer.OTHER_DISK);
    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.OTHER_DISK);
    answer(one, "3", Answer.NONE);
    assertThat(one.nodes.membershipStatus()).isEqualTo(MembershipStatus.MEMBER);
  }
}
