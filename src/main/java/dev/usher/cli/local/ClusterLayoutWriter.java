package dev.usher.cli.local;

import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates and deletes the configuration of a temporary local cluster on free ports. */
public final class ClusterLayoutWriter {
  private static final String HOST = "127.0.0.1";
  private static final int NODES = 3;
  private static final List<String> PORTS =
      List.of("client-port", "peer-port", "operations-port", "cluster-port");

  /** Marks directories created by this class, the only ones that it deletes. */
  private static final String MARKER = ".usher-local-cluster";

  static final String PAYMENT_KEY = "data/secrets/payment-key";

  /** The payment events that a node uses. */
  private static final String WEBHOOK_EVENTS =
      """
      ["payment_intent.amount_capturable_updated", "payment_intent.payment_failed", \
      "payment_intent.canceled", "refund.created", "refund.updated", "refund.failed", \
      "charge.dispute.created", "charge.dispute.updated", "charge.dispute.closed", \
      "payment_intent.succeeded:pays-first"]\
      """;

  private static final String WEBHOOK_SECRET = "data/secrets/webhook-secret";

  private ClusterLayoutWriter() {}

  /** Deletes a directory created by {@link #write}. Stop the cluster first. */
  public static void delete(ClusterLayout layout) {
    Path dir = layout.workDir();
    if (!Files.exists(dir.resolve(MARKER))) {
      throw new LocalCluster.LocalClusterException(
          "not deleting " + dir + ": it was not created as a temporary cluster");
    }
    try (var files = Files.walk(dir)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException("cannot delete " + dir, e);
    }
  }

  /**
   * Configures three nodes and a payment sandbox.
   *
   * @param dir new or empty directory; working directory of the processes
   * @param timeScale factor for election and heartbeat times; above 1 for busy machines
   * @throws LocalCluster.LocalClusterException if the directory is not empty or not writable
   */
  public static ClusterLayout write(Path dir, double timeScale) {
    return write(dir, timeScale, 0);
  }

  /**
   * Adds {@code joining} more nodes, from {@code node-4}, which wait until they are added to the
   * cluster.
   */
  public static ClusterLayout write(Path dir, double timeScale, int joining) {
    return write(dir, timeScale, NODES, joining);
  }

  /** With {@code founders} nodes in place of three. */
  public static ClusterLayout write(Path dir, double timeScale, int founders, int joining) {
    Path conf = dir.resolve("conf");
    try {
      if (Files.exists(dir)) {
        try (var entries = Files.list(dir)) {
          if (entries.findAny().isPresent()) {
            throw new LocalCluster.LocalClusterException(
                dir + " is not empty; choose a new directory");
          }
        }
      }
      Files.createDirectories(conf);
      Files.writeString(
          dir.resolve(MARKER), "Temporary Usher cluster; deleted when its command ends.\n");
      List<Integer> ports = FreePorts.take((founders + joining) * PORTS.size() + 1);
      String nodes =
          IntStream.range(0, founders)
              .mapToObj(n -> address(n, ports))
              .collect(Collectors.joining("\n    "));
      int sandboxPort = ports.getLast();
      for (int n = 1; n <= founders; n++) {
        Files.writeString(
            conf.resolve("node-" + n + ".conf"),
            nodeConf(n, dir, nodes, false, sandboxPort, timeScale));
      }
      for (int n = founders + 1; n <= founders + joining; n++) {
        Files.writeString(
            conf.resolve("node-" + n + ".conf"),
            nodeConf(n, dir, address(n - 1, ports), true, sandboxPort, timeScale));
      }
      Files.writeString(
          conf.resolve("sandbox.conf"), sandboxConf(dir, sandboxPort, founders, ports));
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException(
          "cannot write the configuration to " + conf + " (" + e + "); choose another directory",
          e);
    }
    return ClusterLayout.read(conf, dir);
  }

  /** Makes the nodes write their mails to {@code data/mail}. Call it before they start. */
  public static ClusterLayout withMailDirectory(ClusterLayout layout) {
    return withSettings(layout, "usher.mail.directory = " + file(layout.workDir(), "data/mail"));
  }

  /**
   * Gives the client ports TLS, also for the sandbox's webhooks. Use the layout that it returns.
   */
  public static ClusterLayout withClientTls(ClusterLayout layout) {
    withSettings(layout, "usher.tls.client-port = on");
    var sandbox = layout.sandbox().config();
    var trust = "usher.sandbox.webhook-ca = " + file(layout.workDir(), "data/certs/ca.crt") + "\n";
    try {
      Files.writeString(sandbox, Files.readString(sandbox).replace("http://", "https://") + trust);
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException("cannot write " + sandbox, e);
    }
    return ClusterLayout.read(layout.workDir().resolve("conf"), layout.workDir());
  }

  /** Appends HOCON to the file of every node. Call it before they start. */
  public static ClusterLayout withSettings(ClusterLayout layout, String settings) {
    for (var node : layout.nodes()) {
      try {
        Files.writeString(node.config(), settings + "\n", StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new LocalCluster.LocalClusterException("cannot write " + node.config(), e);
      }
    }
    return layout;
  }

  private static String address(int node, List<Integer> ports) {
    var settings = new ArrayList<String>();
    settings.add("id = node-" + (node + 1));
    settings.add("host = \"" + HOST + "\"");
    for (int p = 0; p < PORTS.size(); p++) {
      settings.add(PORTS.get(p) + " = " + ports.get(node * PORTS.size() + p));
    }
    return "{ " + String.join(", ", settings) + " }";
  }

  private static String nodeConf(
      int n, Path dir, String nodes, boolean join, int sandboxPort, double timeScale) {
    return """
    usher.node { id = node-%d, data-dir = %s }
    usher.cluster {
      name = usher
      nodes = [
        %s
      ]
      join = %s
    }
    usher.payment {
      base-url = "http://%s:%d"
      secret-key-file = %s
      webhook-secret-file = %s
    }
    usher.auth {
      operator-email = "operator@usher.local"
      operator-password-file = %s
    }
    usher.raft { time-scale = %s }
    usher.tls.directory = %s
    """
        .formatted(
            n,
            file(dir, "data/node-" + n),
            nodes,
            join,
            HOST,
            sandboxPort,
            file(dir, PAYMENT_KEY),
            file(dir, WEBHOOK_SECRET),
            file(dir, "data/secrets/operator-password"),
            timeScale,
            file(dir, "data/certs"));
  }

  private static String sandboxConf(Path dir, int port, int founders, List<Integer> ports) {
    String webhooks =
        IntStream.range(0, founders)
            .map(n -> ports.get(n * PORTS.size() + PORTS.indexOf("client-port")))
            .mapToObj(client -> webhook(dir, client))
            .collect(Collectors.joining("\n    "));
    return """
    usher.sandbox {
      host = "%s"
      port = %d
      data-dir = %s
      secret-key-file = %s
      webhooks = [
        %s
      ]
    }
    """
        .formatted(HOST, port, file(dir, "data/sandbox"), file(dir, PAYMENT_KEY), webhooks);
  }

  private static String webhook(Path dir, int clientPort) {
    return "{ url = \"http://%s:%d/webhooks/stripe\", secret-file = %s, events = %s }"
        .formatted(HOST, clientPort, file(dir, WEBHOOK_SECRET), WEBHOOK_EVENTS);
  }

  /** The absolute path, quoted for HOCON. */
  private static String file(Path dir, String name) {
    return ConfigUtil.quoteString(dir.toAbsolutePath().resolve(name).toString());
  }
}
