package dev.usher.booking.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement.Method;
import dev.usher.seats.proto.RefundRecord;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A ticket of 2500 has paid for a new booking. Each test plants one fault. */
class ExchangeInvariantCheckerTest {
  private final BookingRecord.Builder old =
      BookingRecord.newBuilder().setEventId("show").setBookingId("old");
  private final BookingRecord.Builder sold =
      BookingRecord.newBuilder().setEventId("gala").setBookingId("new");

  @BeforeEach
  void exchange() {
    old.addLinesBuilder().setSeatId("a-1").setReturned(true);
    old.addExchangesBuilder()
        .setNewBooking(BookingRefs.of(sold))
        .addSeatIds("a-1")
        .setValueMinor(2500)
        .setCarriedMinor(2500);
    sold.getCounterBuilder().getOriginBuilder().setOldBooking(BookingRefs.of(old));
    sold.getCounterBuilder()
        .addPaymentsBuilder()
        .setMethod(Method.METHOD_EXCHANGE)
        .setAmountMinor(2500);
  }

  private static List<String> problems(BookingRecord.Builder... bookings) {
    var checker = new ExchangeInvariantChecker();
    List.of(bookings).forEach(booking -> checker.add(booking.build()));
    return checker.end().stream()
        .map(Difference::description)
        .map(text -> text.replace("exchange for events/gala/bookings/new: ", ""))
        .toList();
  }

  @Test
  void bothBookingsAreNeededInAnyOrder() {
    assertThat(problems(old, sold)).isEmpty();
    assertThat(problems(sold, old)).isEmpty();
    assertThat(problems(sold)).containsExactly("the old booking has not given its tickets");
    assertThat(problems(old))
        .containsExactly("the old tickets are returned, but there is no new booking");
  }

  @Test
  void anOldTicketThatIsValidIsFound() {
    old.getLinesBuilder(0).clearReturned();

    assertThat(problems(old, sold)).containsExactly("an old ticket is still valid");
  }

  @Test
  void anotherAmountIsFound() {
    old.getExchangesBuilder(0).setCarriedMinor(2400);

    assertThat(problems(old, sold)).containsExactly("carried out 2400, carried in 2500");
  }

  @Test
  void aHandBackThatOnlyOneSideHasIsFound() {
    old.getExchangesBuilder(0).setHandedBackMinor(500);
    assertThat(problems(old, sold)).containsExactly("handed back 0, accepted 500");

    sold.addRefundsBuilder()
        .setMethod(Method.METHOD_EXCHANGE)
        .setAmountMinor(700)
        .setState(RefundRecord.State.STATE_MADE);
    assertThat(problems(old, sold)).containsExactly("handed back 700, accepted 500");
  }

  @Test
  void aSetOffThatIsLostOrDoubledIsFound() {
    var sent =
        old.addRefundsBuilder()
            .setNumber(3)
            .setMethod(Method.METHOD_SET_OFF)
            .setSetOffTo("events/gala/bookings/new")
            .setAmountMinor(700)
            .setState(RefundRecord.State.STATE_DUE);
    assertThat(problems(old, sold)).isEmpty();
    sent.setState(RefundRecord.State.STATE_MADE);
    assertThat(problems(old, sold)).containsExactly("the set-off old/3 of 700 has not arrived");

    var arrived =
        sold.getCounterBuilder()
            .addPaymentsBuilder()
            .setMethod(Method.METHOD_SET_OFF)
            .setReference("old/3")
            .setAmountMinor(700)
            .build();
    assertThat(problems(sold, old)).isEmpty();
    sent.setState(RefundRecord.State.STATE_DUE);
    assertThat(problems(sold, old)).isEmpty();

    sold.getCounterBuilder().addPayments(arrived);
    assertThat(problems(old, sold)).containsExactly("the set-off old/3 of 700 was not sent");
  }
}
