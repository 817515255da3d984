package dev.usher.setup;

import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.environment.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code usher setup --join}. A new machine becomes a voter, and one that stays gets to know the
 * new ones. A failure before the node votes leaves the members as they were.
 */
final class Joining {
  private final Machine machine;
  private final Services services;
  private final CliContext cli;
  private final Path file;
  private final InvitationFile invitation;
  private final String name;

  Joining(Machine machine, CliContext cli, Path file) throws IOException {
    this.machine = machine;
    this.services = new Services(machine);
    this.cli = cli;
    this.file = file;
    this.invitation = InvitationFile.read(file);
    protectFile();
    this.name = Invitations.nameOf(machine, invitation, PortCheck.ownAddresses());
  }

  /** A copy can have other permissions than the file that was written. */
  private void protectFile() throws IOException {
    if (Files.isRegularFile(file)
        && !PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------")) {
      try {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        progress(file + " has the house's secrets. Now only its owner can read it.");
      } catch (IOException readOnly) {
        progress("Warning: others can read " + file + ", which has the house's secrets.");
      }
    }
  }

  /** Returns the closing message. */
  String run(Prompter prompter, Optional<String> email, Optional<String> passwordFile)
      throws IOException {
    var deletion = "\n→ Delete " + file + ": it has the house's secrets.";
    if (!invitation.invited().containsKey(name)) {
      var files = Invitations.accept(machine, invitation, name);
      files.save();
      services.updateProxy(files);
      return "%s now accepts %s.%s"
          .formatted(
              name,
              String.join(" and ", invitation.invited().keySet().stream().sorted().toList()),
              deletion);
    }
    services.askForConsent(prompter);
    var login = new ArrayList<>(List.of("--email", email.orElse(invitation.operator())));
    passwordFile.ifPresent(path -> login.addAll(List.of("--password-file", path)));
    try (var house = new InvitingHouse(invitation, name, cli)) {
      progress("Checking the other machines");
      house.requireWelcome();
      progress("Logging in as " + login.get(1));
      var client = house.logIn(login);
      house.requireAsInvited(Members.status(client), machine.hasData());
      return join(client) + deletion;
    }
  }

  private String join(UsherClient client) throws IOException {
    var files = Invitations.accept(machine, invitation, name);
    files.save();
    requireTarget(files);
    services.installPrograms(this::progress);
    var voter = new NewVoter(client, name, this::progress);
    if (Members.votesAnywhere(Members.status(client), name)) {
      services.startNode(files, false);
    } else {
      learn(files, voter);
    }
    progress("Making it a voter");
    voter.promote();
    for (var lost : invitation.replaced()) {
      if (voter.remove(lost)) {
        progress("Removed " + lost);
      }
    }
    progress("Setting up HTTPS");
    services.startProxy(files).ifPresent(this::progress);
    progress("\n$ usher doctor");
    progress(Machine.attempt("usher", "doctor").text());
    long voters = Members.voterCount(Members.status(client));
    return "This machine is %s, one of %d voters.%s"
        .formatted(name, voters, voters == 2 ? "\n→ " + thirdIsNeeded() : "");
  }

  private String thirdIsNeeded() {
    return "Two stop selling when either fails. A third is needed: "
        + (invitation.hosts().size() > 2
            ? "run this command on the other new machine."
            : "usher invite ADDRESS");
  }

  /** The other machines write there too, so its owner must stay. */
  private static void requireTarget(NodeFiles files) throws IOException {
    var target =
        files
            .sheet()
            .filter(sheet -> files.hasCopy() && sheet.isDirectory())
            .map(RecoverySheet::target);
    if (target.isPresent()
        && (Machine.list(Path.of(target.get())).isEmpty()
            || Machine.attempt("runuser", "-u", "usher", "--", "test", "-w", target.get()).code()
                != 0)) {
      throw CliException.usage(
          "mount the backup's target at %s, so that the user usher can write there. That user needs the same id on all machines.\nThe house is as it was."
              .formatted(target.get()));
    }
  }

  /** Starts the node, and waits until it has learned the log. If that fails, takes it out again. */
  private void learn(NodeFiles files, NewVoter voter) throws IOException {
    boolean hadData = machine.hasData();
    try {
      progress("Starting the node");
      services.startWaitingNode(files);
      progress("Adding it as " + name + ", and waiting until it has the house's data");
      voter.addAsLearner(invitation.machines().host(name));
      voter.awaitLearner();
    } catch (CliException | CallFailedException failure) {
      voter.remove(name);
      services.disableNode();
      if (!hadData && machine.hasData()) {
        Directories.delete(machine.dataDir());
      }
      progress(
          "This machine has not joined, and the house is as it was. Correct this, and run the"
              + " command again:");
      throw failure;
    }
  }

  private void progress(String text) {
    cli.terminal().err().println(text);
  }
}
