package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingLine;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.Credit;
import dev.usher.api.booking.v1.CreditTicketsRequest;
import dev.usher.api.booking.v1.CreditTicketsResponse;
import dev.usher.api.booking.v1.ReceiptSummary;
import dev.usher.api.booking.v1.Refund;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.ReturnTicketsResponse;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Amounts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreditCommandsTest {
  private static final String NAME = "events/hamlet/bookings/b1";
  private static final String SEATS = "events/hamlet/seats/";

  private static final Booking BOOKING =
      Booking.newBuilder()
          .setName(NAME)
          .setState(Booking.State.STATE_CONFIRMED)
          .addSeats(SEATS + "a-1")
          .setTotal(eur("67"))
          .setCaptured(eur("67"))
          .addLines(
              BookingLine.newBuilder()
                  .setSold(
                      TicketPrice.newBuilder()
                          .setSeat(SEATS + "a-2")
                          .setKindId("full")
                          .setPrice(eur("33.50"))
                          .setFee(eur("1.50")))
                  .setCredited(eur("32"))
                  .setReturned(true))
          .addReceipts(ReceiptSummary.newBuilder().setNumber("A-000001").setAmount(eur("67")))
          .addRefunds(
              Refund.newBuilder()
                  .setNumber(3)
                  .setAmount(eur("32"))
                  .setState(Refund.State.STATE_MADE))
          .build();

  @TempDir Path home;
  private FakeNode node;

  private static Money eur(String amount) {
    return Amounts.parse(amount, "EUR");
  }

  private static Credit.Builder credit(String amount, String refund, String keptFee) {
    return Credit.newBuilder()
        .setAmount(eur(amount))
        .setRefund(eur(refund))
        .setKeptFee(eur(keptFee));
  }

  @BeforeEach
  void start() throws IOException {
    node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getGetBookingMethod(), request -> BOOKING),
            new Answering<>(
                BookingServiceGrpc.getReturnTicketsMethod(),
                request ->
                    ReturnTicketsResponse.newBuilder()
                        .setBooking(BOOKING)
                        .setCredit(
                            credit("32", "32", "1.50")
                                .addAllSeats(request.getSeatsList())
                                .setCreditNote(request.getValidateOnly() ? "" : "A-000002"))
                        .build()),
            new Answering<>(
                BookingServiceGrpc.getCreditTicketsMethod(),
                request ->
                    CreditTicketsResponse.newBuilder()
                        .setBooking(BOOKING)
                        .setCredit(credit("5", "2", "0").addSeats(SEATS + "a-1"))
                        .build()));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private TestCli.Result run(String line) {
    return new TestCli(home, node).run("", line.replace("BOOKING", NAME).split(" "));
  }

  @Test
  void aReturnPrintsItsSeatsTheSumTheFeeAndWhatIsLeft() {
    var ran = run("return BOOKING a-2");

    assertThat(ran.out().lines())
        .as(ran.err())
        .containsExactly(
            "Returned a-2 of " + NAME,
            "Refund: 32.00 EUR",
            "Fee kept: 1.50 EUR",
            "Credit note: A-000002",
            "Booking: confirmed, 1 returned; seats a-1");
  }

  @Test
  void aDryRunOnlyValidates() {
    var ran = run("return BOOKING a-1,a-2 a-3 --dry-run");

    assertThat(ran.out()).startsWith("Would return a-1, a-2, a-3").contains("Nothing was changed.");
    assertThat(((ReturnTicketsRequest) node.received().getLast()).getValidateOnly()).isTrue();
  }

  @Test
  void aCreditIsInTheBookingsCurrencyAndSaysWhyLessGoesBack() {
    var ran = run("credit BOOKING --amount 5 --reason view");

    assertThat(((CreditTicketsRequest) node.received().getLast()).getAmount()).isEqualTo(eur("5"));
    assertThat(ran.out())
        .startsWith("Credited 5.00 EUR each for a-1")
        .contains("Refund: 2.00 EUR of 5.00 EUR; the rest has gone back before");
  }

  @ParameterizedTest
  @CsvSource({
    "return BOOKING,--all",
    "return BOOKING a-1 --all,--all",
    "credit BOOKING --reason view,--full",
    "credit BOOKING --reason view --full --amount 5,--full",
    "credit BOOKING --reason view --amount five,five"
  })
  void anUnclearCommandMovesNoMoney(String line, String hint) {
    var ran = run(line);

    assertThat(ran.code()).isEqualTo(ExitCode.USAGE);
    assertThat(ran.err()).contains(hint);
    assertThat(node.received())
        .noneMatch(
            sent -> sent instanceof ReturnTicketsRequest || sent instanceof CreditTicketsRequest);
  }

  @Test
  void ticketsShowsPricesReceiptsAndRefunds() {
    assertThat(run("tickets BOOKING --prices").out())
        .containsPattern("a-2 +full +33.50 EUR +1.50 EUR +32.00 EUR +yes")
        .contains("Receipt A-000001: 67.00 EUR", "Refund 3: 32.00 EUR, made");
  }
}
