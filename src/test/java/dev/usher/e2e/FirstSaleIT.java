package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.DocumentedCommand;
import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual's tutorial. */
@OnOneNode
class FirstSaleIT {
  @Test
  void theTutorialSellsTwoSeats(EndToEndFixture fixture, @TempDir Path home) throws IOException {
    var cli =
        new TestCli(home)
            .withEnvironment("USHER_NODES", fixture.node("node-1").clientAddress().toString());
    var passwordFile = fixture.cluster().layout().operatorPasswordFile().toString();
    var outputs = new HashMap<String, String>();

    for (var command : DocumentedCommand.examples(Path.of("docs/start/first-sale.md"))) {
      var arguments =
          command.arguments().stream()
              .map(word -> word.replace("data/secrets/operator-password", passwordFile))
              .toArray(String[]::new);
      var result = cli.run("", arguments);
      assertThat(result.code()).as("%s: %s", command, result.err()).isEqualTo(ExitCode.OK);
      outputs.put(arguments[0], result.out());
    }

    assertThat(outputs.get("book")).contains("confirmed", "90.00 EUR");
    assertThat(outputs.get("report")).contains("90.00");
  }
}
