package dev.usher.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.cluster.v1.ClusterStatus;
import org.junit.jupiter.api.Test;

class StatusCommandTest {
  @Test
  void onlyAVoterThatDoesNotAnswerCausesAWarning() {
    var status = ClusterStatus.newBuilder();
    status.addGroupsBuilder().addVoters("nodes/a").addVoters("nodes/b").addLearners("nodes/c");
    status.addNodesBuilder().setName("nodes/a").setReachable(true);
    status
        .addNodesBuilder()
        .setName("nodes/b")
        .setReachable(true)
        .setClientAddress("10.0.0.2:7101");
    status.addNodesBuilder().setName("nodes/c");
    assertThat(StatusCommand.warning(status.build())).isEmpty();

    status.getNodesBuilder(1).setReachable(false);

    assertThat(StatusCommand.warning(status.build()).orElseThrow())
        .contains("No answer from b 10.0.0.2:7101.", "Stop no other node");
  }
}
