package dev.usher.setup;

import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.UsherCli;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.ClientTls;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ErrorExplanation;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.SessionStore;
import dev.usher.environment.Directories;
import dev.usher.environment.Environment;
import dev.usher.setup.PortCheck.PortState;
import dev.usher.tls.TlsCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The house as an invited machine sees it. Nothing here changes the house or the machine. */
final class InvitingHouse implements AutoCloseable {
  private static final Duration CALL_DEADLINE = Duration.ofSeconds(30);

  /** A node reads its changed authorities within ten seconds. */
  private static final Duration TRUST_WAIT = Duration.ofSeconds(15);

  private final InvitationFile invitation;
  private final MachineList machines;
  private final String name;
  private final CliContext cli;
  private final List<String> staying;
  private final NodeCertificates scratch;
  private final NodeChannels channels;

  InvitingHouse(InvitationFile invitation, String name, CliContext cli) throws IOException {
    this.invitation = invitation;
    this.machines = invitation.machines();
    this.name = name;
    this.cli = cli;
    this.staying =
        machines.hosts().keySet().stream()
            .filter(node -> !invitation.invited().containsKey(node))
            .toList();
    this.scratch = new NodeCertificates(Files.createTempDirectory("usher-join"));
    scratch.trust(invitation.trusted());
    scratch.install(name, Objects.requireNonNull(invitation.invited().get(name)));
    this.channels =
        NodeChannels.withOwnThread(
            staying.stream()
                .map(node -> new NodeAddress(machines.host(node), MachineList.CLIENT_PORT))
                .toList(),
            new ClientTls(
                Optional.empty(),
                Optional.of(scratch.authorityFile()),
                Optional.empty(),
                Optional.empty()));
  }

  /** Refuses unless the machines that stay can be reached, and accept this one's certificate. */
  void requireWelcome() {
    staying.forEach(this::requireWelcome);
  }

  private void requireWelcome(String node) {
    var host = machines.host(node);
    var closed = PortCheck.notIn(Set.of(PortState.OPEN), host, MachineList.PORTS);
    if (!closed.isEmpty()) {
      throw refusal(
          ExitCode.UNAVAILABLE,
          "%s cannot be reached at %s. Check that it runs, and that its firewall lets this machine in."
              .formatted(machines.describe(node), PortCheck.describe(closed)));
    }
    var environment = Environment.system();
    long endMs = environment.monotonicMillis() + TRUST_WAIT.toMillis();
    try (var own = TlsCredentials.load(TlsCredentials.TlsFiles.ofNode(scratch.directory(), name))) {
      while (!accepts(own, host)) {
        if (environment.monotonicMillis() > endMs) {
          throw refusal(
              ExitCode.REFUSED,
              "%s does not know this invitation. Run `usher setup --join` with this file there first. If a later invitation was written, use that one."
                  .formatted(machines.describe(node)));
        }
        environment.sleep(Duration.ofSeconds(1));
      }
    }
  }

  private static boolean accepts(TlsCredentials own, String host) {
    try {
      PortCheck.handshake(own, host, MachineList.PEER_PORT);
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  /**
   * Returns a client with an operator's session. Runs {@code usher login} unless this machine has
   * one.
   *
   * @param options for {@code usher login}
   */
  UsherClient logIn(List<String> options) {
    if (cli.sessions().load().isPresent()) {
      try {
        Members.status(client());
        return client();
      } catch (CallFailedException e) {
        if (ErrorExplanation.of(e).exitCode() != ExitCode.AUTH) {
          throw e;
        }
      }
    }
    var command =
        new ArrayList<>(
            List.of(
                "login",
                "--nodes",
                NodeAddress.join(channels.nodes()),
                "--ca",
                scratch.authorityFile().toString()));
    command.addAll(options);
    int code =
        UsherCli.run(
            command.toArray(String[]::new),
            List.of(),
            new CliContext(cli.terminal().withOutputOnErr(), cli.environment(), cli.clock()));
    if (code != ExitCode.OK) {
      throw refusal(code, "a machine joins only with an operator's login.");
    }
    return client();
  }

  private UsherClient client() {
    var client = UsherClient.of(channels, CALL_DEADLINE, cli.clock());
    return cli.sessions()
        .load()
        .map(SessionStore.SavedSession::token)
        .map(client::withToken)
        .orElse(client);
  }

  /** Refuses unless the members are those that the invitation expects, and all take part. */
  void requireAsInvited(ClusterStatus status, boolean hasData) {
    for (Node node : status.getNodesList()) {
      var member = Members.name(node);
      if (invitation.replaced().contains(member)) {
        if (node.getReachable()) {
          throw refusal(
              ExitCode.REFUSED,
              member
                  + " runs again. Stop it to replace it, or run `usher invite --withdraw` on the"
                  + " others.");
        }
      } else if (!machines.hosts().containsKey(member)) {
        throw refusal(
            ExitCode.REFUSED,
            member + " has joined since this invitation. Run `usher invite` again.");
      } else if (member.equals(name)) {
        if (!hasData) {
          throw refusal(
              ExitCode.REFUSED,
              "%s is a member, but its data is not here. Mount it. If it is lost, run on another machine: usher invite %s --replace %1$s"
                  .formatted(name, machines.host(name)));
        }
      } else if (!staying.contains(member)) {
        requireWelcome(member);
      }
    }
  }

  private static CliException refusal(int code, String reason) {
    return new CliException(code, reason + "\nNothing was changed.");
  }

  @Override
  public void close() throws IOException {
    channels.close();
    Directories.delete(scratch.directory());
  }
}
