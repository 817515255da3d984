package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.proto.AddPaymentMethod;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Events like "show", with seats a-1 to a-5 at 2500 each and f-1 free of charge, and its buyers.
 */
public final class BookingTestData {
  static final String EVENT = "show";
  static final long PRICE = 2500;
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private BookingTestData() {}

  public static void openSale(SeatGroups seats, String eventId) {
    openSale(seats, eventId, LocalReplica.START_MS);
  }

  /** Opens the sale of an event that starts 30 days after the log time {@code nowMs}. */
  public static void openSale(SeatGroups seats, String eventId, long nowMs) {
    openSale(seats, eventId, nowMs, 5, 4);
  }

  /** Opens the sale of an event whose row has the seats a-1 to a-{@code seatCount}. */
  static void openSale(
      SeatGroups seats, String eventId, long nowMs, int seatCount, int seatsPerBooking) {
    var plan = Plan.newBuilder().addCategories("A").addCategories("Free");
    for (int number = 1; number <= seatCount; number++) {
      plan.addSeats(PlanSeat.newBuilder().setSeatId("a-" + number).setRow("a").setCategory("A"));
    }
    plan.addSeats(PlanSeat.newBuilder().setSeatId("f-1").setRow("f").setCategory("Free"));
    var event =
        CreateEvent.newBuilder()
            .setEventId(eventId)
            .setDisplayName("Show")
            .setVenueId("hall")
            .setVenueDisplayName("Hall")
            .setStartTimeMillis(nowMs + 30L * 86_400_000)
            .setCurrency("EUR")
            .addPrices(PriceRecord.newBuilder().setCategory("A").setPriceMinor(PRICE))
            .addPrices(PriceRecord.newBuilder().setCategory("Free").setPriceMinor(0))
            .setSeatLimitPerBooking(seatsPerBooking)
            .setPlan(plan);
    propose(seats, "create", SeatCommand.newBuilder().setCreateEvent(event).build());
    propose(
        seats,
        "publish",
        SeatCommand.newBuilder()
            .setPublishEvent(PublishEvent.newBuilder().setEventId(eventId))
            .build());
  }

  public static void propose(SeatGroups seats, String key, SeatCommand command) {
    assertThat(await(seats.propose(key, command, TIMEOUT))).isInstanceOf(SeatOutcome.Applied.class);
  }

  public static void user(AccountDirectoryClient directory, String name) {
    enter(
        directory,
        DirectoryCommand.newBuilder()
            .setCreateUser(
                CreateUser.newBuilder()
                    .setUserId(name)
                    .setEmail(name + "@example.org")
                    .setDisplayName(name)
                    .setPasswordHash("$argon2id$not-used-here")
                    .addRoles("CUSTOMER"))
            .build());
  }

  public static void card(AccountDirectoryClient directory, String name, String paymentMethodId) {
    enter(
        directory,
        DirectoryCommand.newBuilder()
            .setAddPaymentMethod(
                AddPaymentMethod.newBuilder()
                    .setUserId(name)
                    .setPaymentMethodId(paymentMethodId)
                    .setBrand("visa")
                    .setLast4("4242"))
            .build());
  }

  private static void enter(AccountDirectoryClient directory, DirectoryCommand command) {
    assertThat(await(directory.propose("", Bytes.EMPTY, command, TIMEOUT)))
        .isInstanceOf(AccountDirectoryOutcome.Applied.class);
  }

  static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("no answer in time", e);
    }
  }
}
