package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.rpc.Code;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.payment.v1.ListPaymentMethodsResponse;
import dev.usher.api.payment.v1.PaymentMethod;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.FreePorts;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsherCliTest {
  @TempDir Path home;

  private TestCli.Result run(FakeNode node, String... args) {
    return new TestCli(home, node).run("", args);
  }

  private TestCli.Result run(String... args) {
    return new TestCli(home).run("", args);
  }

  private static <Q extends Message, A extends Message> Answering<Q, A> refusal(
      MethodDescriptor<Q, A> rpc, Code code, String reason) {
    return new Answering<>(
        rpc,
        request -> {
          throw FakeNode.error(code, reason, "server message");
        });
  }

  @ParameterizedTest
  @CsvSource({
    "help, --help",
    "help book, book --help",
    "help book hamlet, book --help",
    "help cluster, cluster --help",
    "help cluster status, cluster status --help",
    "help evnts, evnts",
    "help cluster statsu, cluster statsu"
  })
  void helpAnswersAsTheOptionDoesAndRunsNothing(String line, String same) {
    assertThat(run(line.split(" ", -1))).isEqualTo(run(same.split(" ", -1)));
  }

  @Test
  void suggestsACommandForAMistypedOne() {
    var ran = run("evnts");
    assertThat(ran.code()).isEqualTo(ExitCode.USAGE);
    assertThat(ran.err()).contains("'evnts'").contains("Did you mean").contains("usher events");
    assertThat(ran.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "book hamlet --test-card ok",
        "book hamlet --seats a --hold h --test-card ok",
        "book hamlet --seats a --test-card gold",
        "cancel b1",
        "redeem b1 a-1",
        "redeem events/hamlet/bookings/b1",
        "register --email a@example.org --role king",
        "events --nodes nonsense",
        "events --timeout 0",
        "event create x --venue v --name n --start soon --price 1",
        "event create x --venue v --name n --start 2027-03-01T20:00 --price one",
        "venue import no-such-file.json",
        "login",
        "payment-method",
        "payment-method delete",
        "cluster",
        "cluster transfer",
        "cluster watch --count 0",
        "snapshot save",
        "snapshot save x.usnap --offline",
        "snapshot inspect",
        "snapshot restore x.usnap",
        "snapshot restore x.usnap --config no-such-file.conf",
      })
  void rejectsInvalidCommandLines(String line) {
    var ran = run(line.split(" "));
    assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.USAGE);
    assertThat(ran.err()).isNotBlank();
    assertThat(ran.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nodes start",
        "nodes status",
        "nodes stop",
        "cluster status",
        "cluster transfer",
        "cluster verify",
        "cluster watch",
        "snapshot save",
        "snapshot inspect",
        "snapshot restore",
        "audit verify",
        "register",
        "login",
        "logout",
        "user list",
        "user show",
        "user roles",
        "user disable",
        "user enable",
        "user change-password",
        "user reset-password",
        "user sessions",
        "user end-sessions",
        "user enable-totp",
        "user disable-totp",
        "user erase",
        "venue import",
        "event create",
        "event publish",
        "events",
        "seats",
        "hold",
        "book",
        "bookings",
        "cancel",
        "return",
        "credit",
        "redeem",
        "payment-methods",
        "payment-method delete",
        "chat",
      })
  void everyCommandHasHelp(String command) {
    var ran = run((command + " --help").strip().split(" "));
    assertThat(ran.code()).isEqualTo(ExitCode.OK);
    assertThat(ran.out()).contains("Usage: usher");
    assertThat(ran.out()).as("a header").doesNotStartWith("Usage");
  }

  @ParameterizedTest
  @CsvSource({
    "FAILED_PRECONDITION,SEAT_UNAVAILABLE,3",
    "FAILED_PRECONDITION,PAYMENT_DECLINED,3",
    "RESOURCE_EXHAUSTED,SEAT_LIMIT_PER_BOOKING,3",
    "RESOURCE_EXHAUSTED,PAYMENT_METHOD_LIMIT,3",
    "ALREADY_EXISTS,USER_EXISTS,3",
    "NOT_FOUND,RESOURCE_NOT_FOUND,3",
    "INVALID_ARGUMENT,REQUEST_ID_REUSED,2",
    "UNAUTHENTICATED,SESSION_EXPIRED,5",
    "PERMISSION_DENIED,ROLE_REQUIRED,5",
    "RESOURCE_EXHAUSTED,LOGIN_THROTTLED,5",
    "UNAVAILABLE,NO_LEADER,4",
    "RESOURCE_EXHAUSTED,OVERLOADED,4",
    "INTERNAL,BROKEN,1",
  })
  @Tag("slow")
  void mapsErrorReasonsToExitCodes(String code, String reason, int exitCode) throws IOException {
    try (var node =
        FakeNode.start(
            refusal(CatalogServiceGrpc.getListEventsMethod(), Code.valueOf(code), reason))) {
      var ran = run(node, "events", "--timeout", "600");
      assertThat(ran.code()).isEqualTo(exitCode);
      assertThat(ran.err()).contains(reason + ": ").contains("server message");
      assertThat(ran.out()).isEmpty();
    }
  }

  @Test
  void printsErrorsAsJsonOnStandardError() throws IOException {
    try (var node =
        FakeNode.start(
            refusal(
                CatalogServiceGrpc.getListEventsMethod(),
                Code.FAILED_PRECONDITION,
                "SEAT_UNAVAILABLE"))) {
      var ran = run(node, "events", "-o", "json");
      assertThat(ran.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(ran.err())
          .startsWith("{")
          .contains("\"reason\" : \"SEAT_UNAVAILABLE\"")
          .contains("\"nextStep\" : \"Choose another seat");
    }
  }

  @Test
  void aNextStepNamesTheEventOfTheCommand() throws IOException {
    try (var node =
        FakeNode.start(
            refusal(
                CatalogServiceGrpc.getGetEventMethod(),
                Code.FAILED_PRECONDITION,
                "SEAT_UNAVAILABLE"))) {
      assertThat(run(node, "event", "show", "hamlet").err()).contains("usher seats hamlet\n");
      assertThat(run(node, "event", "show", "hamlet", "-o", "json").err())
          .contains("usher seats EVENT");
    }
  }

  @ParameterizedTest
  @CsvSource({"cluster help, cluster --help", "event help create, event create --help"})
  void helpMayFollowTheNameOfAGroup(String typed, String same) {
    var ran = run(typed.split(" ", -1));

    assertThat(ran.code()).isEqualTo(ExitCode.OK);
    assertThat(ran.out()).isEqualTo(run(same.split(" ", -1)).out()).contains("Usage");
  }

  @ParameterizedTest
  @CsvSource({"booking -h, booking, bookings", "cluster statsu --help, statsu, status"})
  void helpForAnUnknownCommandSaysSo(String typed, String unknown, String meant) {
    var ran = run(typed.split(" ", -1));

    assertThat(ran.code()).isEqualTo(ExitCode.OK);
    assertThat(ran.err()).contains("unknown command '" + unknown + "'", meant);
    assertThat(ran.out()).contains("Usage");
  }

  @Test
  void namesTheNodeThatDoesNotAnswerAndAdvisesNoLocalClusterForItsAddress() throws IOException {
    int port = FreePorts.take(1).getFirst();
    var ran = run("events", "--timeout", "1", "--nodes", "127.0.0.1:" + port);
    assertThat(ran.code()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(ran.err()).contains("127.0.0.1:" + port, "→ ").doesNotContain("usher nodes start");
  }

  @Test
  void listsEventsAsTableOrJson() throws IOException {
    var event =
        Event.newBuilder()
            .setName("events/hamlet")
            .setDisplayName("Hamlet")
            .setCity("Delft")
            .setVenueDisplayName("Playhouse")
            .setSeatCount(120)
            .setFreeSeatCount(119)
            .setState(Event.State.STATE_PUBLISHED)
            .build();
    try (var node =
        FakeNode.start(
            new Answering<>(
                CatalogServiceGrpc.getListEventsMethod(),
                request -> ListEventsResponse.newBuilder().addEvents(event).build()))) {
      assertThat(run(node, "events").out())
          .startsWith("EVENT ")
          .contains("hamlet  Hamlet  Playhouse, Delft")
          .contains("119    120  published");
      assertThat(run(node, "-o", "json", "events").out())
          .as("the option may stand before the command")
          .isEqualTo(run(node, "events", "-o", "json").out());
      assertThat(run(node, "-o", "json", "events", "-o", "table").out()).doesNotStartWith("{");
      assertThat(run(node, "events", "-o", "json").out())
          .startsWith("[")
          .contains("\"name\": \"events/hamlet\"")
          .contains("\"freeSeatCount\": 119");
    }
  }

  @Test
  void savesTheSessionWithoutPrintingItsToken() throws IOException {
    var session =
        Session.newBuilder().setName("users/u1/sessions/s1").setToken("very-secret").build();
    try (var node =
        FakeNode.start(
            new Answering<>(AuthServiceGrpc.getCreateSessionMethod(), request -> session),
            new Answering<>(
                AuthServiceGrpc.getDeleteSessionMethod(),
                request -> com.google.protobuf.Empty.getDefaultInstance()))) {
      var ran =
          new TestCli(home, node)
              .run(
                  "correct horse\n", "login", "--email", "ada@example.com", "--password-file", "-");
      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(ran.out()).contains("ada@example.com").doesNotContain("very-secret");
      Path kept = home.resolve("session.json");
      assertThat(kept).content().contains("very-secret").doesNotContain("correct horse");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kept)))
          .isEqualTo("rw-------");
      assertThat(run(node, "logout").code()).isEqualTo(ExitCode.OK);
      assertThat(kept).doesNotExist();
    }
  }

  @Test
  void booksWithATestCardAndFullSeatNames() throws IOException {
    var booked =
        Booking.newBuilder()
            .setName("events/hamlet/bookings/b1")
            .setState(Booking.State.STATE_CONFIRMED)
            .addSeats("events/hamlet/seats/a-1")
            .build();
    try (var node =
        FakeNode.start(
            new Answering<>(
                PaymentServiceGrpc.getListPaymentMethodsMethod(),
                request -> ListPaymentMethodsResponse.getDefaultInstance()),
            new Answering<>(
                PaymentServiceGrpc.getCreatePaymentMethodMethod(),
                request -> PaymentMethod.newBuilder().setName("paymentMethods/pm_1").build()),
            new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), request -> booked))) {
      var ran = run(node, "book", "hamlet", "--seats", "a-1,a-2", "--test-card", "ok");
      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(ran.out()).startsWith("confirmed: a-1");
      var request = (CreateBookingRequest) node.received().getLast();
      assertThat(request.getBooking().getSeatsList())
          .containsExactly("events/hamlet/seats/a-1", "events/hamlet/seats/a-2");
      assertThat(request.getPaymentMethod()).isEqualTo("paymentMethods/pm_1");
      assertThat(request.getRequestId()).isNotEmpty();
    }
  }

  @Test
  void explainsHowToRetryAfterAnUnknownPayment() throws IOException {
    var unknown = Booking.newBuilder().setState(Booking.State.STATE_PAYMENT_UNKNOWN).build();
    try (var node =
        FakeNode.start(
            new Answering<>(BookingServiceGrpc.getCreateBookingMethod(), request -> unknown))) {
      var ran =
          run(
              node,
              "book",
              "hamlet",
              "--seats",
              "a-1",
              "--payment-method",
              "pm_1",
              "--request-id",
              "again-1");
      assertThat(ran.code()).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(ran.err()).contains("--request-id again-1");
    }
  }
}
