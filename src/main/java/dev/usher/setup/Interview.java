package dev.usher.setup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.usher.backup.RestoreMarker;
import dev.usher.backup.copy.CopyStore;
import dev.usher.backup.copy.RecoverySheet;
import dev.usher.error.FailureText;
import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import dev.usher.node.settings.MailSettings;
import dev.usher.payment.stripe.StripeAccount;
import dev.usher.raft.log.HistoryIdFile;
import dev.usher.raft.log.ReadOnlyDisk;
import dev.usher.text.EmailAddresses;
import dev.usher.text.TimeReader;
import java.io.IOException;
import java.net.IDN;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Asks for what a house needs, and enters it into the node's files. Each answer that is new is
 * tried at once. Changes nothing on the machine.
 */
final class Interview {
  private static final String NONE = "none";
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Pattern RELAY =
      Pattern.compile("(?i)(?:smtps?://)?([^:/\\s]+)(?::(\\d{1,5}))?/?");

  /** The region in a host's name: as most providers write it, at Scaleway, and at Hetzner. */
  private static final Pattern REGION =
      Pattern.compile(
          "(?<=\\.)[a-z]{2}-[a-z]+-\\d+(?=\\.)|[a-z]{2}-[a-z]{3}(?=\\.scw\\.cloud)"
              + "|[a-z]+\\d(?=\\.your-objectstorage\\.com)");

  /** The directories that {@code usher.service} hides from the node. */
  private static final List<String> HIDDEN =
      List.of("/home", "/root", "/run/user", "/var/tmp", "/tmp");

  private final Machine machine;
  private final NodeFiles files;
  private final Prompter prompter;
  private final Config before;

  Interview(Machine machine, NodeFiles files, Prompter prompter) {
    this.machine = machine;
    this.files = files;
    this.prompter = prompter;
    this.before = files.settings();
  }

  void run(Optional<String> providerUrl) throws IOException {
    var paymentKey = files.secret(NodeFiles.PAYMENT_KEY);
    var smtpPassword = files.secret(NodeFiles.SMTP_PASSWORD);
    providerUrl.ifPresent(url -> files.set("payment.base-url", url.replaceFirst("/+$", "")));
    prompter.untilItWorks("The shop's name", this::domain);
    prompter.untilItWorks("Your address", this::email);
    prompter.untilItWorks("Time zone", this::zone);
    prompter.untilItWorks("Stripe", () -> stripe(paymentKey));
    prompter.untilItWorks("Mail", () -> relay(smtpPassword));
    prompter.untilItWorks("Backup", this::backup);
    prompter.untilItWorks("Heartbeat", this::heartbeat);
  }

  private boolean hasChanged(String setting) {
    return !files.settings().getValue(setting).equals(before.getValue(setting));
  }

  /**
   * Returns the default for an optional setting. An empty setting of an existing house was answered
   * with "none"; a new house has no default, and must answer.
   */
  private String presentOrNone(String value) {
    return value.isEmpty() && !files.isNew() ? NONE : value;
  }

  private void domain() throws IOException {
    var present = before.getString("web.public-url").replace("https://", "");
    var typed = prompter.ask("--domain", "The shop's name, such as tickets.example.org", present);
    var name = IDN.toASCII(typed.toLowerCase(Locale.ROOT).replaceAll("^https?://|\\.?/*$", ""));
    if (!name.matches("([a-z0-9][a-z0-9-]*\\.)*[a-z][a-z0-9-]*")) {
      throw new IllegalArgumentException(
          "give a name such as tickets.example.org, and nothing else");
    }
    if (!name.equals(present)) {
      try {
        var address = InetAddress.getByName(name).getHostAddress();
        prompter.tell(name + " leads to " + address + ", which must be this machine.");
      } catch (UnknownHostException e) {
        throw new IOException(name + " has no DNS record; add one with this machine's address", e);
      }
      files.set("web.public-url", "https://" + name);
      files.set("payment.return-url", "https://" + name + "/payments/returned");
    }
  }

  private void email() {
    var prompt = "Your email address, for your login and for mails about faults";
    var address =
        EmailAddresses.read(prompter.ask("--email", prompt, before.getString("doctor.email")));
    files.set("doctor.email", address);
    if (files.isNew()) {
      files.set("auth.operator-email", address);
    }
  }

  /** Suggests the machine's zone unless it is UTC, which servers use wherever the house is. */
  private void zone() {
    var own = ZoneId.systemDefault();
    var suggestion = own.normalized().equals(ZoneOffset.UTC) ? "" : own.getId();
    var typed =
        prompter.ask(
            "--zone",
            "Time zone of your venues, such as Europe/Berlin",
            files.isNew() ? suggestion : before.getString("chat.zone"));
    files.set(
        "chat.zone",
        TimeReader.zone(typed)
            .orElseThrow(() -> new IllegalArgumentException("give a name such as Europe/Berlin"))
            .getId());
  }

  private void stripe(String presentKey) throws IOException {
    var key = prompter.askSecret("--stripe-key-file", "Stripe's secret key, sk_…", presentKey);
    files.setSecret(NodeFiles.PAYMENT_KEY, key, "payment.secret-key-file");
    try (var account = new StripeAccount(URI.create(files.get("payment.base-url")), key)) {
      boolean isNewKey = !key.equals(presentKey) || hasChanged("payment.base-url");
      if (isNewKey) {
        account.trySecretKey();
      }
      if (account.isStripe()) {
        var publishable =
            prompter.ask(
                "--stripe-publishable-key",
                "Stripe's publishable key, pk_…",
                before.getString("payment.publishable-key"));
        files.set("payment.publishable-key", publishable);
        if (isNewKey || hasChanged("payment.publishable-key")) {
          account.tryPublishableKey(publishable);
        }
      }
    }
  }

  private void relay(String presentPassword) throws IOException {
    var host = before.getString("mail.smtp.host");
    var typed =
        prompter.ask(
            "--smtp",
            "Mail relay as HOST or HOST:PORT, or none",
            presentOrNone(host.isEmpty() ? "" : host + ":" + before.getInt("mail.smtp.port")));
    if (typed.equalsIgnoreCase(NONE)) {
      files.set("mail.smtp.host", "");
      prompter.tell("Without a relay, buyers need an account, and no fault is mailed to you.");
      return;
    }
    var relay = RELAY.matcher(typed);
    if (!relay.matches()) {
      throw new IllegalArgumentException("give a relay such as smtp.example.org:587");
    }
    var usualPort = typed.toLowerCase(Locale.ROOT).startsWith("smtps:") ? "465" : "587";
    files.set("mail.smtp.host", relay.group(1));
    files.set(
        "mail.smtp.port", Integer.valueOf(Objects.requireNonNullElse(relay.group(2), usualPort)));
    var user = before.getString("mail.smtp.user");
    user =
        prompter.ask(
            "--smtp-user",
            "User name at the relay, or none",
            host.isEmpty() ? user : presentOrNone(user));
    boolean logsIn = !user.equalsIgnoreCase(NONE);
    files.set("mail.smtp.user", logsIn ? user : "");
    var password =
        logsIn && files.get("mail.smtp.oauth.token-url").isEmpty()
            ? prompter.askSecret("--smtp-password-file", "Password for the relay", presentPassword)
            : "";
    files.setSecret(NodeFiles.SMTP_PASSWORD, password, "mail.smtp.password-file");
    var from = prompter.ask("--mail-from", "The sender's address", before.getString("mail.from"));
    files.set("mail.from", EmailAddresses.read(from));
    if (hasChanged("mail") || hasChanged("doctor.email") || !password.equals(presentPassword)) {
      sendTestMail(password);
    }
  }

  private void sendTestMail(String password) throws IOException {
    var to = files.get("doctor.email");
    var text = "Usher can send mail for " + files.domain() + ".";
    var mail =
        new Mail(
            "setup." + UUID.randomUUID(),
            new Mail.Sender("Usher", files.get("mail.from"), ""),
            to,
            text,
            text,
            "<p>" + text + "</p>",
            List.of());
    var file = Files.writeString(Files.createTempFile("usher-smtp", ""), password);
    var settings =
        files
            .settings()
            .withValue(
                "mail.smtp.password-file",
                ConfigValueFactory.fromAnyRef(password.isEmpty() ? "" : file.toString()));
    try (var connection = MailSettings.read(settings).transport().orElseThrow().open()) {
      var delivery = connection.send(mail);
      if (delivery.verdict() != MailTransport.Verdict.ACCEPTED) {
        throw new IOException("the relay refuses a mail to " + to + ": " + delivery.status());
      }
      prompter.tell("A test mail is on its way to " + to + ".");
    } catch (MailTransport.RelayException e) {
      throw new IOException(e.reason(), e);
    } finally {
      Files.delete(file);
    }
  }

  private void backup() throws IOException {
    var present = files.sheet().filter(sheet -> !files.isNew());
    boolean hadCopy = !before.getString("backup.sheet-file").isEmpty();
    var target =
        prompter.ask(
            "--backup",
            "Backup target: https://HOST/BUCKET, a directory on another machine's disk, or none",
            presentOrNone(present.filter(sheet -> hadCopy).map(RecoverySheet::target).orElse("")));
    if (target.equalsIgnoreCase(NONE)) {
      files.set("backup.sheet-file", "");
      prompter.tell("Without a target, backups are hourly and are lost with this machine.");
      return;
    }
    var sheet = sheetFor(target, present);
    if (!present.equals(Optional.of(sheet)) || !hadCopy || !machine.hasData()) {
      tryTarget(sheet);
    }
    if (present.equals(Optional.of(sheet))) {
      // An unchanged sheet is not rewritten: its text names the release, and a changed file
      // restarts the node.
      files.set("backup.sheet-file", files.secretFile(NodeFiles.SHEET).toString());
    } else {
      files.setSheet(sheet);
    }
  }

  private void tryTarget(RecoverySheet sheet) throws IOException {
    var store = new CopyStore(sheet);
    if (!files.isClosed()) {
      store.probe().ifPresent(prompter::tell);
    }
    var history = HistoryIdFile.open(new ReadOnlyDisk(), machine.dataDir().resolve("log")).id();
    if (store.isForeign(
        history.value(), RestoreMarker.read(machine.dataDir()).isPresent(), Instant.now())) {
      throw new IOException(
          "the target has a copy already. To rebuild its house, run `usher setup --restore"
              + " SHEET`; for a new house, give another folder");
    }
    if (sheet.isDirectory()) {
      var directory = Path.of(sheet.target());
      requireOwnDisk(directory);
      if (store.histories().isEmpty()
          && !List.of("lost+found").containsAll(Machine.list(directory))) {
        throw new IOException(directory + " is not empty; create a directory in it, and give that");
      }
    }
    prompter.tell(files.isClosed() ? "The target can be read." : "The target works.");
  }

  /** Returns a bucket's region, or empty if the target's URL does not show it. */
  static Optional<String> regionOf(String target) {
    return target.contains(".r2.cloudflarestorage.com")
        ? Optional.of("auto")
        : REGION.matcher(target).results().map(MatchResult::group).findFirst();
  }

  /**
   * Returns the recovery sheet for a target. Keeps the existing encryption key, so that the printed
   * sheet opens all copies of this house.
   */
  private RecoverySheet sheetFor(String target, Optional<RecoverySheet> present) {
    var region = "";
    var keyId = "";
    var secret = "";
    if (target.startsWith("http")) {
      var guess = regionOf(target);
      var old = present.filter(sheet -> !sheet.isDirectory());
      region =
          prompter.ask(
              "$AWS_REGION",
              guess.isPresent()
                  ? "The bucket's region"
                  : "The bucket's region, as the provider names it; us-east-1 only if it names"
                      + " none",
              old.filter(sheet -> sheet.target().equals(target))
                  .map(RecoverySheet::region)
                  .or(() -> guess)
                  .orElse(RecoverySheet.DEFAULT_REGION));
      keyId =
          prompter.ask(
              "$AWS_ACCESS_KEY_ID",
              "The bucket's access key id",
              old.map(RecoverySheet::accessKeyId).orElse(""));
      secret =
          prompter.askSecret(
              "$AWS_SECRET_ACCESS_KEY",
              "The bucket's secret key",
              old.map(RecoverySheet::secretKey).orElse(""));
    }
    return present.isPresent()
        ? present.get().withTarget(target, region, keyId, secret)
        : RecoverySheet.create(target, region, keyId, secret);
  }

  private void requireOwnDisk(Path directory) throws IOException {
    if (Files.getFileStore(directory).equals(Files.getFileStore(machine.path("/var/lib/usher")))) {
      throw new IOException(
          directory + " is on the same disk as the data; mount another one there");
    }
    var real = directory.toRealPath();
    if (HIDDEN.stream().anyMatch(real::startsWith) || !directory.toString().matches("[\\w./-]+")) {
      throw new IOException("the node cannot use " + directory + "; take one such as /mnt/usher");
    }
  }

  private void heartbeat() throws IOException {
    var present = before.getString("doctor.heartbeat-url");
    var url =
        prompter.ask(
            "--heartbeat",
            "Heartbeat address of a service that you have set to warn you after ten minutes without"
                + " a call, or none",
            present.isEmpty() ? NONE : present);
    files.set("doctor.heartbeat-url", url.equalsIgnoreCase(NONE) ? "" : url);
    if (url.equalsIgnoreCase(NONE) || url.equals(present)) {
      return;
    }
    if (!url.matches("https?://\\S+")) {
      throw new IllegalArgumentException("give an address that begins with https://");
    }
    if (files.isClosed()) {
      return;
    }
    var request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT).build();
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      int status =
          client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join().statusCode();
      if (status / 100 != 2) {
        throw new IOException("the URL answers with HTTP " + status);
      }
    } catch (CompletionException e) {
      throw new IOException(FailureText.describe(e), e);
    }
  }
}
