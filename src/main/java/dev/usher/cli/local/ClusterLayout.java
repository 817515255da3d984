package dev.usher.cli.local;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.usher.cli.client.ClientTls;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.local.ProcessSpec.Port;
import dev.usher.text.ConfigFiles;
import dev.usher.text.TextFiles;
import dev.usher.tls.CertificateAuthority;
import dev.usher.tls.TlsCredentials.TlsFiles;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Processes and files of a local cluster, as configured by {@code node-N.conf} and {@code
 * sandbox.conf}.
 *
 * @param workDir working directory of the processes; relative paths start here
 * @param nodes all nodes, ordered by name
 * @param operatorEmail account that the cluster creates at its first start
 */
public record ClusterLayout(
    Path workDir,
    List<ProcessSpec> nodes,
    ProcessSpec sandbox,
    Path paymentKeyFile,
    Optional<Path> webhookSecretFile,
    Path operatorPasswordFile,
    String operatorEmail) {

  /** Resource with the default of every setting. */
  private static final String DEFAULTS = "usher.conf";

  public ClusterLayout {
    nodes = List.copyOf(nodes);
  }

  /**
   * Reads the configuration files.
   *
   * @throws LocalCluster.LocalClusterException if a file is missing or invalid
   */
  public static ClusterLayout read(Path confDir, Path workDir) {
    var sandboxFile = confDir.resolve("sandbox.conf");
    List<Path> nodeFiles = nodeFiles(confDir);
    var sandboxConf = parse(sandboxFile);
    var nodes = new ArrayList<ProcessSpec>();
    for (Path file : nodeFiles) {
      nodes.add(node(file, parse(file), workDir));
    }
    var first = parse(nodeFiles.getFirst());
    return new ClusterLayout(
        workDir,
        nodes,
        sandbox(sandboxFile, sandboxConf, workDir),
        workDir.resolve(string(sandboxFile, sandboxConf, "usher.sandbox.secret-key-file")),
        webhookSecretFile(first, workDir),
        workDir.resolve(string(nodeFiles.getFirst(), first, "usher.auth.operator-password-file")),
        string(nodeFiles.getFirst(), first, "usher.auth.operator-email"));
  }

  private static Optional<Path> webhookSecretFile(Config node, Path workDir) {
    return Optional.of(node.getString("usher.payment.webhook-secret-file"))
        .filter(text -> !text.isEmpty())
        .map(workDir::resolve);
  }

  private static List<Path> nodeFiles(Path confDir) {
    try (Stream<Path> files = Files.list(confDir)) {
      List<Path> found =
          files
              .filter(f -> f.getFileName().toString().matches("node-[0-9]+\\.conf"))
              .sorted()
              .toList();
      if (found.isEmpty()) {
        throw new LocalCluster.LocalClusterException(
            "no node-N.conf files in " + confDir + "; set their directory with --conf");
      }
      return found;
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException(
          "cannot read " + confDir + "; set the directory of the node-N.conf files with --conf", e);
    }
  }

  private static Config parse(Path file) {
    if (!Files.isReadable(file)) {
      throw new LocalCluster.LocalClusterException("cannot read " + file);
    }
    try {
      return ConfigFiles.parse(file).withFallback(ConfigFactory.parseResources(DEFAULTS)).resolve();
    } catch (ConfigException e) {
      throw new LocalCluster.LocalClusterException("invalid configuration: " + e.getMessage(), e);
    }
  }

  private static ProcessSpec node(Path file, Config conf, Path workDir) {
    String id = string(file, conf, "usher.node.id");
    Config address = address(file, conf, id);
    var ports = new ArrayList<Port>();
    for (String setting : List.of("client-port", "peer-port", "operations-port", "cluster-port")) {
      ports.add(new Port(setting, port(file, address, setting)));
    }
    Path dataDir = workDir.resolve(string(file, conf, "usher.node.data-dir"));
    String host = string(file, address, "host");
    String certificates = conf.getString("usher.tls.directory");
    return new ProcessSpec(
        id,
        file,
        host,
        ports,
        dataDir,
        dataDir,
        conf.getBoolean("usher.cluster.join"),
        certificates.isEmpty()
            ? Optional.empty()
            : Optional.of(TlsFiles.ofNode(workDir.resolve(certificates), id)),
        Stream.of("client-port", "operations-port")
            .filter(port -> usesTls(conf.getString("usher.tls." + port), host))
            .collect(Collectors.toSet()));
  }

  private static boolean usesTls(String setting, String host) {
    return switch (setting) {
      case "off", "false" -> false;
      case "auto" -> ClientTls.isForeign(host);
      default -> true;
    };
  }

  private static Config address(Path file, Config conf, String id) {
    try {
      for (Config node : conf.getConfigList("usher.cluster.nodes")) {
        if (node.getString("id").equals(id)) {
          return node;
        }
      }
    } catch (ConfigException e) {
      throw invalid(file, e);
    }
    throw new LocalCluster.LocalClusterException(
        "invalid configuration: %s: usher.node.id is %s, which is not in usher.cluster.nodes"
            .formatted(file, id));
  }

  private static ProcessSpec sandbox(Path file, Config conf, Path workDir) {
    try {
      Path dataDir = workDir.resolve(string(file, conf, "usher.sandbox.data-dir"));
      return new ProcessSpec(
          ProcessSpec.SANDBOX,
          file,
          string(file, conf, "usher.sandbox.host"),
          List.of(new Port("port", port(file, conf.getConfig("usher.sandbox"), "port"))),
          dataDir,
          dataDir,
          false,
          Optional.empty(),
          Set.of());
    } catch (ConfigException e) {
      throw invalid(file, e);
    }
  }

  private static String string(Path file, Config conf, String path) {
    try {
      return conf.getString(path);
    } catch (ConfigException e) {
      throw invalid(file, e);
    }
  }

  private static int port(Path file, Config conf, String setting) {
    try {
      int port = conf.getInt(setting);
      if (port >= 1 && port <= 65_535) {
        return port;
      }
      throw new LocalCluster.LocalClusterException(
          "invalid configuration: %s: %s must be 1 to 65535, not %d"
              .formatted(file, setting, port));
    } catch (ConfigException e) {
      throw invalid(file, e);
    }
  }

  private static LocalCluster.LocalClusterException invalid(Path file, ConfigException e) {
    String message = String.valueOf(e.getMessage());
    return new LocalCluster.LocalClusterException(
        "invalid configuration: "
            + (message.contains(file.toString()) ? "" : file + ": ")
            + message,
        e);
  }

  /** Creates missing secret files, and certificates for the connections between the nodes. */
  public void ensureSecrets() {
    SecretFiles.ensure(paymentKeyFile, "sk_test_");
    webhookSecretFile.ifPresent(file -> SecretFiles.ensure(file, "whsec_"));
    SecretFiles.ensure(operatorPasswordFile, "");
    nodes.forEach(node -> node.certificate().ifPresent(files -> ensureCertificate(node, files)));
  }

  private static void ensureCertificate(ProcessSpec node, TlsFiles files) {
    Path directory = Objects.requireNonNull(files.authorities().getParent());
    if (!Files.exists(files.authorities())) {
      CertificateAuthority.create(directory, CertificateAuthority.LIFETIME);
    }
    if (!Files.exists(files.certificate())) {
      CertificateAuthority.open(directory)
          .issueForNode(
              node.name(), List.of(node.host()), CertificateAuthority.CERTIFICATE_LIFETIME, false);
    }
  }

  /** The page that shows the cluster's mails; empty unless they go to a directory. */
  public Optional<String> mailPage() {
    var first = nodes.getFirst();
    var mail = parse(first.config()).getConfig("usher.mail");
    return mail.getString("directory").isEmpty() || !mail.getString("smtp.host").isEmpty()
        ? Optional.empty()
        : Optional.of(
            (first.tlsPorts().contains("client-port") ? "https://" : "http://")
                + first.clientAddress()
                + "/mails");
  }

  /** The nodes' highest time scale, and at least 1. A lower one makes no process start faster. */
  double timeScale() {
    double highest = 1;
    for (var node : nodes) {
      try {
        highest = Math.max(highest, parse(node.config()).getDouble("usher.raft.time-scale"));
      } catch (ConfigException e) {
        throw invalid(node.config(), e);
      }
    }
    return highest;
  }

  public String operatorPassword() {
    return SecretFiles.read(operatorPasswordFile);
  }

  /** The payment sandbox's secret key. */
  public String paymentKey() {
    return SecretFiles.read(paymentKeyFile);
  }

  /** The nodes of the cluster: all except joining nodes that were never started. */
  public List<ProcessSpec> memberNodes() {
    return nodes.stream().filter(ProcessSpec::isMember).toList();
  }

  /** Client addresses of the {@link #memberNodes}. */
  public List<NodeAddress> clientAddresses() {
    return memberNodes().stream().map(ProcessSpec::clientAddress).toList();
  }

  /** Trusts the cluster's own authority if its client ports have TLS. */
  public ClientTls clientTls() {
    return new ClientTls(
        Optional.empty(), nodes.getFirst().clientAuthority(), Optional.empty(), Optional.empty());
  }

  /** The sandbox and the {@link #memberNodes}, in start order. */
  public List<ProcessSpec> processes() {
    return Stream.concat(Stream.of(sandbox), memberNodes().stream()).toList();
  }

  /** Finds a node by id, {@code node-2}, or by number, {@code 2}. */
  public Optional<ProcessSpec> node(String idOrNumber) {
    return nodes.stream()
        .filter(n -> n.name().equals(idOrNumber) || n.name().equals("node-" + idOrNumber))
        .findFirst();
  }

  /** Random secrets in files with mode 0600. */
  static final class SecretFiles {
    private static final int BYTES = 24;

    private SecretFiles() {}

    /** Creates the file unless it exists. */
    static void ensure(Path file, String prefix) {
      if (Files.exists(file)) {
        return;
      }
      var bytes = new byte[BYTES];
      new SecureRandom().nextBytes(bytes);
      try {
        Files.createDirectories(file.toAbsolutePath().getParent());
        // Set the mode on creation, so that others can never read the file.
        Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, prefix + HexFormat.of().formatHex(bytes) + "\n");
      } catch (FileAlreadyExistsException concurrent) {
        // Another process has just created it.
      } catch (IOException e) {
        throw new LocalCluster.LocalClusterException(
            "cannot create the secret file " + file + " (" + e + ")", e);
      }
    }

    static String read(Path file) {
      try {
        return TextFiles.readSecret(file);
      } catch (IOException e) {
        throw new LocalCluster.LocalClusterException("cannot read the secret file " + file, e);
      }
    }
  }
}
