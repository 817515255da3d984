package dev.usher.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.cluster.v1.ClusterService;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GetClusterStatusRequest;
import dev.usher.api.cluster.v1.GetMetricsRequest;
import dev.usher.api.cluster.v1.GetMetricsResponse;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.api.cluster.v1.TransferLeadershipRequest;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.TestAccounts;
import io.grpc.Status.Code;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterServiceTest {
  private static final String TRANSFER = ClusterService.name + "/TransferLeadership";

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  @Test
  void theStatusShowsEveryNodeAndHowFarBehindItIs() {
    var nodes = status().getNodesList();
    assertThat(nodes).extracting(Node::getDraining).containsExactly(false, true, false);
    assertThat(nodes).extracting(Node::getReachable).containsExactly(true, true, false);
    assertThat(nodes.get(0).getGroups(1).getRole()).isEqualTo(GroupStatus.Role.ROLE_LEADER);
    assertThat(nodes.get(0).getGroups(1).getLag()).isZero();
    assertThat(nodes.get(1).getGroups(1).getLag()).isEqualTo(3);
    assertThat(nodes.get(1).getGroups(1).getLeader()).isEqualTo("nodes/node-1");
  }

  @Test
  void theStatusShowsWhoVotesInEachGroupWhetherItAnswersOrNot() {
    var group = status().getGroups(1);
    assertThat(group.getName()).isEqualTo("groups/system");
    assertThat(group.getVotersList()).containsExactly("nodes/node-1", "nodes/node-2");
    assertThat(group.getLearnersList()).containsExactly("nodes/node-3");
    assertThat(group.getOutgoingVotersList()).isEmpty();
  }

  @Test
  void withoutAMajorityTheStatusStillAnswersItsRolesAndNothingElseDoes() {
    try (var own = new EdgeFixture()) {
      ApiScene.prepare(own);
      var scene = new ApiScene(own);
      scene.call("OPERATOR", "GetClusterStatus", "");
      scene.call("owner", "GetUser", "name: 'users/me'");
      own.system.setAvailable(false);

      assertThat(scene.reason("OPERATOR", "GetClusterStatus", "")).isEmpty();
      assertThat(scene.reason("owner", "GetClusterStatus", "")).isEqualTo("ROLE_REQUIRED");
      assertThat(scene.reason("OPERATOR", "GetMetrics", "")).isEqualTo("NO_LEADER");
    }
  }

  private static ClusterStatus status() {
    return edge.client.call(
        ClusterService.name + "/GetClusterStatus",
        GetClusterStatusRequest.getDefaultInstance(),
        ClusterStatus.getDefaultInstance(),
        TestAccounts.OPERATOR);
  }

  @Test
  void operatorsReadTheMetricsOfTheNodeThatAnswers() {
    var response =
        edge.client.call(
            ClusterService.name + "/GetMetrics",
            GetMetricsRequest.getDefaultInstance(),
            GetMetricsResponse.getDefaultInstance(),
            TestAccounts.OPERATOR);
    assertThat(response.getText()).isEqualTo("usher_uptime_seconds 42.0\n");
  }

  @Test
  void leadershipIsHandedOver() {
    var request =
        TransferLeadershipRequest.newBuilder()
            .setGroup("groups/system")
            .setTarget("nodes/node-2")
            .build();
    assertThat(
            edge.client
                .call(TRANSFER, request, ClusterStatus.getDefaultInstance(), TestAccounts.OPERATOR)
                .getNodesCount())
        .isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "groups/system, nodes/node-3, FAILED_PRECONDITION, TRANSFER_ABORTED",
    "groups/seats-0, nodes/node-2, UNAVAILABLE, NO_LEADER",
    "groups/system, nodes/node-9, NOT_FOUND, RESOURCE_NOT_FOUND",
    "groups/seats-9, nodes/node-2, NOT_FOUND, RESOURCE_NOT_FOUND",
    "groups/System, nodes/node-2, INVALID_ARGUMENT, FIELD_INVALID",
    "system, nodes/node-2, INVALID_ARGUMENT, FIELD_INVALID"
  })
  void aTransferThatCannotBeSaysWhy(String group, String target, Code code, String reason) {
    var request = TransferLeadershipRequest.newBuilder().setGroup(group).setTarget(target).build();
    var error = edge.client.callExpectingError(TRANSFER, request, TestAccounts.OPERATOR);
    assertThat(error.code()).isEqualTo(code);
    assertThat(error.reason()).isEqualTo(reason);
  }
}
