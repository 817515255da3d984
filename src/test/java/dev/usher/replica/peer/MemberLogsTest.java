package dev.usher.replica.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.peer.MemberLogs.Admission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberLogsTest {
  /** A node is its machine, the index of its configuration, its voters and "h" for a history. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a member | 2: 5: 1 2 3: h | 1: 5: 1 2 3: h | ACCEPTED
          a member that is behind | 2: 5: 1 2 3: h | 1: 9: 1 2 4: h | ACCEPTED
          a removed node | 3: 5: 1 2 3: h | 1: 9: 1 2 4: h | REMOVED
          a node that was removed before the history | 3: 5: 1 2 3: | 1: 9: 1 2: h | REMOVED
          a removed node that knows it | 3: 9: 1 2: h | 1: 9: 1 2: h | REMOVED
          a node whose name was taken over | 3: 5: 1 2 3: h | 1: 9: 1 2 3b: h | REMOVED
          a node that was added later | 4: 9: 1 2 4: h | 1: 5: 1 2 3: h | ACCEPTED
          the same before any history | 4: 9: 1 2 4: | 1: 5: 1 2 3: | ACCEPTED
          the same under an old name | 3b: 9: 1 2 3b: h | 1: 5: 1 2 3: h | ACCEPTED
          a leader at a node with a restored snapshot | 2: 9: 2 3: h | 3: 5: 1: | ACCEPTED
          a cluster that knows another disk | 2: 9: 1b 2: h | 1: 5: 1: | UNKNOWN
          a cluster without a history | 4: 9: 1 4: | 1: 5: 1 2 3: h | UNKNOWN
          """)
  void aCallerIsRefusedAsRemovedOnlyByANodeThatKnows(
      String story, String caller, String callee, Admission expected) {
    var called = node(callee);

    assertThat(called.nodes.logs().admit(node(caller).calling(called)))
        .as(story)
        .isEqualTo(expected);
  }

  private static TestLogs node(String description) {
    var parts = description.split(": ?", -1);
    var node = new TestLogs(parts[0]).committed(Long.parseLong(parts[1]), parts[2]);
    return parts[3].isEmpty() ? node : node.withHistory();
  }

  /** A leader that removes itself needs the answers of the others. */
  @Test
  void aNodeIsAcceptedUntilItsRemovalIsCommitted() {
    var leader = node("1: 5: 1 2 3: h");
    var follower = node("2: 5: 1 2 3: h").log(9, "2 3", 8, "1 2 3");

    assertThat(follower.nodes.logs().admit(leader.calling(follower))).isEqualTo(Admission.ACCEPTED);
  }

  @Test
  void aNodeThatWasRemovedBeforeTheHistoryCanBeAddedAgain() {
    var removed = node("3: 5: 1 2 3:");

    assertThat(removed.nodes.logs().mayBeAddedBy(node("1: 9: 1 2: h").calling(removed))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4: 12: 2 4: h, true", "4: 12: 2b 4: h, false", "4: 12: 4 5: h, false"})
  void aLaterMemberAddsThatNodeIfBothKnowADisk(String caller, boolean mayAdd) {
    var removed = node("3: 5: 1 2 3:");

    assertThat(removed.nodes.logs().mayBeAddedBy(node(caller).calling(removed))).isEqualTo(mayAdd);
  }

  @Test
  void aNodeThatHasFoundedAnotherClusterCannotBeAdded() {
    var cluster = node("1: 5: 1 2 3:");

    for (var other : new TestLogs[] {node("4: 2: 4:"), node("4: 2: 1b 4:")}) {
      assertThat(other.nodes.logs().mayBeAddedBy(cluster.calling(other))).isFalse();
    }
    var empty = new TestLogs("4");
    assertThat(empty.nodes.logs().mayBeAddedBy(cluster.calling(empty))).isTrue();
  }
}
