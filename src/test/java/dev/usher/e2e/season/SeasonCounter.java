package dev.usher.e2e.season;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.after;
import static dev.usher.e2e.season.SeasonCalls.eur;
import static dev.usher.e2e.season.SeasonCalls.eventOf;
import static dev.usher.e2e.season.SeasonCalls.hire;
import static dev.usher.e2e.season.SeasonCalls.newId;
import static dev.usher.e2e.season.SeasonCalls.withToken;

import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.counter.v1.CloseShiftRequest;
import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.HoldSeatsRequest;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.OpenShiftRequest;
import dev.usher.api.counter.v1.PayBookingRequest;
import dev.usher.api.counter.v1.RecordPayoutRequest;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.counter.v1.Tender;
import dev.usher.api.exchange.v1.ExchangeServiceGrpc;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.e2e.EndToEndFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** A clerk and one shift of a till. The customers give no address. */
final class SeasonCounter {
  private final String token;
  private final UsherClient client;
  private String shift = "";

  SeasonCounter(EndToEndFixture fixture) {
    token = hire(fixture, Role.ROLE_BOX_OFFICE);
    client = withToken(fixture, token);
  }

  UsherClient client() {
    return client;
  }

  /** The clerk's session at these nodes only. */
  UsherClient clientAt(NodeChannels nodes) {
    return UsherClient.of(nodes, TIMEOUT).withAttemptTimeout(TIMEOUT).withToken(token);
  }

  void openShift(String openingFloat) {
    var request =
        OpenShiftRequest.newBuilder()
            .setParent("tills/foyer")
            .setOpeningFloat(eur(openingFloat))
            .setRequestId(newId());
    shift = client.call(CounterServiceGrpc.getOpenShiftMethod(), request.build()).getName();
  }

  void closeShift(String counted) {
    var request = CloseShiftRequest.newBuilder().setName(shift).setCountedCash(eur(counted));
    client.call(CounterServiceGrpc.getCloseShiftMethod(), request.build());
  }

  /** Two seats to each customer. */
  List<Booking> sellForCash(List<String> seats) {
    return IntStream.range(0, seats.size() / 2)
        .mapToObj(i -> sell(saleOf(seats.subList(2 * i, 2 * i + 2)).setTender(cash())))
        .toList();
  }

  /** Holds the places while the card is in the terminal. */
  Booking sellYardByTerminal(String event, int count, String slipNumber) {
    var hold = HoldSeatsRequest.newBuilder().setParent(event).setRequestId(newId());
    hold.getChoiceBuilder().addStandingBuilder().setAreaId(SeasonOffice.YARD).setCount(count);
    var held = client.call(CounterServiceGrpc.getHoldSeatsMethod(), hold.build());
    var card = cash().setMethod(Tender.Method.METHOD_TERMINAL).setSlipNumber(slipNumber);
    return sell(
        SellTicketsRequest.newBuilder().setParent(event).setHold(held.getName()).setTender(card));
  }

  Booking giveAway(List<String> seats) {
    return sell(saleOf(seats).setFreeReason("Press"));
  }

  private static SellTicketsRequest.Builder saleOf(List<String> seats) {
    return SellTicketsRequest.newBuilder()
        .setParent(eventOf(seats.getFirst()))
        .setChoice(SeatChoice.newBuilder().addAllSeats(seats));
  }

  private Booking sell(SellTicketsRequest.Builder sale) {
    return client.call(
        CounterServiceGrpc.getSellTicketsMethod(), sale.setRequestId(newId()).build());
  }

  /** Returns the booking's name. */
  String reserve(List<String> seats, Duration time) {
    var request =
        ReserveTicketsRequest.newBuilder()
            .setParent(eventOf(seats.getFirst()))
            .setChoice(SeatChoice.newBuilder().addAllSeats(seats))
            .setPayByTime(after(time))
            .setRequestId(newId());
    return client.call(CounterServiceGrpc.getReserveTicketsMethod(), request.build()).getName();
  }

  Booking takeCashFor(String reservation) {
    var request =
        PayBookingRequest.newBuilder().setName(reservation).setTender(cash()).setRequestId(newId());
    return client.call(CounterServiceGrpc.getPayBookingMethod(), request.build());
  }

  /** All tickets of a booking for these seats, with the difference in cash. */
  ExchangeTicketsRequest exchangeOf(String booking, List<String> seats) {
    return ExchangeTicketsRequest.newBuilder()
        .setName(booking)
        .setNewEvent(eventOf(seats.getFirst()))
        .setChoice(SeatChoice.newBuilder().addAllSeats(seats))
        .setTender(cash())
        .setRequestId(newId())
        .build();
  }

  ExchangeTicketsResponse exchange(ExchangeTicketsRequest request) {
    return client.call(ExchangeServiceGrpc.getExchangeTicketsMethod(), request);
  }

  /** The names of the bookings that are owed money at the counter. */
  List<String> payoutsDue(String event) {
    var request = ListPayoutsDueRequest.newBuilder().setParent(event).build();
    return client
        .call(CounterServiceGrpc.getListPayoutsDueMethod(), request)
        .getBookingsList()
        .stream()
        .map(due -> due.getBooking().getName())
        .toList();
  }

  void payOut(String booking) {
    var request =
        RecordPayoutRequest.newBuilder().setName(booking).setTender(cash()).setRequestId(newId());
    client.call(CounterServiceGrpc.getRecordPayoutMethod(), request.build());
  }

  Booking read(String booking) {
    return CardSale.read(client, booking);
  }

  /** The names of the bookings that a search finds. */
  List<String> search(String query) {
    var request = SearchBookingsRequest.newBuilder().setQuery(query).build();
    return client
        .call(ReportServiceGrpc.getSearchBookingsMethod(), request)
        .getBookingsList()
        .stream()
        .map(found -> found.getBooking().getName())
        .toList();
  }

  private Tender.Builder cash() {
    return Tender.newBuilder().setMethod(Tender.Method.METHOD_CASH).setShift(shift);
  }
}
