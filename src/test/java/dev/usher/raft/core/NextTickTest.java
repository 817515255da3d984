package dev.usher.raft.core;

import static dev.usher.raft.core.TestNode.n;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Input;
import dev.usher.raft.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that ticks only when it asks for a tick sends its messages and campaigns on time. */
class NextTickTest {
  @Test
  void anIdleLeaderTicksOnceForEachHeartbeat() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.advance(50);

    for (int i = 0; i < 3; i++) {
      leader.outbox.clear();
      assertThat(tick(leader)).isEqualTo(50);
      assertThat(leader.outbox).hasSize(2);
    }
  }

  @Test
  void aLeaderAnnouncesACommitAfterAFifthOfAHeartbeat() {
    TestNode leader = TestNode.ofThree().leadInStep();
    leader.advance(50);
    leader.propose(1, "a");
    leader.ack(2, 2);
    leader.outbox.clear();

    assertThat(tick(leader)).isEqualTo(10);
    assertThat(leader.outbox).hasSize(1);
    assertThat(tick(leader)).isEqualTo(40);
  }

  @Test
  void aFollowerCampaignsAtTheSameTimeAsOneThatTicksEveryMillisecond() {
    TestNode eager = TestNode.ofThree();
    while (eager.status().role() == RaftStatus.Role.FOLLOWER) {
      eager.advance(1);
    }
    TestNode lazy = TestNode.ofThree();
    List<Long> waits = new ArrayList<>();
    while (lazy.status().role() == RaftStatus.Role.FOLLOWER) {
      waits.add(tick(lazy));
    }

    assertThat(lazy.nowMs).isEqualTo(eager.nowMs);
    assertThat(waits.subList(0, waits.size() - 1)).containsOnly(50L);
  }

  @Test
  void aClosedConnectionBringsTheTickForward() {
    TestNode follower = TestNode.ofThree();
    follower.receive(2, TestNode.append(1, 0, 0, 0));
    follower.step(new Input.Disconnected(n(2)));

    assertThat(tick(follower)).isEqualTo(12);
    assertThat(follower.status().role()).isEqualTo(RaftStatus.Role.PRE_CANDIDATE);
  }

  /** Returns the time that has passed. */
  private static long tick(TestNode node) {
    long waitMs = node.core.nextTickMs() - node.nowMs;
    node.pause(waitMs);
    return waitMs;
  }
}
