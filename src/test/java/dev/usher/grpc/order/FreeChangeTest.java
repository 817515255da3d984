package dev.usher.grpc.order;

import static dev.usher.grpc.testing.BooksFixture.eur;
import static dev.usher.grpc.testing.OrderFixture.items;
import static dev.usher.grpc.testing.TestAccounts.ALICE;
import static dev.usher.grpc.testing.TestAccounts.BOX_OFFICE;
import static dev.usher.grpc.testing.TestAccounts.ORGANIZER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.Series;
import dev.usher.grpc.testing.ApiScene;
import dev.usher.grpc.testing.BooksFixture;
import dev.usher.grpc.testing.OrderFixture;
import dev.usher.seats.state.SeatGroupStateFixture;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A subscriber has paid 15.00 for a seat in the stalls, which alone costs 25.00. */
class FreeChangeTest {
  @AutoClose private final BooksFixture books = new BooksFixture();
  private final OrderFixture alice = new OrderFixture(books, ALICE);
  private Booking date;

  @BeforeEach
  void subscribe() {
    List.of("lear-1", "lear-2", "lear-3", "tosca-1", "tosca-2").forEach(this::publish);
    call(
        Series.class,
        ORGANIZER,
        "SaveSeries",
        """
        series { name: 'series/two' display_name: 'Two' same_seat: true published: true
          events: ['events/lear-1', 'events/tosca-1']
          prices { category: 'Stalls' price { currency_code: 'EUR' units: 30 } } }
        """);
    var held =
        call(
            Order.class,
            ALICE,
            "HoldSeries",
            "name: 'series/two' choices { seats: 'events/lear-1/seats/a-1' }");
    var order = alice.buy(items(held.getParts(0).getHold(), held.getParts(1).getHold()));
    date = alice.booking(order.getParts(0).getBooking());
    assertThat(date.getName()).startsWith("events/lear-1/");
  }

  private void publish(String id) {
    var command = SeatGroupStateFixture.event(id);
    command
        .getCreateEventBuilder()
        .setStartTimeMillis(4_000_000_000_000L)
        .getOtherFieldsBuilder()
        .setRun(id.substring(0, id.indexOf('-')));
    books.edge.propose(command.build());
    books.edge.propose(SeatGroupStateFixture.publish(id).build());
  }

  private <A extends Message> A call(Class<A> type, String caller, String method, String request) {
    var policy = ApiScene.policyOf(method);
    return books.edge.client.call(
        policy.name(),
        new ApiScene(books.edge).request(policy, request),
        Internal.getDefaultInstance(type),
        caller);
  }

  private static String seats(String eventId, String seatIds) {
    return Stream.of(seatIds.split(" ", -1))
        .map(id -> "seats: 'events/%s/seats/%s'".formatted(eventId, id))
        .collect(Collectors.joining(" "));
  }

  private Order change(Booking old, String eventId, String seatIds) {
    var hold =
        call(
            Hold.class,
            ALICE,
            "CreateHold",
            "parent: 'events/%s' hold { %s }".formatted(eventId, seats(eventId, seatIds)));
    return alice.buy(items(hold.getName()).setExchange(old.getName()));
  }

  private ExchangeTicketsResponse atCounter(
      Booking old, String eventId, String seatIds, String more) {
    return call(
        ExchangeTicketsResponse.class,
        BOX_OFFICE,
        "ExchangeTickets",
        "name: '%s' new_event: 'events/%s' choice { %s } %s"
            .formatted(old.getName(), eventId, seats(eventId, seatIds), more));
  }

  @ParameterizedTest
  @CsvSource({
    "lear-2, a-2, 1, 1500, true",
    "lear-2, a-2 a-3, 1, 4000, false",
    "lear-2, b-1, 0, 1000, false",
    "lear-1, a-2, 0, 2500, false",
    "tosca-2, a-2, 0, 2500, false"
  })
  void onlyAnotherNightOfTheProductionInTheSameCategoryCostsWhatTheOldTicketIsWorth(
      String eventId, String seatIds, int count, long total, boolean isFreeAtCounter) {
    assertThat(atCounter(date, eventId, seatIds, "validate_only: true").getSums().getFreeChange())
        .isEqualTo(isFreeAtCounter);

    var order = change(date, eventId, seatIds);

    assertThat(order.getParts(0).getFreeChangeCount()).isEqualTo(count);
    assertThat(alice.booking(order.getParts(0).getBooking()).getTotal()).isEqualTo(eur(total));
    assertThat(order.getMoney()).isEqualTo(eur(Math.max(0, total - 1500)));
  }

  @Test
  void theTermsSaySoAndPassToTheNewTicketAtTheCounterAndOnline() {
    var second =
        atCounter(date, "lear-2", "a-2", "waive: true reason: 'Subscription' request_id: 'r'")
            .getNewBooking();
    var order = change(second, "lear-3", "a-4");

    assertThat(order.getMoney()).isEqualTo(eur(0));
    assertThat(List.of(date, alice.booking(order.getParts(0).getBooking())))
        .allMatch(
            each -> each.getReturnTerms().getFreeChange() && each.getTotal().equals(eur(1500)));
  }

  @Test
  void aSingleTicketHasNoFreeChange() {
    var hold =
        call(
            Hold.class,
            ALICE,
            "CreateHold",
            "parent: 'events/lear-1' hold { %s }".formatted(seats("lear-1", "a-5")));
    var single = alice.booking(alice.buy(items(hold.getName())).getParts(0).getBooking());

    assertThat(single.getReturnTerms().getFreeChange()).isFalse();
    assertThat(atCounter(single, "lear-2", "a-2", "validate_only: true").getSums().getFreeChange())
        .isFalse();
    assertThat(change(single, "lear-2", "a-2").getParts(0).getFreeChangeCount()).isZero();
  }
}
