package dev.usher.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.parser.ConfigDocument;
import com.typesafe.config.parser.ConfigDocumentFactory;
import dev.usher.backup.MachineNote;
import dev.usher.backup.SalesClosure;
import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.command.CliException;
import dev.usher.environment.Directories;
import dev.usher.environment.Environment;
import dev.usher.text.TextFiles;
import dev.usher.tls.CertificateAuthority;
import dev.usher.tls.CertificateSummary;
import dev.usher.tls.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Configuration, secrets and certificates of the one node. Changes stay in memory until {@link
 * #save}. The administrator's own lines in a file are kept.
 */
final class NodeFiles {
  static final String OPERATOR_PASSWORD = "operator-password";
  static final String PAYMENT_KEY = "payment-key";
  static final String WEBHOOK_SECRET = "webhook-secret";
  static final String WEBHOOK_ID = "webhook-id";
  static final String SMTP_PASSWORD = "smtp-password";
  static final String SHEET = "sheet.txt";

  /** The file whose content {@code usher.service} passes to the node as the machine's id. */
  private static final String HARDWARE_ID = "/sys/class/dmi/id/product_uuid";

  private static final String NODE = "node-1";
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final Duration RENEWAL_MARGIN = Duration.ofDays(365);

  /**
   * With less memory than this, the usual heap leaves too little for uploads, the copy's check and
   * nginx.
   */
  private static final long SMALL_MEMORY_BYTES = 3L << 30;

  private static final String MARK = "# Written by `usher setup`";
  private static final String TEMPLATE =
      MARK
          + """
          . It keeps your own settings; /usr/share/doc/usher/usher.conf describes them all.
          # After a change: systemctl restart usher
          usher.node.id = node-1
          usher.node.data-dir = ""
          usher.cluster.nodes = [
            { id = node-1, host = "127.0.0.1", client-port = 7101, peer-port = 7201, operations-port = 7301, cluster-port = 7401 }
          ]
          usher.tls.directory = ""
          usher.tls.client-port = on

          usher.web.public-url = ""
          usher.chat.zone = ""
          usher.auth.operator-email = ""
          usher.auth.operator-password-file = ""
          usher.doctor.email = ""
          usher.doctor.heartbeat-url = ""

          usher.payment.base-url = "https://api.stripe.com"
          usher.payment.secret-key-file = ""
          usher.payment.publishable-key = ""
          usher.payment.webhook-secret-file = ""
          usher.payment.return-url = ""

          usher.mail.smtp.host = ""
          usher.mail.smtp.port = 587
          usher.mail.smtp.user = ""
          usher.mail.smtp.password-file = ""
          usher.mail.from = ""

          usher.backup.sheet-file = ""
          usher.backup.files = []
          """;

  private final Machine machine;
  private final boolean isNew;
  private final Map<String, String> secrets = new HashMap<>();
  private ConfigDocument document;

  private NodeFiles(Machine machine, Optional<String> existing) {
    this.machine = machine;
    this.isNew = existing.isEmpty();
    this.document = ConfigDocumentFactory.parseString(existing.orElse(TEMPLATE));
  }

  /**
   * Reads the node's files, or prepares new ones. Refuses a node that was set up by hand, or that
   * other nodes have joined.
   */
  static NodeFiles open(Machine machine) throws IOException {
    var text = read(machine.path("/etc/usher/node.conf"));
    if (isOfSetup(text)) {
      return new NodeFiles(machine, Optional.of(text));
    }
    if (machine.hasData() || text.contains(MARK)) {
      throw CliException.usage(
          "this node was set up by hand, or is one of several. Edit /etc/usher/node.conf instead"
              + " (docs/operating/cluster.md)");
    }
    var files = new NodeFiles(machine, Optional.empty());
    files.set("node.data-dir", machine.dataDir().toString());
    files.set("tls.directory", files.certificates().toString());
    files.set(
        "backup.files",
        List.of(files.config(), machine.path("/etc/usher/jvm.options"), files.secretFile(""))
            .stream()
            .map(Path::toString)
            .toList());
    var password = new byte[12];
    Environment.system().random().nextBytes(password);
    files.setSecret(
        OPERATOR_PASSWORD,
        HexFormat.of().formatHex(password).replaceAll("(.{4})(?!$)", "$1-"),
        "auth.operator-password-file");
    return files;
  }

  /** Whether a {@code node.conf} is that of a single node that this command has set up. */
  static boolean isOfSetup(String text) {
    return text.contains(MARK)
        && ConfigFactory.parseString(text).resolve().getList("usher.cluster.nodes").size() == 1;
  }

  boolean isNew() {
    return isNew;
  }

  Path config() {
    return machine.path("/etc/usher/node.conf");
  }

  Path secretFile(String name) {
    return machine.path("/etc/usher/secrets").resolve(name);
  }

  private Path certificates() {
    return machine.path("/etc/usher/certs");
  }

  /** Returns the settings below {@code usher}, with their defaults. */
  Config settings() {
    return ConfigFactory.parseString(document.render())
        .withFallback(ConfigFactory.parseResources("usher.conf"))
        .resolve()
        .getConfig("usher");
  }

  String get(String setting) {
    return settings().getString(setting);
  }

  String domain() {
    return get("web.public-url").replace("https://", "");
  }

  void set(String setting, Object value) {
    if (!settings().getAnyRef(setting).equals(value)) {
      document = document.withValue("usher." + setting, ConfigValueFactory.fromAnyRef(value));
    }
  }

  /** Returns a secret, including an unsaved change, or an empty string if there is none. */
  String secret(String name) throws IOException {
    var file = secretFile(name);
    return secrets.getOrDefault(name, Files.exists(file) ? TextFiles.readSecret(file) : "");
  }

  /**
   * Sets a secret, and points a setting at its file. An empty value removes the file and clears the
   * setting.
   */
  void setSecret(String name, String value, String setting) {
    setSecret(name, value);
    set(setting, value.isEmpty() ? "" : secretFile(name).toString());
  }

  void setSecret(String name, String value) {
    secrets.put(name, value);
  }

  /** Returns the saved recovery sheet, even if the copy is switched off. */
  Optional<RecoverySheet> sheet() throws IOException {
    return Files.exists(secretFile(SHEET))
        ? Optional.of(RecoverySheet.read(secretFile(SHEET)))
        : Optional.empty();
  }

  void setSheet(RecoverySheet sheet) {
    setSecret(SHEET, sheet.text().strip(), "backup.sheet-file");
  }

  /** Whether this machine is closed, so that the set-up must change nothing outside it. */
  boolean isClosed() throws IOException {
    var setting = get("node.machine-id-file");
    var idFile = setting.isEmpty() ? machine.path(HARDWARE_ID) : Path.of(setting);
    return SalesClosure.isSilent(
        machine.dataDir(), new MachineNote(machine.dataDir(), Optional.of(idFile)));
  }

  boolean hasCopy() {
    return !get("backup.sheet-file").isEmpty();
  }

  /**
   * Returns the copy's directory if it is on the same disk as the data, and would be lost with it.
   */
  Optional<Path> targetOnOwnDisk() throws IOException {
    return sheet()
        .filter(sheet -> hasCopy() && sheet.isOnDiskOf(machine.path("/var/lib/usher")))
        .map(sheet -> Path.of(sheet.target()));
  }

  /** Writes all changed files. Returns whether a running node must restart. */
  boolean save(long memoryBytes, Instant now) throws IOException {
    boolean changed = false;
    for (var secret : secrets.entrySet()) {
      var file = secretFile(secret.getKey());
      changed |=
          secret.getValue().isEmpty()
              ? Files.deleteIfExists(file)
              : write(file, secret.getValue() + "\n", Machine.SECRET);
    }
    changed |= renewCertificates(now);
    changed |= saveDropIn();
    var options = machine.path("/etc/usher/jvm.options");
    if (memoryBytes < SMALL_MEMORY_BYTES && !machine.hasData()) {
      write(options, read(options).replace("-Xmx1g\n", "-Xmx640m\n"), Machine.PUBLIC);
    }
    setVariable("USHER_NODES", "127.0.0.1:7101");
    setVariable("USHER_CA", certificates().resolve("ca.crt").toString());
    if (!hasCopy() && !read(variables()).contains("\nUSHER_BACKUP_EMAIL=")) {
      var email = get("auth.operator-email");
      setVariable("USHER_BACKUP_EMAIL", '"' + email.replaceAll("[\"$`\\\\]", "\\\\$0") + '"');
    }
    if (isNew && Files.exists(config())) {
      write(config().resolveSibling("node.conf.before-setup"), read(config()), Machine.PUBLIC);
    }
    // node.conf is written last, since a later run takes it as the sign that the other files exist.
    return write(config(), document.render(), Machine.PUBLIC) || changed;
  }

  private Path variables() {
    return machine.path("/etc/default/usher");
  }

  private void setVariable(String name, String value) throws IOException {
    var text = read(variables());
    var line = Pattern.compile("(?m)^" + name + "=.*$").matcher(text);
    var wanted = name + "=" + value;
    write(
        variables(),
        line.find()
            ? line.replaceAll(Matcher.quoteReplacement(wanted))
            : text.stripTrailing() + "\n" + wanted + "\n",
        Machine.PUBLIC);
  }

  /**
   * Writes the systemd drop-in that lets the service write to the copy's directory. The dash before
   * the path lets the service start while that directory is missing. Returns whether the file
   * changed.
   */
  private boolean saveDropIn() throws IOException {
    var file = machine.path("/etc/systemd/system/usher.service.d/copy.conf");
    var directory = sheet().filter(sheet -> hasCopy() && sheet.isDirectory());
    if (directory.isEmpty()) {
      return Files.deleteIfExists(file);
    }
    return write(
        file,
        "[Unit]\nAfter=remote-fs.target\n\n[Service]\nReadWritePaths=-%s\n"
            .formatted(directory.get().target()),
        Machine.PUBLIC);
  }

  /**
   * Creates a new authority and node certificate unless the current certificate is valid for
   * another year. No other machine needs a certificate, so the authority's key is not kept.
   */
  private boolean renewCertificates(Instant now) throws IOException {
    if (hasCertificatesUntil(now.plus(RENEWAL_MARGIN))) {
      return false;
    }
    var scratch = Files.createTempDirectory("usher-certs");
    try {
      CertificateAuthority.create(scratch, CertificateAuthority.LIFETIME);
      CertificateAuthority.open(scratch)
          .issueForNode(NODE, List.of(), CertificateAuthority.LIFETIME, false);
      for (var name : List.of("ca.crt", NODE + ".crt", NODE + ".key")) {
        write(
            certificates().resolve(name),
            read(scratch.resolve(name)),
            name.endsWith(".key") ? Machine.SECRET : Machine.PUBLIC);
      }
      return true;
    } finally {
      Directories.delete(scratch);
    }
  }

  private boolean hasCertificatesUntil(Instant time) {
    try {
      return Files.exists(certificates().resolve(NODE + ".key"))
          && CertificateSummary.list(certificates(), time).stream()
              .anyMatch(each -> each.file().endsWith(NODE + ".crt") && each.problem().isEmpty());
    } catch (TlsException damaged) {
      return false;
    }
  }

  private static String read(Path file) throws IOException {
    return Files.exists(file) ? TextFiles.read(file, MAX_FILE_BYTES) : "";
  }

  private static boolean write(Path file, String text, String permissions) throws IOException {
    return Machine.write(file, text.getBytes(UTF_8), permissions);
  }
}
