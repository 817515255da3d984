package dev.usher.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.Group;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member is written as its number, with its state unless it is a healthy voter at 10.0.0.N. */
class InvitationPlanTest {
  static ClusterStatus status(String members) {
    var status = ClusterStatus.newBuilder();
    var group = Group.newBuilder();
    for (var member : words(members)) {
      var name = "nodes/node-" + member.charAt(0);
      status
          .addNodesBuilder()
          .setName(name)
          .setClientAddress("10.0.0." + member.charAt(0) + ":7101")
          .setReachable(!member.endsWith("down"))
          .setMembership(member.endsWith("emptied") ? "OTHER_DISK" : "UP");
      if (member.endsWith("learner")) {
        group.addLearners(name);
      } else {
        group.addVoters(name);
      }
    }
    return status.addGroups(group).build();
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }

  static InvitationPlan plan(String members, String addresses, String replaced) {
    var status = status(members);
    return InvitationPlan.of(
        status,
        InvitationPlan.members(status, MachineList.SINGLE),
        words(addresses),
        words(replaced));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1           | 10.0.0.2 10.0.0.3 | ''     | node-1        | node-2 at 10.0.0.2, node-3 at 10.0.0.3
          1 2         | 10.0.0.2 10.0.0.3 | ''     | node-1 node-2 | node-3 at 10.0.0.3
          1 3         | 10.0.0.2          | ''     | node-1 node-3 | node-4 at 10.0.0.2
          1 2-learner | 10.0.0.2          | ''     | node-1        | node-2 at 10.0.0.2
          1-down 2 3  | 10.0.0.4          | node-1 | node-2 node-3 | node-4 at 10.0.0.4
          1 2 3-down  | 10.0.0.3          | node-3 | node-1 node-2 | node-4 at 10.0.0.3
          """)
  void newMachinesGetNamesThatNoMemberHas(
      String members, String addresses, String replaced, String staying, String invited) {
    var plan = plan(members, addresses, replaced);

    assertThat(plan.staying()).isEqualTo(words(staying));
    assertThat(
            plan.invited().stream()
                .map(plan.machines()::describe)
                .collect(Collectors.joining(", ")))
        .isEqualTo(invited);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1-down 2 3      | 10.0.0.4          | ''     | node-1 does not answer
          1-emptied 2 3   | 10.0.0.4          | ''     | node-1 has lost its data
          1-emptied 2 3   | 10.0.0.1          | node-1 | node-1 still runs
          1-down 2 3      | 10.0.0.4          | node-2 | node-1 does not answer
          1 2 3           | 10.0.0.4          | node-2 | node-2 still runs
          1-down 2 3      | 10.0.0.4          | node1  | node1 is not a node of this house, which has node-1, node-2, node-3
          1 2 3           | 10.0.0.3          | ''     | a voter of this house is at 10.0.0.3 already
          1-down 2 3      | 10.0.0.3          | node-1 | a voter of this house is at 10.0.0.3 already
          1 2 3 4 5 6 7 8 | 10.0.1.1 10.0.1.2 | ''     | a house can have 9 machines
          """)
  void aPlanThatCannotWorkIsRefused(
      String members, String addresses, String replaced, String reason) {
    assertThatThrownBy(() -> plan(members, addresses, replaced)).hasMessageContaining(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0",
        "10.0.0.256",
        "10.0.0.2:7201",
        "10.0.0.2/24",
        "010.0.0.2",
        "node-2",
        "127.0.0.2",
        "0.0.0.0",
        "224.0.0.1",
        "::1",
        "::ffff:10.0.0.2"
      })
  void whatIsNoAddressOfAMachineIsRefused(String typed) {
    assertThatThrownBy(() -> InvitationPlan.addresses(List.of(typed)))
        .hasMessageContaining("'" + typed + "' is not a machine's address");
  }

  @Test
  void addressesMayHaveSpacesButNotBeGivenTwice() {
    assertThat(InvitationPlan.addresses(List.of("10.0.0.2", "", " 10.0.0.3")))
        .containsExactly("10.0.0.2", "10.0.0.3");
    assertThatThrownBy(() -> InvitationPlan.addresses(List.of("10.0.0.2", "10.0.0.2 ")))
        .hasMessageContaining("twice");
  }
}
