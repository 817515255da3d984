package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.cli.TestCli;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Amounts;
import dev.usher.tools.scenario.OrganizerClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A buyer's commands, without a terminal, against real nodes and the payment sandbox. */
@OnOneNode
class BuyerCommandsIT {
  private static final String BOOK_WITH_BANK =
      "book cli-paid --best 2 --test-card three-d-secure --attended --timeout 6";

  @TempDir private Path home;
  private String nodes = "";

  @BeforeAll
  static void publish(EndToEndFixture fixture) throws IOException {
    var organizer = new OrganizerClient(fixture.sale().operator());
    var venue =
        organizer.importVenue("cli", Files.readAllBytes(Path.of("conf/venues/playhouse.json")));
    var start = Instant.now().plus(Duration.ofDays(30));
    organizer.publish("cli-paid", "Woyzeck", venue, Amounts.parse("45", "EUR"), start);
    organizer.publish("cli-free", "Rehearsal", venue, Amounts.parse("0", "EUR"), start);
  }

  @BeforeEach
  void logIn(EndToEndFixture fixture) throws IOException {
    nodes = fixture.node("node-1").clientAddress().toString();
    var password = Files.writeString(home.resolve("password"), UUID.randomUUID().toString());
    var account = " --email " + UUID.randomUUID() + "@example.org --password-file " + password;
    succeed("register --name Buyer" + account);
    succeed("login" + account);
  }

  @Test
  void aCardThatNeedsAuthenticationIsChargedOnceTheBankApproves() throws Exception {
    var waiting = run(BOOK_WITH_BANK + " --request-id r1 -o json");

    assertThat(waiting.code()).as(waiting.err()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(waiting.err()).contains(json(waiting.out()).path("nextActionUri").asText("none"));
    assertThat(succeed("bookings")).contains("authorizing");
    assertThat(json(succeed("bookings -o json"))).isEmpty();
    assertThat(succeed("holds")).containsPattern("\\d+ min +authorizing");

    assertThat(succeed("tickets " + json(waiting.out()).path("name").asText()))
        .contains("No tickets", "authorizing");

    approve(waiting.err());
    var done =
        repeatUntil(BOOK_WITH_BANK + " --request-id r1", ran -> ran.code() != ExitCode.UNAVAILABLE);
    assertThat(done.out()).as(done.err()).contains("confirmed", "90.00 EUR");
    var hold = json(succeed("bookings -o json")).path(0).path("hold").asText();
    var late = run("release " + hold);
    assertThat(late.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(late.err()).contains("was booked");
  }

  @Test
  void anUnfinishedPaymentIsEndedAndItsHoldGivenBack() throws IOException {
    var waiting = json(run(BOOK_WITH_BANK + " -o json").out());

    assertThat(succeed("cancel --unfinished-only " + waiting.path("name").asText()))
        .startsWith("cancelled");
    assertThat(succeed("bookings --unfinished")).contains("no unfinished payments");
    assertThat(succeed("release " + json(succeed("holds -o json")).path(0).path("name").asText()))
        .contains("Nothing is charged");
    assertThat(succeed("holds")).contains("No holds");
  }

  @Test
  void onlyFreeTicketsNeedNoCard() {
    assertThat(succeed("book cli-free --best 1")).contains("confirmed", "for free");
    assertThat(run("book cli-paid --best 1").code()).isEqualTo(ExitCode.USAGE);
    assertThat(succeed("holds")).contains("No holds");
  }

  private TestCli.Result run(String commandLine) {
    return new TestCli(home).withEnvironment("USHER_NODES", nodes).run("", commandLine.split(" "));
  }

  private String succeed(String commandLine) {
    var ran = run(commandLine);
    assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
    return ran.out();
  }

  private TestCli.Result repeatUntil(String commandLine, Predicate<TestCli.Result> done) {
    var deadline = Instant.now().plusSeconds(60);
    var ran = run(commandLine);
    while (!done.test(ran) && Instant.now().isBefore(deadline)) {
      ran = run(commandLine);
    }
    return ran;
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text);
  }

  private static void approve(String output) throws IOException, InterruptedException {
    var address = Pattern.compile("http\\S+").matcher(output);
    assertThat(address.find()).as(output).isTrue();
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create(address.group()))
              .POST(BodyPublishers.ofString("answer=approve"));
      http.send(request.build(), BodyHandlers.discarding());
    }
  }
}
