package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.DocumentedCommand;
import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the manual's tutorial, and then those of the README and the API guide. */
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
    theReadmeShowsARealAnswer(cli);
    theApiGuideBooksWatchesAndChats(fixture, home);
  }

  private static void theReadmeShowsARealAnswer(TestCli cli) throws IOException {
    var example =
        Pattern.compile("\\$ usher (book .+)\n +(.+)")
            .matcher(Files.readString(Path.of("README.md")));
    assertThat(example.find()).isTrue();

    var answer = cli.run("", example.group(1).split(" ", -1)).out();

    var id = "[0-9a-f]{33}";
    assertThat(answer.replaceAll(id, "ID"))
        .startsWith(example.group(2).replaceAll(id, "ID") + "\n");
  }

  private static void theApiGuideBooksWatchesAndChats(EndToEndFixture fixture, Path home)
      throws IOException {
    assumeTrue(Bash.succeeds("command -v grpcurl && command -v jq"), "needs grpcurl and jq");
    var script =
        Stream.of(Files.readString(Path.of("docs/guides/api.md")).split("\n\n"))
            .filter(block -> block.startsWith("    ") && block.contains("grpcurl"))
            .collect(Collectors.joining("\n"))
            .replace("127.0.0.1:7101", fixture.node("node-1").clientAddress().toString())
            .replace(
                "data/secrets/operator-password",
                fixture.cluster().layout().operatorPasswordFile().toString())
            .replace("grpcurl", "grpcurl -max-time " + EndToEndFixture.TIMEOUT.toSeconds())
            // The reader ends the watch with Ctrl-C, and this test ends it after the snapshot.
            .replace(
                "/WatchSeats", "/WatchSeats > watch & grep -m 1 snapshot watch; kill $! || true");

    assertThat(Bash.run(home, "mkfifo watch\n" + script))
        .contains(
            "\"state\": \"STATE_CONFIRMED\"",
            "message CreateBookingRequest",
            "\"snapshot\": true",
            "45.00");
  }
}
