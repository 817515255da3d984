package dev.usher.setup;

import com.google.common.net.InetAddresses;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import java.net.Inet4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The machines that a house will have after an invitation. They are its members and the invited
 * ones, so each invitation takes the place of those that were not used.
 *
 * @param invited the names of the new nodes
 */
record InvitationPlan(MachineList machines, List<String> invited, List<String> replaced) {
  /** More nodes add no safety that a house needs. */
  private static final int MAX_MACHINES = 9;

  /**
   * The members, at the hosts that they report.
   *
   * @param listed this machine's list, for a member whose address nobody reports
   */
  static MachineList members(ClusterStatus status, MachineList listed) {
    var hosts = new TreeMap<String, String>();
    for (Node node : status.getNodesList()) {
      var name = Members.name(node);
      if (!node.getClientAddress().isEmpty()) {
        var address = NodeAddress.parse(node.getClientAddress());
        if (address.port() != MachineList.CLIENT_PORT) {
          throw CliException.usage(
              name + " has ports of its own, so add nodes by hand (docs/operating/cluster.md)");
        }
        hosts.put(name, address.host());
      } else if (listed.hosts().containsKey(name)) {
        hosts.put(name, listed.host(name));
      }
    }
    return new MachineList(hosts);
  }

  /** Reads addresses as they are typed, and refuses those that no machine can have. */
  static List<String> addresses(List<String> typed) {
    var addresses = typed.stream().map(String::strip).filter(text -> !text.isEmpty()).toList();
    for (var text : addresses) {
      if (!InetAddresses.isInetAddress(text)
          || text.contains(":")
          || !(InetAddresses.forString(text) instanceof Inet4Address address)
          || address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || address.isMulticastAddress()) {
        throw CliException.usage(
            "'%s' is not a machine's address. Give its private IPv4 address without a port, such as 10.0.0.2"
                .formatted(text));
      }
      if (addresses.indexOf(text) != addresses.lastIndexOf(text)) {
        throw CliException.usage(text + " is given twice");
      }
    }
    return addresses;
  }

  /** Refuses unless every member answers, or is replaced. */
  static InvitationPlan of(
      ClusterStatus status, MachineList members, List<String> addresses, List<String> replaced) {
    requireHealthy(status, replaced);
    var hosts = new TreeMap<>(members.hosts());
    hosts.keySet().removeAll(replaced);
    int number =
        status.getNodesList().stream().mapToInt(node -> number(Members.name(node))).max().orElse(0);
    var invited = new ArrayList<String>();
    for (var address : addresses) {
      var present =
          hosts.entrySet().stream()
              .filter(node -> node.getValue().equals(address))
              .map(Map.Entry::getKey)
              .findFirst();
      if (present.isEmpty()) {
        number++;
        hosts.put("node-" + number, address);
        invited.add("node-" + number);
      } else if (!Members.votes(status, present.get())) {
        // Its join was interrupted.
        invited.add(present.get());
      }
    }
    if (invited.isEmpty()) {
      throw CliException.usage(
          "a voter of this house is at %s already%s"
              .formatted(
                  String.join(" and ", addresses),
                  replaced.isEmpty()
                      ? ". Give the address of the new machine"
                      : ". To remove the lost node, run: usher cluster remove "
                          + replaced.getFirst()));
    }
    if (hosts.size() > MAX_MACHINES) {
      throw CliException.usage("a house can have " + MAX_MACHINES + " machines. Three are enough");
    }
    return new InvitationPlan(new MachineList(hosts), invited, replaced);
  }

  private static void requireHealthy(ClusterStatus status, List<String> replaced) {
    var names = status.getNodesList().stream().map(Members::name).toList();
    for (var name : replaced) {
      if (!names.contains(name)) {
        throw CliException.usage(
            "%s is not a node of this house, which has %s"
                .formatted(name, String.join(", ", names)));
      }
    }
    for (Node node : status.getNodesList()) {
      var name = Members.name(node);
      if (replaced.contains(name) && node.getReachable()) {
        throw new CliException(
            ExitCode.REFUSED,
            name + " still runs. To replace it, first run there: systemctl disable --now usher");
      }
      if (!replaced.contains(name) && !Members.takesPart(node)) {
        throw new CliException(
            ExitCode.REFUSED,
            "%s %s. Bring it back first. If it is lost for good, add: --replace %1$s"
                .formatted(name, node.getReachable() ? "has lost its data" : "does not answer"));
      }
    }
  }

  private static int number(String node) {
    return node.matches("node-\\d{1,6}") ? Integer.parseInt(node.substring("node-".length())) : 0;
  }

  /** The nodes that are members now, and stay. */
  List<String> staying() {
    return machines.hosts().keySet().stream().filter(node -> !invited.contains(node)).toList();
  }
}
