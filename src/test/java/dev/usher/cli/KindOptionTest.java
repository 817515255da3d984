package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.TicketPrice;
import dev.usher.api.booking.v1.UpdateHoldRequest;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Amounts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KindOptionTest {
  private static final String SEAT = "events/hamlet/seats/a-1";
  private static final Hold REDUCED =
      Hold.newBuilder()
          .setName("events/hamlet/holds/h1")
          .setState(Hold.State.STATE_ACTIVE)
          .addSeats(SEAT)
          .addTicketPrices(
              TicketPrice.newBuilder()
                  .setSeat(SEAT)
                  .setKindId("reduced")
                  .setKindDisplayName("Reduced")
                  .setNeedsProof(true)
                  .setPrice(Amounts.parse("23.50", "EUR")))
          .build();

  @TempDir private Path home;

  @AutoClose
  private final FakeNode node =
      FakeNode.start(
          new Answering<>(BookingServiceGrpc.getCreateHoldMethod(), request -> REDUCED),
          new Answering<>(BookingServiceGrpc.getGetHoldMethod(), request -> REDUCED),
          new Answering<>(BookingServiceGrpc.getUpdateHoldMethod(), request -> REDUCED),
          new Answering<>(
              BookingServiceGrpc.getCreateBookingMethod(),
              request -> Booking.newBuilder().setState(Booking.State.STATE_CONFIRMED).build()));

  KindOptionTest() throws IOException {}

  private TestCli.Result run(String commandLine) {
    return new TestCli(home, node).run("", commandLine.split(" "));
  }

  @Test
  void oneKindIsForAllSeatsAndTheHoldShowsItsPrices() {
    var ran = run("hold hamlet --best 2 --kind reduced");

    assertThat(((CreateHoldRequest) node.received().getLast()).getKindIdsList())
        .containsExactly("reduced", "reduced");
    assertThat(ran.out()).contains("a-1: reduced, 23.50 EUR, with a proof at the door");
  }

  @Test
  void severalKindsAreOneForEachSeat() {
    var wrong = run("book hamlet --seats a-1,a-2,a-3 --kind full,reduced --payment-method pm_1");
    assertThat(wrong.code()).isEqualTo(ExitCode.USAGE);
    assertThat(wrong.err()).contains("2 kinds for 3 seats");

    run("book hamlet --seats a-2,a-1 --kind full,reduced --payment-method pm_1");

    assertThat(((CreateBookingRequest) node.received().getLast()).getKindIdsList())
        .containsExactly("full", "reduced");
  }

  @Test
  void aHoldIsUpdatedBeforeItIsBookedUnlessItHasTheKinds() {
    run("book hamlet --hold h1 --kind reduced --payment-method pm_1");
    assertThat(node.received()).noneMatch(UpdateHoldRequest.class::isInstance);

    run("book hamlet --hold h1 --kind child --payment-method pm_1");

    var update = (UpdateHoldRequest) node.received().reversed().get(1);
    assertThat(update.getKindIdsList()).containsExactly("child");
  }
}
