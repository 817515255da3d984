package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.TestCli;
import dev.usher.cli.local.ClusterLayout;
import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.FreePorts;
import dev.usher.mail.RefusingProxy;
import dev.usher.mail.TestMailServer;
import dev.usher.node.settings.NodeSettings;
import dev.usher.tls.TestCertificates;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the first node of the Kubernetes manifests, alone, with the secrets that the guide
 * creates. Only hosts, ports and the root of the paths are replaced.
 */
@Tag("slow")
class KubernetesSettingsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String PASSWORD = "the long password of a test";

  @AutoClose private final TestMailServer mailboxes = new TestMailServer();
  @AutoClose private final RefusingProxy relay = new RefusingProxy(mailboxes);

  @TempDir Path root;
  private TestCli cli;

  @BeforeEach
  void createCli() {
    cli = new TestCli(root.resolve("home"));
  }

  @Test
  void theNodeSellsMailsAndCopiesAndItsDoctorHearsOfAQuota() throws IOException {
    var provider = ClusterLayoutWriter.write(Files.createDirectory(root.resolve("provider")), 1);
    provider.ensureSecrets();
    var target = Files.createDirectory(root.resolve("bucket"));
    mountSecrets(provider, target);
    var settings = settings(provider);
    assertThat(settings.doctor().isWatched()).isTrue();
    cli.withEnvironment("USHER_NODES", settings.own().client().toString())
        .withEnvironment("USHER_CA", root.resolve("run/secrets/usher-certs/ca.crt").toString());

    var sandbox = SandboxProcess.start(provider.sandbox().config());
    try {
      var node = Node.start(settings, Throwable::printStackTrace);
      try {
        assertThat(Poll.untilTrue(TIMEOUT, node.running().isReady())).isTrue();
        sellUntilTheQuota(settings);
        assertThat(Poll.untilTrue(TIMEOUT, () -> target.toFile().list().length > 0)).isTrue();
      } finally {
        node.stop();
      }
    } finally {
      sandbox.close();
    }
  }

  private void sellUntilTheQuota(NodeSettings settings) {
    var buyer = settings.operator().email();
    String[] login = {
      "login", "--email", buyer, "--password-file", settings.operator().passwordFile().toString()
    };
    assertThat(Poll.untilTrue(TIMEOUT, () -> cli.run("", login).code() == 0)).isTrue();
    usher("venue import conf/venues/playhouse.json");
    usher(
        "event create hamlet --venue playhouse --name Hamlet --start 2041-03-01T20:00 --price 45"
            + " --publish");
    usher("book hamlet --best 1 --test-card ok");
    assertThat(mailboxes.await(buyer, "tickets").text())
        .contains(settings.web().publicUrl().orElseThrow());
    assertThat(doctor())
        .contains("MAIL_OK")
        .doesNotContain(
            "ADDRESS_MISSING", "ADDRESS_LINKS_DIFFER", "ADDRESS_PROXY_UNTRUSTED", "BACKUP_MISSING");

    relay.refuse(buyer, "550 5.4.5 daily quota used up");
    usher("book hamlet --best 1 --test-card ok");
    assertThat(Poll.untilTrue(TIMEOUT, () -> usher("mail status").contains("Mail has stopped")))
        .isTrue();
    assertThat(usher("mail status")).containsPattern("events/hamlet/bookings/\\w+  550 5.4.5");
    assertThat(doctor()).contains("MAIL_STOPPED").doesNotContain("MAIL_OK");
  }

  private String usher(String line) {
    var result = cli.run("", line.split(" "));
    assertThat(result.code()).as(result.err()).isZero();
    return result.out();
  }

  private String doctor() {
    return cli.run("", "doctor", "-o", "json").out();
  }

  private void mountSecrets(ClusterLayout provider, Path target) throws IOException {
    assertThat(Path.of("dist/kubernetes/statefulset.yaml"))
        .content()
        .contains("mountPath: /run/secrets/usher }", "mountPath: /run/secrets/usher-certs }");
    var secrets = Files.createDirectories(root.resolve("run/secrets/usher"));
    var contents =
        Map.of(
            "payment-key",
            provider.paymentKey(),
            "sheet.txt",
            RecoverySheet.create(target.toString(), "", "", "").text());
    var guide = Files.readString(Path.of("docs/operating/three-machines.md"));
    for (var name :
        Pattern.compile("--from-file=(\\S+)")
            .matcher(guide)
            .results()
            .map(found -> found.group(1))
            .toList()) {
      var file = Files.writeString(secrets.resolve(name), contents.getOrDefault(name, PASSWORD));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    }
    new TestCertificates(root.resolve("run/secrets/usher-certs")).issueForNode("usher-0");
    mailboxes.addLogin("usher", PASSWORD);
  }

  private NodeSettings settings(ClusterLayout provider) throws IOException {
    List<Integer> ports = FreePorts.take(4);
    var shipped =
        Files.readString(Path.of("dist/kubernetes/node.conf"))
            .replaceAll("\\{ id = usher-[12].*", "")
            .replaceAll("usher-0\\.usher-nodes\\.usher\\.svc|\\b0\\.0\\.0\\.0", "127.0.0.1")
            .replace("= /", "= \"" + root + "\"/")
            .replace("https://tickets.example.org", "https://127.0.0.1:" + ports.getFirst())
            .replace("\"smtp.example.org\", port = 587", "\"127.0.0.1\", port = " + relay.port());
    var local =
        """
        HOSTNAME = usher-0
        # A pod's ports have TLS by default, and those on loopback do not.
        usher.tls { client-port = on, operations-port = on }
        ports { client-port = %d, peer-port = %d, operations-port = %d, cluster-port = %d }
        usher.payment.base-url = "%s"
        """
            .formatted(
                ports.get(0),
                ports.get(1),
                ports.get(2),
                ports.get(3),
                NodeSettings.load(provider.nodes().getFirst().config()).payment().baseUrl());
    var settings = NodeSettings.load(Files.writeString(root.resolve("node.conf"), shipped + local));
    assertThat(List.of(settings.mail().destination(), settings.web().publicUrl().orElseThrow()))
        .as("the test calls no other machine")
        .allMatch(url -> url.contains("//127.0.0.1:"));
    return settings;
  }
}
