package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.rpc.Code;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.ListTicketKeysResponse;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.booking.v1.TicketKey;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.ticket.TicketCode;
import dev.usher.ticket.TicketSigner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedeemTicketsTest {
  private static final String BOOKING = "events/hamlet/bookings/b1";

  @TempDir Path home;

  private TestCli.Result run(FakeNode node, String input, String... args) {
    return new TestCli(home, node).run(input, args);
  }

  /** Redeems every ticket except a-2. */
  private static Ticket answer(RedeemTicketRequest request) {
    if (request.getName().endsWith("/a-2")) {
      throw FakeNode.error(
          Code.FAILED_PRECONDITION, "TICKET_ALREADY_REDEEMED", "a-2 is already redeemed.");
    }
    return Ticket.newBuilder()
        .setName(request.getName())
        .setRedeemTime(Timestamp.newBuilder().setSeconds(1_767_225_600))
        .build();
  }

  private static FakeNode redeeming() throws IOException {
    return FakeNode.start(
        new Answering<>(BookingServiceGrpc.getRedeemTicketMethod(), RedeemTicketsTest::answer));
  }

  @Test
  void redeemsEachTicketWithItsOwnRequest() throws IOException {
    try (var node = redeeming()) {
      var ran = run(node, "", "redeem", BOOKING, "a-1", "a-3", "--request-id", "again");

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(ran.out()).contains("a-1: redeemed at ").contains("a-3: redeemed at ");
      assertThat(node.received())
          .extracting(request -> ((RedeemTicketRequest) request).getName())
          .containsExactly(BOOKING + "/tickets/a-1", BOOKING + "/tickets/a-3");
      assertThat(node.received())
          .extracting(request -> ((RedeemTicketRequest) request).getRequestId())
          .containsExactly("again/a-1", "again/a-3");
    }
  }

  @Test
  void redeemsScannedCodesForOneEvent() throws IOException {
    var first = "1A".repeat(75);
    var second = "1B".repeat(75);
    try (var node = redeeming()) {
      var ran = run(node, "", "redeem", first, second, "--event", "hamlet", "--request-id", "r");

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(node.received())
          .containsExactly(
              RedeemTicketRequest.newBuilder()
                  .setCode(first)
                  .setEvent("events/hamlet")
                  .setRequestId("r/1")
                  .build(),
              RedeemTicketRequest.newBuilder()
                  .setCode(second)
                  .setEvent("events/hamlet")
                  .setRequestId("r/2")
                  .build());
    }
  }

  @Test
  void aBookingWithoutSeatsIsAUsageError() {
    var ran = new TestCli(home).run("", "redeem", BOOKING);

    assertThat(ran.code()).isEqualTo(ExitCode.USAGE);
    assertThat(ran.err()).contains("missing seats");
  }

  @Test
  void verifiesACodeWithSavedKeysAndWithoutANode() throws IOException {
    var signer = TicketSigner.generate(new Random(1));
    var code = new TicketCode("hamlet", "b" + "0".repeat(32), "a-1").sign(signer);
    var keys =
        ListTicketKeysResponse.newBuilder()
            .addTicketKeys(
                TicketKey.newBuilder().setPublicKey(ByteString.copyFrom(signer.publicKey())))
            .build();
    var offline = new TestCli(home);
    assertThat(offline.run("", "ticket", "verify", code).err()).contains("run: usher ticket keys");
    try (var node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getListTicketKeysMethod(), request -> keys))) {
      assertThat(run(node, "", "ticket", "keys").code()).isEqualTo(ExitCode.OK);
    }

    var genuine = offline.run("", "ticket", "verify", code);
    var forged =
        offline.run("", "ticket", "verify", code.substring(0, 50) + "0" + code.substring(51));

    assertThat(genuine.code()).as(genuine.err()).isEqualTo(ExitCode.OK);
    assertThat(genuine.out()).startsWith("Genuine: hamlet, seat a-1");
    assertThat(forged.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(forged.err()).contains("not genuine");
    assertThat(offline.run("", "ticket", "verify", "HELLO").err()).contains("scan it again");
  }

  @Test
  void saysUntilWhenTicketsWithTheReplacedKeyAreValid() throws IOException {
    var oldKey =
        TicketKey.newBuilder().setExpireTime(Timestamp.newBuilder().setSeconds(1_900_000_000));
    var rotated =
        ListTicketKeysResponse.newBuilder()
            .addTicketKeys(TicketKey.getDefaultInstance())
            .addTicketKeys(oldKey)
            .build();
    var revoked = rotated.toBuilder().removeTicketKeys(1).build();
    try (var node =
        FakeNode.start(
            new Answering<>(
                BookingServiceGrpc.getRotateTicketKeyMethod(),
                request -> request.getRevokeOldKeys() ? revoked : rotated))) {
      assertThat(run(node, "", "ticket", "rotate-key").out()).contains("are valid until 2030-03-1");
      assertThat(run(node, "", "ticket", "rotate-key", "--revoke").out())
          .contains("no longer valid");
    }
  }

  @Test
  void showsTheCodesOfABooking() throws IOException {
    var booking =
        Booking.newBuilder()
            .addTickets(Ticket.newBuilder().setName(BOOKING + "/tickets/a-1").setCode("1ABC"))
            .build();
    try (var node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getGetBookingMethod(), request -> booking))) {
      assertThat(run(node, "", "tickets", BOOKING).out()).isEqualTo("a-1: valid\n1ABC\n");
    }
  }

  @Test
  void aTicketNamesItsSeatWithThePlansLabels() throws IOException {
    var booking = Booking.newBuilder().setName(BOOKING);
    var ticket = booking.addTicketsBuilder().setName(BOOKING + "/tickets/a-1").setCode("1ABC");
    ticket.getSeatBuilder().setSection("Hall").setRow("7").setRowLabel("Table 7").setNumber("1");
    try (var node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getGetBookingMethod(), get -> booking.build()))) {
      assertThat(run(node, "", "tickets", BOOKING).out())
          .isEqualTo("a-1: valid · Hall, Table 7, seat 1\n1ABC\n");
    }
  }

  @Test
  void stopsAtARejectedTicketAndPrintsTheRedeemedOnes() throws IOException {
    try (var node = redeeming()) {
      var ran = run(node, "", "redeem", BOOKING, "a-1", "a-2", "a-3", "-o", "json");

      assertThat(ran.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(ran.out()).startsWith("[").contains("tickets/a-1").doesNotContain("a-3");
      assertThat(ran.err()).startsWith("{").contains("TICKET_ALREADY_REDEEMED");
      assertThat(node.received()).hasSize(2);
    }
  }

  @Test
  void bookingsShowTheNumberOfRedeemedTickets() throws IOException {
    var booking =
        Booking.newBuilder()
            .setNumber("7KQ2-M9XD")
            .setName(BOOKING)
            .setState(Booking.State.STATE_CONFIRMED)
            .addTickets(Ticket.newBuilder().setRedeemTime(Timestamp.getDefaultInstance()))
            .addTickets(Ticket.getDefaultInstance());
    var answer = ListBookingsResponse.newBuilder().addBookings(booking).build();
    try (var node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getListBookingsMethod(), request -> answer))) {
      assertThat(run(node, "", "bookings").out()).contains("confirmed, 1 redeemed", "7KQ2-M9XD");
    }
  }

  @Test
  void registersAnAccountWithRoles() throws IOException {
    var user = User.newBuilder().setName("users/u1").build();
    try (var node =
        FakeNode.start(new Answering<>(AuthServiceGrpc.getCreateUserMethod(), request -> user))) {
      var ran =
          run(
              node,
              "correct horse\n",
              "register",
              "--email",
              "gate@example.org",
              "--role",
              "gate,box-office",
              "--password-file",
              "-");

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(((CreateUserRequest) node.received().getFirst()).getUser().getRolesList())
          .containsExactly(Role.ROLE_GATE, Role.ROLE_BOX_OFFICE);
    }
  }
}
