package dev.usher.app.subscription;

import static dev.usher.app.testing.BooksFixture.FIRST_EVENT;
import static dev.usher.app.testing.BooksFixture.SECOND_EVENT;
import static dev.usher.app.testing.BooksFixture.eur;
import static dev.usher.app.testing.OrderFixture.byCard;
import static dev.usher.app.testing.OrderFixture.items;
import static dev.usher.app.testing.TestAccounts.ALICE;
import static dev.usher.app.testing.TestAccounts.BOB;
import static dev.usher.app.testing.TestAccounts.BOX_OFFICE;
import static dev.usher.app.testing.TestAccounts.ORGANIZER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.api.booking.v1.BookingService;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.api.exchange.v1.ExchangeService;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.api.exchange.v1.ExchangeTicketsResponse;
import dev.usher.api.order.v1.GetOrderPdfRequest;
import dev.usher.api.order.v1.GetSeriesSeatsRequest;
import dev.usher.api.order.v1.HoldSeriesRequest;
import dev.usher.api.order.v1.ListSeriesRequest;
import dev.usher.api.order.v1.ListSeriesResponse;
import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.QuoteOrderRequest;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.SeriesSeats;
import dev.usher.api.order.v1.SeriesService;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.app.testing.BooksFixture;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.OrderFixture;
import dev.usher.app.testing.TestAccounts;
import dev.usher.tools.scenario.Parallel;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.function.Supplier;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A seat at two dates costs 19.99 instead of 25.00. */
class SeriesServiceTest {
  private static final Timestamp FAR_AHEAD = Timestamps.fromSeconds(4_000_000_000L);

  @AutoClose private final BooksFixture books = new BooksFixture();
  private final OrderFixture alice = new OrderFixture(books, ALICE);
  private Series series;

  @BeforeEach
  void define() {
    series = save(terms("classics", FIRST_EVENT, SECOND_EVENT));
  }

  private Series.Builder terms(String id, String... eventIds) {
    var terms =
        Series.newBuilder()
            .setName("series/" + id)
            .setDisplayName("Classics")
            .setSameSeat(true)
            .setPublished(true)
            .addPrices(Series.Price.newBuilder().setCategory("stalls").setPrice(eur(1999)));
    for (var eventId : eventIds) {
      books.open(eventId);
      terms.addEvents("events/" + eventId);
    }
    return terms;
  }

  private <A extends Message> A call(
      String method, Message.Builder request, A type, String caller) {
    return books.edge.client.call(SeriesService.name + "/" + method, request.build(), type, caller);
  }

  private String refusal(String method, Message.Builder request, String caller) {
    return books
        .edge
        .client
        .callExpectingError(
            method.contains("/") ? method : SeriesService.name + "/" + method,
            request.build(),
            caller)
        .reason();
  }

  private Series save(Series.Builder terms) {
    return call(
        "SaveSeries",
        SaveSeriesRequest.newBuilder().setSeries(terms),
        Series.getDefaultInstance(),
        ORGANIZER);
  }

  private static HoldSeriesRequest.Builder seat(Series series, int number) {
    return HoldSeriesRequest.newBuilder()
        .setName(series.getName())
        .addChoices(SeatChoice.newBuilder().addSeats(series.getEvents(0) + "/seats/A-" + number));
  }

  private String[] hold(HoldSeriesRequest.Builder request) {
    return call("HoldSeries", request, Order.getDefaultInstance(), ALICE).getPartsList().stream()
        .map(Order.Part::getHold)
        .toArray(String[]::new);
  }

  private SeriesSeats seats(Series of, String caller) {
    return call(
        "GetSeriesSeats",
        GetSeriesSeatsRequest.newBuilder().setName(of.getName()),
        SeriesSeats.getDefaultInstance(),
        caller);
  }

  @Test
  void theListSaysWhatASeatSavesAtTheDatesThatAreTaken() {
    save(terms("dearer", FIRST_EVENT, SECOND_EVENT).setChoiceCount(1));

    var listed =
        call(
            "ListSeries",
            ListSeriesRequest.newBuilder(),
            ListSeriesResponse.getDefaultInstance(),
            ALICE);

    assertThat(listed.getSeries(0).getPrices(0).getSaving()).isEqualTo(eur(501));
    assertThat(listed.getSeries(1).getPrices(0).hasSaving()).isFalse();
  }

  @Test
  void theBestSeatsAreFreeAtEveryDate() {
    var request = GetSeriesSeatsRequest.newBuilder().setName(series.getName()).setBestCount(2);
    Supplier<List<String>> best =
        () ->
            call("GetSeriesSeats", request, SeriesSeats.getDefaultInstance(), ALICE)
                .getBestSeatIdsList();
    var first = best.get();
    var single = CreateHoldRequest.newBuilder().setParent(series.getEvents(1));
    single.getHoldBuilder().addSeats(series.getEvents(1) + "/seats/" + first.getFirst());
    books.edge.client.call(
        BookingService.name + "/CreateHold", single.build(), Hold.getDefaultInstance(), BOB);

    assertThat(best.get()).hasSize(2).doesNotContain(first.getFirst());
    request.setBestCategory("circle");
    assertThat(best.get()).isEmpty();
    assertThat(refusal("GetSeriesSeats", request.setBestCount(-1), ALICE))
        .isEqualTo("FIELD_INVALID");
  }

  @Test
  void itIsBoughtWholeAtItsShares() {
    var holds = hold(seat(series, 1));
    var alone =
        CreateBookingRequest.newBuilder()
            .setParent(series.getEvents(0))
            .setHold(holds[0])
            .setProviderPaymentMethod(EdgeFixture.GOOD_CARD)
            .setRequestId("alone");
    assertThat(refusal(BookingService.name + "/CreateBooking", alone, ALICE))
        .isEqualTo("SUBSCRIPTION_INCOMPLETE");
    assertThat(alice.refusal("CreateOrder", byCard(items(holds[0]))))
        .isEqualTo("SUBSCRIPTION_INCOMPLETE");
    assertThat(alice.refusal("CreateOrder", byCard(items(holds[0], hold(seat(series, 2))[1]))))
        .isEqualTo("SUBSCRIPTION_INCOMPLETE");

    assertThat(alice.buy(items(holds)).getPartsList())
        .map(part -> alice.booking(part.getBooking()))
        .extracting(Booking::getSeries, booking -> booking.getLines(0).getSold().getPrice())
        .containsExactly(tuple(series.getName(), eur(1000)), tuple(series.getName(), eur(999)));
  }

  @Test
  void holdsThatHaveExpiredAreRefusedAsExpired() {
    var holds = hold(seat(series, 1));

    books.advanceTime(Duration.ofMinutes(30));

    assertRefusedAsExpired(holds);
  }

  @Test
  void holdsOfWhichOneWasGivenBackAreRefusedAsExpired() {
    var holds = hold(seat(series, 1));

    alice.ofBookings(
        "DeleteHold", DeleteHoldRequest.newBuilder().setName(holds[1]), Empty.getDefaultInstance());

    assertRefusedAsExpired(holds);
  }

  private void assertRefusedAsExpired(String... holds) {
    assertThat(alice.refusal("QuoteOrder", QuoteOrderRequest.newBuilder().setItems(items(holds))))
        .isEqualTo("HOLD_EXPIRED");
    assertThat(alice.refusal("CreateOrder", byCard(items(holds)))).isEqualTo("HOLD_EXPIRED");
  }

  @Test
  void theConfirmationNamesItBesideSingleTickets() throws IOException {
    books.open("lear");
    var order = alice.buy(items(hold(seat(series, 1))).addHolds(alice.hold("lear", 1)));
    var pdf =
        alice.call(
            "GetOrderPdf",
            GetOrderPdfRequest.newBuilder().setName(order.getName()),
            BookingPdf.getDefaultInstance());

    try (var document = Loader.loadPDF(pdf.getContent().toByteArray())) {
      assertThat(new PDFTextStripper().getText(document))
          .containsSubsequence("Subscription “Classics”", "19.99", "Tickets", "12.50", "32.49");
    }
  }

  @Test
  void aDateIsExchangedButNotReturnedEvenAfterAnExchange() {
    var date = alice.buy(items(hold(seat(series, 1)))).getParts(0).getBooking();
    assertThat(
            refusal(
                BookingService.name + "/CancelBooking",
                CancelBookingRequest.newBuilder().setName(date),
                ALICE))
        .isEqualTo("EXCHANGE_ONLY");

    var exchange = alice.buy(items(alice.hold(SECOND_EVENT, 9)).setExchange(date));

    assertThat(exchange.getMoney()).isEqualTo(eur(250));
    assertThat(
            refusal(
                BookingService.name + "/ReturnTickets",
                ReturnTicketsRequest.newBuilder().setName(exchange.getParts(0).getBooking()),
                ALICE))
        .isEqualTo("EXCHANGE_ONLY");

    var atCounter =
        ExchangeTicketsRequest.newBuilder()
            .setName(exchange.getParts(0).getBooking())
            .setNewEvent("events/" + SECOND_EVENT)
            .setRequestId("again");
    atCounter.getChoiceBuilder().getBestAvailableBuilder().setCount(1);
    var last =
        books.edge.client.call(
            ExchangeService.name + "/ExchangeTickets",
            atCounter.build(),
            ExchangeTicketsResponse.getDefaultInstance(),
            TestAccounts.BOX_OFFICE);
    assertThat(
            refusal(
                BookingService.name + "/ReturnTickets",
                ReturnTicketsRequest.newBuilder().setName(last.getNewBooking().getName()),
                ALICE))
        .isEqualTo("EXCHANGE_ONLY");
  }

  @Test
  void aSeatThatIsSoldAtOneDateIsHeldAtNone() {
    books.book(BOB, SECOND_EVENT, 3);

    assertThat(BitSet.valueOf(seats(series, ALICE).getMap().getBooked().toByteArray()).stream())
        .containsExactly(2);
    assertThat(refusal("HoldSeries", seat(series, 3), ALICE)).isEqualTo("SEAT_UNAVAILABLE");
    assertThat(books.book(BOB, FIRST_EVENT, 3).getTicketsCount()).isOne();
  }

  @Test
  void aBuyerChoosesDatesAndGetsTheBestSeatsAtEach() {
    var choice =
        save(
            terms("choice", "lear")
                .addAllEvents(series.getEventsList())
                .setChoiceCount(2)
                .setSameSeat(false));
    var request = HoldSeriesRequest.newBuilder().setName(choice.getName());
    request.addChoicesBuilder().getBestAvailableBuilder().setCount(2);
    assertThat(refusal("HoldSeries", request, ALICE)).isEqualTo("FIELD_INVALID");

    assertThat(
            alice
                .buy(items(hold(request.addEvents("events/lear").addEvents(series.getEvents(1)))))
                .getMoney())
        .isEqualTo(eur(3998));
  }

  @Test
  void renewalsAtTheSameTimeAllSucceed() {
    alice.buy(items(hold(seat(series, 1))));
    var request =
        RenewSeriesRequest.newBuilder()
            .setName(save(terms("next", "lear", "tosca")).getName())
            .setRenewedSeries(series.getName())
            .setRenewEndTime(FAR_AHEAD)
            .build();

    var renewals =
        Parallel.map(
            4,
            4,
            any ->
                call(
                    "RenewSeries",
                    request.toBuilder(),
                    RenewSeriesResponse.getDefaultInstance(),
                    ORGANIZER));

    assertThat(renewals).extracting(RenewSeriesResponse::getKeptCount).containsExactly(1, 1, 1, 1);
  }

  @Test
  void onlyItsSubscriberRenewsASeatAlsoBeforeTheSale() {
    alice.buy(items(hold(seat(series, 1))));
    alice.buy(items(hold(seat(series, 2))));
    var next = save(terms("next", "lear", "tosca").setSaleStartTime(FAR_AHEAD));
    books.book(BOB, "tosca", 2);

    var renewal =
        call(
            "RenewSeries",
            RenewSeriesRequest.newBuilder()
                .setName(next.getName())
                .setRenewedSeries(series.getName())
                .setRenewEndTime(FAR_AHEAD),
            RenewSeriesResponse.getDefaultInstance(),
            ORGANIZER);

    assertThat(renewal.getTakenSeatIdsList()).containsExactly("A-2");
    assertThat(seats(next, ALICE).getKeptSeatIdsList()).containsExactly("A-1");
    assertThat(refusal("HoldSeries", seat(next, 5), ALICE)).isEqualTo("SALE_NOT_STARTED");
    assertThat(
            refusal(
                "HoldSeries",
                seat(
                    save(next.toBuilder().setName("series/rival").clearEtag().clearSaleStartTime()),
                    1),
                BOB))
        .isEqualTo("SEAT_UNAVAILABLE");
    alice.buy(items(hold(seat(next, 1))));
    assertThat(seats(next, ALICE).getKeptSeatIdsList()).isEmpty();
    assertThat(
            call(
                    "ListSubscribers",
                    ListSubscribersRequest.newBuilder().setName(next.getName()),
                    ListSubscribersResponse.getDefaultInstance(),
                    BOX_OFFICE)
                .getSubscribersList())
        .extracting(Subscriber::getUser, Subscriber::getSeatIdsList)
        .containsExactly(tuple("users/alice", List.of("A-1")));
  }

  @Test
  void anEditNeedsTheCurrentEtagAndPricesThatTheEventsHave() {
    var hidden = save(series.toBuilder().setPublished(false));
    var request = SaveSeriesRequest.newBuilder();

    assertThat(refusal("SaveSeries", request.setSeries(series), ORGANIZER))
        .isEqualTo("ETAG_MISMATCH");
    assertThat(
            refusal(
                "SaveSeries",
                request.setSeries(
                    hidden.toBuilder()
                        .addPrices(series.getPrices(0).toBuilder().setKindId("child"))),
                ORGANIZER))
        .isEqualTo("FIELD_INVALID");
    assertThat(
            call(
                    "ListSeries",
                    ListSeriesRequest.newBuilder(),
                    ListSeriesResponse.getDefaultInstance(),
                    ALICE)
                .getSeriesList())
        .isEmpty();
    assertThat(refusal("HoldSeries", seat(series, 1), ALICE)).isEqualTo("RESOURCE_NOT_FOUND");
  }
}
