package dev.usher.grpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With the limits that operators get. */
class GuestLimiterTest {
  private static final String NEW_GUEST = "usher.auth.v1.AuthService/CreateGuestSession";
  private static final ClientAddress HOME = new ClientAddress("2001:db8:0:1:0:0:0:1", true);
  private static final ClientAddress SAME_NETWORK = new ClientAddress("2001:db8:0:1:0:0:0:2", true);
  private static final ClientAddress ELSEWHERE = new ClientAddress("203.0.113.7", true);

  private final AtomicLong nanos = new AtomicLong();
  private final CallLimiter calls =
      new CallLimiter(
          LimitSettings.from(ConfigFactory.parseResources("usher.conf").getConfig("usher.limits")),
          nanos::get);
  private final GuestLimiter guests = calls.guests();

  @Test
  void aNetworkMakesSixtyGuestsAndThenTenAMinute() {
    IntStream.range(0, 60).forEach(i -> assertThat(calls.countCall(NEW_GUEST, HOME)).isEmpty());

    assertThat(calls.countCall(NEW_GUEST, SAME_NETWORK).orElseThrow().retryAfter())
        .isEqualTo(Duration.ofSeconds(6));
    assertThat(calls.countCall(NEW_GUEST, ELSEWHERE)).isEmpty();
  }

  @Test
  void theGuestsOfANetworkHoldAHundredSeatsAndLostRacesDoNotCount() {
    IntStream.range(0, 10).forEach(i -> assertThat(guests.countSeats(HOME, 10)).isEmpty());
    assertThat(guests.countSeats(SAME_NETWORK, 1)).isPresent();
    assertThat(guests.countSeats(ELSEWHERE, 10)).isEmpty();

    guests.seatsRefused(HOME, 10);
    assertThat(guests.countSeats(SAME_NETWORK, 10)).isEmpty();

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(guests.countSeats(HOME, 6)).isPresent();
    assertThat(guests.countSeats(HOME, 5)).isEmpty();
  }

  @Test
  void theDeclineOfARepeatedOrderCountsOnce() {
    IntStream.range(0, 30).forEach(i -> guests.countCard(HOME, "b" + i % 9));
    assertThat(guests.checkCards(HOME, "")).isEmpty();

    guests.countCard(HOME, "b9");
    assertThat(guests.checkCards(SAME_NETWORK, "")).isPresent();
  }

  @Test
  void cardsThatWereTriedAtOnceAreAllWaitedFor() {
    IntStream.range(0, 100).forEach(i -> guests.countCard(HOME, "b" + i));

    nanos.addAndGet(Duration.ofMinutes(90).toNanos());
    assertThat(guests.checkCards(HOME, "")).isPresent();

    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    assertThat(guests.checkCards(HOME, "")).isEmpty();
  }

  @Test
  void cardsUnderWayCountAgainstTheDeclinesThatAreLeftForTwoSeconds() {
    IntStream.range(0, 8).forEach(i -> guests.countCard(HOME, "declined" + i));
    List.of("a", "b", "b").forEach(id -> assertThat(guests.sendCard(HOME, id)).isEmpty());
    assertThat(guests.sendCard(SAME_NETWORK, "c")).isPresent();
    assertThat(guests.sendCard(ELSEWHERE, "other")).isEmpty();

    guests.cardDeclined("a");
    assertThat(guests.sendCard(HOME, "c")).isPresent();
    guests.cardAnswered(HOME, "b");
    assertThat(guests.sendCard(HOME, "c")).isEmpty();
    assertThat(guests.sendCard(HOME, "d")).isPresent();

    nanos.addAndGet(Duration.ofSeconds(2).toNanos());
    assertThat(guests.sendCard(HOME, "d")).isEmpty();
  }

  @Test
  void aRepeatedPaymentCountsOnceButCannotPassTheDeclines() {
    IntStream.range(0, 300).forEach(i -> guests.countUnfinished(HOME, "b" + i % 100));
    assertThat(guests.checkCards(SAME_NETWORK, "new").orElseThrow().retryAfter())
        .isEqualTo(Duration.ofSeconds(12));
    assertThat(guests.checkCards(HOME, "b0").or(() -> guests.sendCard(HOME, "b0"))).isEmpty();

    IntStream.range(0, 10).forEach(i -> guests.countCard(HOME, "b" + i));
    assertThat(guests.checkCards(HOME, "b50")).isPresent();
  }

  private static Arguments row(String name, Consumer<GuestLimiter> action, Integer... changes) {
    return Arguments.of(Named.of(name, action), List.of(changes));
  }

  /** The changes to what is left of: guests, seats, mails, unfinished payments, declines. */
  static Stream<Arguments> actions() {
    return Stream.of(
        row("account", limits -> limits.countAccount(HOME), -1, 0, 0, 0, 0),
        row("confirmed", limits -> limits.addressConfirmed(HOME), 1, 0, 1, 0, 0),
        row("held", limits -> limits.countSeats(HOME, 3), 0, -3, 0, 0, 0),
        row("not held", limits -> limits.seatsRefused(HOME, 3), 0, 3, 0, 0, 0),
        row("mail", limits -> limits.countMail(HOME, "reset", "flooded"), 0, 0, -1, 0, 0),
        row("refused mail", limits -> limits.countMail(HOME, "find", "flooded"), 0, 0, 0, 0, 0),
        row("unfinished", limits -> limits.countUnfinished(HOME, "new"), 0, 0, 0, -1, 0),
        row("unfinished again", limits -> limits.countUnfinished(HOME, "open0"), 0, 0, 0, 0, 0),
        row("finished", limits -> limits.paid("open0"), 0, 0, 0, 1, 0),
        row("card", limits -> limits.countCard(HOME, "new"), 0, 0, 0, 0, -1),
        row("declined", limits -> limits.cardDeclined("sent"), 0, 0, 0, 0, -1),
        row("never sent", limits -> limits.cardDeclined("new"), 0, 0, 0, 0, 0),
        row("paid", limits -> limits.orderPaid(HOME, "new", 3, false), 1, 3, 0, 0, 0),
        row("paid no seats", limits -> limits.orderPaid(HOME, "open0", 0, false), 1, 0, 0, 1, 0),
        row("saved card", limits -> limits.orderPaid(HOME, "new", 1, true), 1, 1, 0, 0, 1),
        row("paid again", limits -> limits.orderPaid(HOME, "paid", 3, true), 0, 0, 0, 0, 0),
        row(
            "paid elsewhere",
            limits -> limits.orderPaid(ELSEWHERE, "open0", 3, true),
            0,
            0,
            0,
            1,
            0));
  }

  @ParameterizedTest
  @MethodSource("actions")
  void anActionUsesOrGivesBackOnlyItsOwnAllowances(
      Consumer<GuestLimiter> action, List<Integer> changes) {
    guests.orderPaid(HOME, "paid", 3, true);
    guests.sendCard(HOME, "sent");
    for (int i = 0; i < 5; i++) {
      guests.countAccount(HOME);
      guests.countSeats(HOME, 1);
      guests.countMail(HOME, "find", "flooded");
      guests.countUnfinished(HOME, "open" + i);
      guests.countCard(HOME, "declined" + i);
    }

    action.accept(guests);

    assertThat(
            List.of(
                left(id -> guests.countAccount(SAME_NETWORK), id -> {}) - 55,
                left(id -> guests.countSeats(SAME_NETWORK, 1), id -> {}) - 95,
                left(id -> guests.countMail(SAME_NETWORK, "find", id), id -> {}) - 5,
                left(
                        id -> guests.checkCards(SAME_NETWORK, id),
                        id -> guests.countUnfinished(HOME, id))
                    - 95,
                left(
                        id -> guests.checkCards(SAME_NETWORK, "open4"),
                        id -> guests.countCard(HOME, id))
                    - 5))
        .isEqualTo(changes);
  }

  /** Uses an allowance up, and returns how much of it there was. */
  private static int left(Function<String, Optional<?>> refusal, Consumer<String> use) {
    int left = 0;
    while (left < 200 && refusal.apply("use" + left).isEmpty()) {
      use.accept("use" + left++);
    }
    return left;
  }
}
