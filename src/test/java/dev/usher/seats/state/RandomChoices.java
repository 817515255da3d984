package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PaymentAttempt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the subjects of one random command from a group's state. One command in six is careless:
 * it takes any subject instead of a fitting one, and may name a wrong user or amount.
 */
final class RandomChoices {
  static final List<String> USERS = List.of("user-0", "user-1", "user-2");

  private static final List<String> HOLD_IDS = numbered("h", 40);
  private static final List<String> BOOKING_IDS = numbered("b", 40);

  private final SeatGroupView view;
  private final Random random;
  private final boolean careless;
  private final List<BookingRecord> bookings;

  RandomChoices(SeatGroupView view, Random random) {
    this.view = view;
    this.random = random;
    this.careless = random.nextInt(6) == 0;
    // Those of exchanges and orders have ids with an x. Bookings that a test adds in bulk are left
    // out.
    this.bookings =
        Stream.concat(
                BOOKING_IDS.stream().flatMap(id -> view.booking(EVENT, id).stream()),
                view.bookingsAfter(EVENT, "x", 100).stream())
            .toList();
  }

  private static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  /** In any state, without orders. */
  static List<BookingRecord> bookings(SeatGroupView view) {
    return view.bookingsAfter("", "", 1000).stream()
        .filter(booking -> !booking.hasOrder())
        .toList();
  }

  /** The live ones, also those of the counter and the waiting list's offers. */
  static List<HoldRecord> holds(SeatGroupView view) {
    return Stream.concat(HOLD_IDS.stream(), USERS.stream().map(user -> "w-" + user))
        .flatMap(id -> view.hold(EVENT, id).stream())
        .toList();
  }

  static List<PaymentAttempt> attempts(SeatGroupView view) {
    return Stream.concat(USERS.stream(), Stream.of("customer"))
        .flatMap(user -> view.attemptsOf(user).stream())
        .toList();
  }

  List<BookingRecord> bookings() {
    return bookings;
  }

  boolean oneIn(int n) {
    return random.nextInt(n) == 0;
  }

  <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  <T> Optional<T> anyOf(Stream<T> candidates) {
    var all = candidates.toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(any(all));
  }

  /** One that fits, or any if the command is careless. */
  <T> Optional<T> fitting(List<T> all, Predicate<T> fits) {
    return anyOf(all.stream().filter(each -> careless || fits.test(each)));
  }

  /** A careless command may get a booking that does not exist. */
  Optional<BookingRecord> booking(Predicate<BookingRecord> fits) {
    if (errs()) {
      var id = any(BOOKING_IDS);
      return Optional.of(
          BookingRecord.newBuilder()
              .setBookingId(id)
              .setUserId(any(USERS))
              .setPaymentId("pay-" + id)
              .addSeatIds("a-1")
              .build());
    }
    return fitting(bookings, fits);
  }

  Optional<HoldRecord> hold(Predicate<HoldRecord> fits) {
    return errs()
        ? Optional.of(
            HoldRecord.newBuilder().setHoldId(any(HOLD_IDS)).setUserId(any(USERS)).build())
        : fitting(holds(view), fits);
  }

  String newHoldId() {
    return fitting(HOLD_IDS, id -> view.hold(EVENT, id).isEmpty()).orElseThrow();
  }

  String newBookingId() {
    return fitting(
            BOOKING_IDS,
            id ->
                bookings.stream().noneMatch(each -> each.getBookingId().equals(id))
                    && view.attempt(EVENT, id).isEmpty())
        .orElse(BOOKING_IDS.getFirst());
  }

  /** Up to three of the fixture's ten seats; none if none fits. */
  Optional<String[]> seats(Predicate<Seat> fits) {
    var ids =
        view.seats(EVENT).stream()
            .limit(10)
            .filter(seat -> careless || fits.test(seat))
            .map(Seat::seatId)
            .toList();
    return ids.isEmpty() ? Optional.empty() : Optional.of(some(ids));
  }

  Optional<String[]> freeSeats() {
    return seats(seat -> seat.state() == SeatGroupView.SeatState.FREE);
  }

  /** Some of a booking's seats. */
  String[] seatsOf(BookingRecord booking) {
    return booking.getSeatIdsCount() == 0 || errs()
        ? seats(seat -> true).orElseThrow()
        : some(booking.getSeatIdsList());
  }

  private String[] some(List<String> ids) {
    var shuffled = new ArrayList<>(ids);
    Collections.shuffle(shuffled, random);
    return shuffled.stream().limit(1L + random.nextInt(3)).toArray(String[]::new);
  }

  String user(String owner) {
    return errs() ? any(USERS) : owner;
  }

  long amount(long rightMinor) {
    return errs() ? 1250L * random.nextInt(8) : rightMinor;
  }

  private boolean errs() {
    return careless && oneIn(3);
  }
}
