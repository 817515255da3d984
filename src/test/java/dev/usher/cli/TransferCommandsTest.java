package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ReissueTicketRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferCommandsTest {
  private static final String NAME = "events/hamlet/bookings/b1";
  private static final Booking BOOKING =
      Booking.newBuilder()
          .setName(NAME)
          .setState(Booking.State.STATE_CONFIRMED)
          .addTickets(Ticket.newBuilder().setName(NAME + "/tickets/a-1").setCode("CODE"))
          .addTickets(
              Ticket.newBuilder()
                  .setName(NAME + "/tickets/a-2")
                  .setTransferred(true)
                  .setRecipientEmail("sam@example.org"))
          .build();

  private final AtomicReference<TransferTicketRequest> transfer = new AtomicReference<>();
  private final AtomicReference<ReissueTicketRequest> reissue = new AtomicReference<>();
  @TempDir Path home;
  private FakeNode node;

  private static <T> Booking note(AtomicReference<T> last, T request) {
    last.set(request);
    return BOOKING;
  }

  @BeforeEach
  void start() throws IOException {
    node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getGetBookingMethod(), request -> BOOKING),
            new Answering<>(BookingServiceGrpc.getTransferTicketMethod(), in -> note(transfer, in)),
            new Answering<>(BookingServiceGrpc.getReissueTicketMethod(), in -> note(reissue, in)));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String run(String line) {
    var ran = new TestCli(home, node).run("", line.replace("BOOKING", NAME).split(" "));
    return ran.out() + ran.err();
  }

  @Test
  void aTransferSaysWhatWentWhere() {
    assertThat(run("transfer BOOKING a-2 --to sam@example.org --language de"))
        .contains("Sent to sam@example.org: a-2. The old codes no longer admit.");
    assertThat(transfer.get().getSeatsList()).containsExactly("events/hamlet/seats/a-2");
    assertThat(transfer.get().getLanguage()).isEqualTo("de");
  }

  @Test
  void aSentTicketIsListedWithoutACode() {
    assertThat(run("tickets BOOKING").lines())
        .containsExactly("a-1: valid", "CODE", "a-2: sent to sam@example.org, valid");
  }

  @Test
  void aReissueCanUndoATransfer() {
    assertThat(run("ticket reissue BOOKING a-2 --to-buyer")).contains("Back with the buyer: a-2.");
    assertThat(reissue.get().getToBuyer()).isTrue();
  }
}
