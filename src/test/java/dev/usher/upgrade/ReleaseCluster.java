package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.FreePorts;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A local cluster in a directory, with only those settings that every release has. */
final class ReleaseCluster {
  static final String OPERATOR = "operator@usher.local";
  static final String PASSWORD = "the password of a sample";
  static final Duration LIMIT = Duration.ofMinutes(3);
  static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  private static final int PORTS_PER_NODE = 4;

  private final Path directory;
  private final int nodes;
  private final List<Integer> ports;

  ReleaseCluster(Path directory, int nodes) throws IOException {
    this.directory = directory.toAbsolutePath();
    this.nodes = nodes;
    this.ports = FreePorts.take(PORTS_PER_NODE * nodes + 1);
    Files.createDirectories(directory.resolve("conf"));
    Files.createDirectories(directory.resolve("secrets"));
    writeSecret("operator-password", PASSWORD);
    writeSecret("payment-key", "sk_test_of_a_release_sample");
    writeSecret("webhook-secret", "whsec_of_a_release_sample");
    configure("");
  }

  private void writeSecret(String name, String value) throws IOException {
    Path file = Files.writeString(directory.resolve("secrets").resolve(name), value + "\n");
    assertThat(file.toFile().setReadable(false, false) && file.toFile().setReadable(true)).isTrue();
  }

  Path directory() {
    return directory;
  }

  ClusterLayout layout() {
    return ClusterLayout.read(directory.resolve("conf"), directory);
  }

  /**
   * Writes the configuration files.
   *
   * @param settings of every node, which override the others
   */
  void configure(String settings) throws IOException {
    String members =
        IntStream.range(0, nodes).mapToObj(this::member).collect(Collectors.joining(", "));
    for (int node = 1; node <= nodes; node++) {
      Files.writeString(
          directory.resolve("conf/node-" + node + ".conf"),
          """
          usher.node { id = node-%2$d, data-dir = "%1$s/data/node-%2$d" }
          usher.cluster.nodes = [%3$s]
          usher.raft.time-scale = 5
          usher.log.segment-size = 8 MiB
          usher.auth.operator-password-file = "%1$s/secrets/operator-password"
          usher.payment.base-url = "http://127.0.0.1:%4$d"
          usher.payment.secret-key-file = "%1$s/secrets/payment-key"
          usher.payment.webhook-secret-file = "%1$s/secrets/webhook-secret"
          usher.chat.zone = UTC
          %5$s
          """
              .formatted(directory, node, members, ports.getLast(), settings));
    }
    Files.writeString(
        directory.resolve("conf/sandbox.conf"),
        """
        usher.sandbox {
          port = %2$d
          data-dir = "%1$s/data/sandbox"
          secret-key-file = "%1$s/secrets/payment-key"
          webhooks = [{
            url = "http://127.0.0.1:%3$d/webhooks/stripe"
            secret-file = "%1$s/secrets/webhook-secret"
          }]
        }
        """
            .formatted(directory, ports.getLast(), ports.getFirst()));
  }

  /** Returns the setting that writes mail to files. Guests and corrected addresses need mail. */
  String mailSetting() {
    return "usher.mail.directory = \"" + directory.resolve("mail") + "\"\n";
  }

  private String member(int node) {
    int first = node * PORTS_PER_NODE;
    return ("{ id = node-%d, host = \"127.0.0.1\", client-port = %d, peer-port = %d,"
            + " operations-port = %d, cluster-port = %d }")
        .formatted(
            node + 1,
            ports.get(first),
            ports.get(first + 1),
            ports.get(first + 2),
            ports.get(first + 3));
  }

  /** Starts the sandbox and the nodes as processes. */
  LocalCluster start(Path java, Path jar) {
    var options = ProcessLauncher.home().resolve("conf/jvm.options");
    var launcher = new ProcessLauncher(java, jar, Optional.of(options), Optional.empty(), "node");
    var cluster = new LocalCluster(layout(), launcher, LIMIT);
    cluster.start(progress -> {});
    return cluster;
  }
}
