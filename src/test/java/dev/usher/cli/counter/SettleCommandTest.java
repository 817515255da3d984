package dev.usher.cli.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.auth.Role;
import dev.usher.cli.TestCli;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ticket costs 12.50, and a child's 10.00. */
class SettleCommandTest {
  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  private ApiScene things;
  private TestCli cli;

  @BeforeEach
  void openTheTill(@TempDir Path home) {
    ApiScene.prepare(edge);
    things = new ApiScene(edge);
    things.get("$shift");
    cli =
        new TestCli(home)
            .withEnvironment("USHER_NODES", "127.0.0.1:" + edge.server.address().getPort())
            .withEnvironment(
                "USHER_API_KEY",
                edge.accounts.addKey("office", Set.of(Role.BOX_OFFICE, Role.FINANCE), List.of()));
  }

  private String run(String line) {
    var ran = cli.run("", things.fill(line).split(" "));
    return ran.out() + ran.err();
  }

  @ParameterizedTest
  @CsvSource({
    "$invoice --cash, Received 12.50, Nothing is left",
    "$invoice --terminal 7 --amount 10, Received 10.00, Left to pay: 2.50",
    "$invoice --transfer --reference 7 --amount 20, Received 20.00, Owed to the buyer: 7.50",
    "$reservation --cash, Received 12.50, The tickets are issued",
    "$reservation --transfer --amount 10, Received 10.00, Left to pay: 2.50",
    "$openOrder --cash, Received 10.00, Nothing is left",
    "$owed --cash, Paid out 12.50, paid back 12.50",
    "$owed --voucher, Paid out 12.50, Voucher code"
  })
  void aRepetitionMovesNoMoney(String arguments, String moved, String result) {
    var line = "settle " + arguments + " --request-id once";

    var first = run(line);

    assertThat(first).startsWith(moved).contains(result);
    assertThat(run(line)).isEqualTo(first.replaceFirst(".*", "Nothing new was recorded."));
  }

  @Test
  void onlyTheNamedSeatsOfAReservationAreCollected() {
    var both =
        "parent: '$event' choice { $seats } customer { display_name: 'Erna' } request_id: 'r'";
    things.put("$both", things.field("clerk", "ReserveTickets name", both));
    var line = "settle $both --seats A2 --cash --request-id once";

    assertThat(run("settle $both --seats A2")).contains("12.50").doesNotContain("25.00");
    assertThat(run(line)).startsWith("Received 12.50");

    assertThat(run(line)).startsWith("Nothing new was recorded.");
    assertThat(run("tickets $both")).contains("A-2").doesNotContain("A-1");
  }

  @Test
  void aTicketIsAddedToAnInvoice() {
    assertThat(run("exchange $invoice --for $eventId --best 1 --add"))
        .startsWith("Added ")
        .contains("to pay 25.00 EUR", "The old codes stay valid.");
  }

  @Test
  void commandsReachTheTicketsThatWereAdded() {
    var seat =
        run("exchange $invoice --for $eventId --best 1 --add -o json")
            .replaceFirst("(?s).*\"newBooking\".*?\"(events/[^\"]+/seats/[^\"]+)\".*", "$1");

    assertThat(run("tickets $invoice").lines().filter(line -> line.contains(": valid"))).hasSize(2);
    assertThat(run("ticket reissue $invoice " + seat)).startsWith("Reissued: ");
    assertThat(run("return $invoice --all --reason ill")).startsWith("Returned ");
    assertThat(run("settle $invoice")).contains("value 0.00 EUR");
  }

  @Test
  void cancellingABookingCancelsTheTicketsThatWereAdded() {
    run("exchange $sale --for $eventId --best 1 --add --cash");

    assertThat(run("cancel $sale --reason ill")).contains("All tickets together: 25.00 EUR");
    assertThat(run("settle $sale")).contains("value 0.00 EUR");
  }

  @Test
  void anExchangeTakesTheTicketsThatWereAddedAndCanBeRepeated() {
    run("exchange $sale --for $eventId --seats A-7 --add --cash");
    var line = "exchange $sale --for $otherEvent --best 2 --request-id both";

    var first = run(line);

    assertThat(first).startsWith("Exchanged for ").contains("Old tickets: 25.00 EUR");
    assertThat(run(line)).isEqualTo(first);
    assertThat(run("cancel $sale --reason ill")).contains("name the new booking");
  }

  @Test
  void anExchangeOfAnAddedSeatLeavesTheOthers() {
    run("exchange $sale --for $eventId --seats A-7 --add --cash");

    assertThat(run("exchange $sale A-7 --for $otherEvent --best 1"))
        .contains("Old tickets: 12.50 EUR");
  }

  @Test
  void aBookingThatWasExchangedLeadsToItsTickets() {
    var moved =
        run("exchange $sale --for $otherEvent --best 1").strip().replaceFirst("(?s).* ", "");

    assertThat(run("cancel $sale --reason ill")).contains("name the new booking: " + moved);
    assertThat(run("return $sale --all --reason ill")).contains("name the new booking: " + moved);
  }

  @Test
  void aCheaperKindForAWholeNightNeedsNoOption() {
    things.get("$kind");
    run("exchange $sale --for $eventId --seats A-7 --add --cash");

    assertThat(run("counter correct-kind $sale A-6,A-7 --kind child --reason age"))
        .startsWith("The total is 20.00 EUR instead of 25.00 EUR.");
  }

  @Test
  void anInvoiceIsWrittenOffOnlyWithItsFlag() {
    var line = "settlement write-off $invoice --reason insolvent";

    assertThat(run(line)).doesNotContain("Written off");
    assertThat(run(line + " --invoice")).startsWith("Written off: ");
    assertThat(run("settle $invoice")).contains("of it bad debt 12.50 EUR");
  }

  @Test
  void optionsThatDoNotFitChangeNothing() {
    assertThat(run("settle $owed --cash --transfer")).contains("only one of");
    assertThat(run("settle $owed --amount 5")).contains("--amount needs");
    assertThat(run("settle $owed --cash --reference 7")).contains("--reference needs");
    assertThat(run("settle $owed --transfer --late why")).contains("--late needs");
    assertThat(run("settle $owed --cash --amount 5")).contains("is owed money");
    assertThat(run("settle $owed --cash --amount 5 --request-id new")).contains("12.50");
    run("settlement write-off $owed --reason gone");

    assertThat(run("settle $owed")).contains("(value 0.00 EUR, paid 12.50 EUR, owed 12.50 EUR)");
  }

  @Test
  void changesAreLeftToPayAndAClosedShiftTakesTheirMoney() {
    assertThat(run("counter correct-kind $childSale A-6 --kind full --reason adult --later"))
        .contains("Left to pay: 2.50 EUR");
    assertThat(run("exchange $childSale --for $eventId --best 2 --later"))
        .contains("to pay 15.00 EUR")
        .doesNotContain("Paid:");
    run("shift close --counted 35");

    assertThat(run("settle $childSale --cash")).contains("is closed");
    assertThat(run("settle $childSale --cash --late forgotten")).startsWith("Received 15.00 EUR");
    assertThat(run("settle $childSale --voucher")).contains("only for money that is owed");
  }
}
