package dev.usher.setup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigException;
import dev.usher.backup.copy.CopyStore;
import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.UsherCli;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.payment.stripe.StripeAccount;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "setup",
    header = "Set this machine up as a shop with HTTPS, or rebuild a lost one.",
    description = {
      "",
      "Needs root, the Debian package and a DNS record. Asks for what no flag gives, and tries each"
          + " answer. Then writes the configuration, and starts the node and nginx. A second run"
          + " changes only what differs.",
      "",
      "In a script, a bucket's credentials come from $AWS_ACCESS_KEY_ID, $AWS_SECRET_ACCESS_KEY and"
          + " $AWS_REGION."
    },
    footer = {"", "Examples:", "  usher setup", "  usher setup --restore sheet.txt"})
public final class SetupCommand implements Callable<Integer>, UsherCli.ForOperators {
  private static final Set<String> CONSENTS = Set.of("--agree-tos", "--replace-nginx");
  private static final Set<String> FETCH_OPTIONS = Set.of("--until", "--history");

  @Option(names = "--domain", paramLabel = "NAME", description = "The shop's domain name, such as tickets.example.org.")
  String domain = "";

  @Option(
      names = "--email",
      paramLabel = "ADDRESS",
      description = "Your email address, for your login and for mails about faults.")
  String email = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Time zone of your venues, such as Europe/Berlin.")
  String zone = "";

  @Option(
      names = "--stripe-key-file",
      paramLabel = "FILE",
      description = "File with Stripe's secret key.")
  String stripeKeyFile = "";

  @Option(
      names = "--stripe-publishable-key",
      paramLabel = "KEY",
      description = "Stripe's publishable key, from the same account and mode as the secret key.")
  String publishableKey = "";

  @Option(
      names = "--provider-url",
      paramLabel = "URL",
      description = "URL of a payment sandbox to use instead of Stripe.")
  Optional<String> providerUrl = Optional.empty();

  @Option(names = "--smtp", paramLabel = "HOST[:PORT]", description = "The mail relay, or none.")
  String smtp = "";

  @Option(names = "--smtp-user", paramLabel = "USER", description = "User name at the mail relay, or none.")
  String smtpUser = "";

  @Option(names = "--smtp-password-file", paramLabel = "FILE", description = "File with the password for the mail relay.")
  String smtpPasswordFile = "";

  @Option(names = "--mail-from", paramLabel = "ADDRESS", description = "Email address from which mail is sent.")
  String mailFrom = "";

  @Option(
      names = "--backup",
      paramLabel = "TARGET",
      description = "Target of the continuous copy: https://HOST/BUCKET[/FOLDER], a directory on another machine's disk, or none.")
  String backup = "";

  @Option(
      names = "--heartbeat",
      paramLabel = "URL",
      description = "URL that the node calls every minute while its checks pass (default: none).")
  String heartbeat = "";

  @Option(names = "--agree-tos", description = "Accept the subscriber agreement of Let's Encrypt.")
  boolean agreesToTerms;

  @Option(names = "--replace-nginx", description = "Let nginx stop serving its other sites.")
  boolean replacesNginx;

  @Option(
      names = "--restore",
      paramLabel = "SHEET",
      description = "Rebuild a lost machine from its recovery sheet. It sells nothing until `usher cluster open`.")
  Optional<Path> restore = Optional.empty();

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "With --restore: leave out all changes after this time. Default zone: the house's on a terminal, this machine's in a script.")
  String until = "";

  @Option(
      names = "--history",
      paramLabel = "ID",
      description =
          "With --restore: take the copy of this history (default: the one opened last), even if it has moved to another target.")
  String history = "";

  @Mixin final CommonOptions common = new CommonOptions();

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli before the command runs
  private CommandSpec spec;

  private final CliContext cli;
  private final Machine machine = new Machine(Path.of("/"));
  private final Services services = new Services(machine);

  public SetupCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    services.requireInstalled();
    // The node's code logs what this command says in its own words.
    ((Logger) LoggerFactory.getLogger("dev.usher")).setLevel(Level.OFF);
    try {
      var flags = flags();
      if (restore.isPresent()) {
        rebuild(restore.get(), flags);
      } else {
        setUp(flags);
      }
      return ExitCode.OK;
    } catch (IOException | UncheckedIOException | ConfigException e) {
      throw new CliException(ExitCode.FAILED, CopyStore.describe(e));
    }
  }

  /** By their names. That of a file has the file's content. */
  private Map<String, String> flags() {
    var flags = new HashMap<String, String>();
    for (var option : spec.commandLine().getParseResult().matchedOptions()) {
      var name = option.longestName();
      var value = String.join("", option.stringValues());
      boolean isOfRestore = name.equals("--restore") || FETCH_OPTIONS.contains(name);
      if (isOfRestore != restore.isPresent()
          && !CONSENTS.contains(name)
          && !name.equals("--output")) {
        throw CliException.usage(
            isOfRestore
                ? name + " needs --restore"
                : "--restore takes the settings from the copy; run `usher setup "
                    + name
                    + " …` after it");
      }
      try {
        flags.put(name, name.endsWith("-file") ? TextFiles.readSecret(Path.of(value)) : value);
      } catch (IOException e) {
        throw CliException.usage(name + ": " + CopyStore.describe(e));
      }
    }
    return flags;
  }

  private void setUp(Map<String, String> flags) throws IOException {
    var files = NodeFiles.open(machine);
    boolean asksAgain = files.isNew() || flags.isEmpty();
    // Credentials for other programs must not replace those of the copy.
    if (flags.containsKey("--backup")) {
      for (var name : List.of("AWS_REGION", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")) {
        Optional.ofNullable(cli.environment().get(name))
            .ifPresent(value -> flags.put("$" + name, value));
      }
    }
    var prompter = new Prompter(cli.terminal(), flags, asksAgain);
    var sheetBefore = files.sheet();
    boolean hasCopied = !files.isNew() && files.hasCopy() && machine.hasData();
    boolean isFirst = files.isNew() || !services.hasCertificate();
    services.askForConsent(prompter);
    new Interview(machine, files, prompter).run(providerUrl);

    installPrograms();
    addWebhook(files).ifPresent(cli.terminal().err()::println);
    start(files, save(files), sheetBefore.filter(sheet -> hasCopied));
    runChecks(files, List.of("payment", "check"), List.of("doctor"));
    printResult(files, isFirst, isFirst || !files.sheet().equals(sheetBefore));
  }

  private void rebuild(Path sheetFile, Map<String, String> flags) throws IOException {
    var options = new ArrayList<String>();
    FETCH_OPTIONS.stream()
        .filter(flags::containsKey)
        .forEach(name -> options.add(name + "=" + flags.get(name)));
    NodeFiles files;
    try (var rebuild = new Rebuild(machine, RecoverySheet.read(sheetFile))) {
      services.askForConsent(new Prompter(cli.terminal(), flags, false));
      progress("Fetching the copy");
      cli.terminal().err().println("  " + rebuild.fetch(sheetFile, options));
      installPrograms();
      progress("Restoring it");
      services.stopNode();
      files = rebuild.restoreFiles();
      save(files);
      rebuild.restoreData(files);
    }
    start(files, true, Optional.empty());
    runChecks(files, List.of("cluster", "open", "--dry-run"));
    print(
        files,
        "https://%s is back, and closed. Unless this is a trial, stop the old machine, and run:\n%s"
            .formatted(
                files.domain(), Rebuild.openingCommands(machine, files.sheet().orElseThrow())));
  }

  private void installPrograms() throws IOException {
    if (services.lacksPrograms()) {
      progress("Installing nginx and certbot");
      services.installPrograms();
    }
  }

  /** A secret without an endpoint's id is that of an endpoint that was added by hand. */
  static Optional<String> addWebhook(NodeFiles files) throws IOException {
    var id = files.secret(NodeFiles.WEBHOOK_ID);
    var secret = files.secret(NodeFiles.WEBHOOK_SECRET);
    var url = "https://" + files.domain() + "/webhooks/stripe";
    var problem = Optional.<String>empty();
    try (var account =
        new StripeAccount(
            URI.create(files.get("payment.base-url")), files.secret(NodeFiles.PAYMENT_KEY))) {
      if (id.isEmpty() ? secret.isEmpty() : !account.updateEndpoint(id, url)) {
        var endpoint = account.createEndpoint(url);
        files.setSecret(NodeFiles.WEBHOOK_ID, endpoint.id());
        secret = endpoint.secret();
      }
    } catch (IOException e) {
      problem =
          Optional.of(
              """
              Warning: Stripe's webhook was not set up: %s. Run `usher setup` again. Or add %s by hand first \
              (docs/operating/stripe.md), and write its secret into %s.\
              """
                  .formatted(e.getMessage(), url, files.secretFile(NodeFiles.WEBHOOK_SECRET)));
    }
    files.setSecret(NodeFiles.WEBHOOK_SECRET, secret, "payment.webhook-secret-file");
    return problem;
  }

  private static boolean save(NodeFiles files) throws IOException {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return files.save(system.getTotalMemorySize(), Instant.now());
  }

  /**
   * @param copiedTo the sheet with which the node has run until now
   */
  private void start(NodeFiles files, boolean restart, Optional<RecoverySheet> copiedTo)
      throws IOException {
    files
        .targetOnOwnDisk()
        .map(
            directory ->
                "Warning: the backup's target "
                    + directory
                    + " is on the same disk as the data, and is lost with it. Mount its share, and"
                    + " run: systemctl restart usher")
        .ifPresent(this::progress);
    progress(restart ? "Starting the node" : "The node's files are up to date");
    services.startNode(files, restart);
    var now = files.sheet().filter(sheet -> files.hasCopy());
    copiedTo.flatMap(old -> OldTarget.leave(old, now)).ifPresent(this::progress);
    progress("Setting up HTTPS");
    services.startProxy(files);
  }

  /** What they find does not fail the set-up: a new house has no legal texts yet. */
  @SafeVarargs
  private void runChecks(NodeFiles files, List<String>... commands) throws IOException {
    var email = files.get("auth.operator-email");
    var password = files.secretFile(NodeFiles.OPERATOR_PASSWORD).toString();
    if (Machine.attempt("usher", "cluster", "status").code() != ExitCode.OK
        && Machine.attempt("usher", "login", "--email", email, "--password-file", password).code()
            != ExitCode.OK) {
      progress(
          "The first password is no longer enough. Run `usher login`, then `usher doctor`. Without"
              + " a password, run `usher recover-operator` first");
      return;
    }
    for (var arguments : commands) {
      var command = new ArrayList<>(arguments);
      command.addFirst("usher");
      progress("\n$ " + String.join(" ", command));
      progress(Machine.attempt(command.toArray(String[]::new)).text());
    }
  }

  /** Secrets are shown only on a terminal, since the output of scripts ends up in logs. */
  private void printResult(NodeFiles files, boolean isFirst, boolean isNewSheet)
      throws IOException {
    boolean showsSecrets = cli.terminal().outputInteractive();
    var text = new StringBuilder();
    var sheetFile = files.secretFile(NodeFiles.SHEET);
    if (files.hasCopy() && isNewSheet) {
      text.append(showsSecrets ? Files.readString(sheetFile) + "\n" : "")
          .append("→ Print the recovery sheet, " + sheetFile + ".\n");
    }
    text.append(
        "The shop is at https://%s, and the office at https://%1$s/office."
            .formatted(files.domain()));
    if (isFirst) {
      text.append(
          "\n→ Log in as %s with the password %s, and follow the checklist."
              .formatted(
                  files.get("auth.operator-email"),
                  showsSecrets
                      ? files.secret(NodeFiles.OPERATOR_PASSWORD)
                      : "in " + files.secretFile(NodeFiles.OPERATOR_PASSWORD)));
    }
    print(files, text.toString());
  }

  private void print(NodeFiles files, String text) {
    var json = new ObjectMapper().createObjectNode();
    json.put("url", files.get("web.public-url"))
        .put("email", files.get("auth.operator-email"))
        .put("passwordFile", files.get("auth.operator-password-file"))
        .put("sheetFile", files.get("backup.sheet-file"));
    cli.terminal().err().println();
    cli.terminal().out().println(common.json() ? json.toPrettyString() : text);
  }

  private void progress(String text) {
    cli.terminal().err().println(text);
  }
}
