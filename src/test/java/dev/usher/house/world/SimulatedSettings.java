package dev.usher.house.world;

import dev.usher.node.settings.NodeSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The settings of the three nodes: the shipped ones, with two seat groups and a provider's rates.
 */
final class SimulatedSettings {
  static final String OPERATOR_PASSWORD = "the first operator of a simulation";
  static final String PAYMENT_KEY = "sk_test_of_a_simulation";
  static final String WEBHOOK_SECRET = "whsec_of_a_simulation";

  private static final String FILE =
      """
      usher {
        node { id = node-%1$d, data-dir = "%2$s" }
        cluster.nodes = [%3$s]
        groups.seats = 2
        auth.operator-password-file = "%2$s/operator-password"
        payment {
          secret-key-file = "%2$s/payment-key"
          webhook-secret-file = "%2$s/webhook-secret"
          requests-per-second = 6
          total-requests-per-second = 25
          ways = [card, paypal, klarna, ideal, bancontact]
          refund-periods.ideal = 4 days
        }
        mail.from = "tickets@example.org"
        chat.zone = "Europe/Amsterdam"
      }
      """;

  private static final String MEMBER =
      "{ id = node-%1$d, host = \"127.0.0.1\", client-port = 710%1$d, peer-port = 720%1$d,"
          + " operations-port = 730%1$d, cluster-port = 740%1$d }";

  /** No port is ever bound. */
  static final List<NodeSettings> NODES = write();

  private SimulatedSettings() {}

  private static List<NodeSettings> write() {
    try {
      var directory = Files.createTempDirectory("usher-house-");
      directory.toFile().deleteOnExit();
      write(directory.resolve("operator-password"), OPERATOR_PASSWORD);
      write(directory.resolve("payment-key"), PAYMENT_KEY);
      write(directory.resolve("webhook-secret"), WEBHOOK_SECRET);
      var numbers = List.of(1, 2, 3);
      var members = numbers.stream().map(MEMBER::formatted).collect(Collectors.joining(","));
      var nodes = new ArrayList<NodeSettings>();
      for (int number : numbers) {
        var text = FILE.formatted(number, directory, members);
        nodes.add(NodeSettings.load(write(directory.resolve(number + ".conf"), text)));
      }
      return List.copyOf(nodes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path write(Path file, String text) throws IOException {
    Files.writeString(file, text).toFile().deleteOnExit();
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }
}
