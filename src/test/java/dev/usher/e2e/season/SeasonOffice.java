package dev.usher.e2e.season;

import static dev.usher.e2e.season.SeasonCalls.after;
import static dev.usher.e2e.season.SeasonCalls.eur;
import static dev.usher.e2e.season.SeasonCalls.hire;
import static dev.usher.e2e.season.SeasonCalls.newId;
import static dev.usher.e2e.season.SeasonCalls.withToken;

import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.BlockSeatsRequest;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreatePromoCodeRequest;
import dev.usher.api.booking.v1.ListPromoCodesRequest;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.booking.v1.SeatSelector;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CancelEventResponse;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateVenueRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.PublishEventRequest;
import dev.usher.api.catalog.v1.TicketKind;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SeatSupply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The organizer, who puts events on sale in the playhouse, changes them and cancels them. */
final class SeasonOffice {
  static final String YARD = "yard";
  private static final Timestamp START = after(Duration.ofDays(90));

  private final UsherClient client;
  private final String playhouse;

  SeasonOffice(EndToEndFixture fixture) throws IOException {
    client = withToken(fixture, hire(fixture, Role.ROLE_ORGANIZER));
    var venue =
        CreateVenueRequest.newBuilder()
            .setVenueId("playhouse-with-yard")
            .setSeatingPlan(
                ByteString.copyFrom(Files.readAllBytes(Path.of("conf/venues/playhouse.json"))))
            .setRequestId(newId());
    venue.getPlanOptionsBuilder().addStandingBuilder().setDisplayName("Yard").setCapacity(41);
    playhouse = client.call(CatalogServiceGrpc.getCreateVenueMethod(), venue.build()).getName();
  }

  UsherClient client() {
    return client;
  }

  /** The last four Premium seats are house seats. */
  void openHamlet(String event) {
    var reduced =
        TicketKind.newBuilder()
            .setKindId("reduced")
            .setDisplayName("Reduced")
            .addPrices(price("Standard", "23.50"));
    open(event, inPlayhouse().addAllPrices(hamletPrices("33.50")).addTicketKinds(reduced));
    var block =
        BlockSeatsRequest.newBuilder()
            .setParent(event)
            .setLabel("house")
            .setSelector(
                SeatSelector.newBuilder().addAllSeats(seats(event, "Premium").subList(20, 24)))
            .setRequestId(newId());
    client.call(BookingServiceGrpc.getBlockSeatsMethod(), block.build());
  }

  void openGala(String event) {
    var gala = inPlayhouse();
    Stream.of("Premium", "Standard", "Economy", "Yard")
        .forEach(category -> gala.addPrices(price(category, "51.50")));
    open(event, gala);
  }

  /** With 20,000 seats of the category Seat for 10.00. */
  void openArena(String event) {
    var arena = new OrganizerClient(client).importVenue("arena", SeatSupply.ArenaPlan.of(200, 100));
    open(
        event,
        Event.newBuilder()
            .setVenue(arena.getName())
            .setSeatLimitPerBooking(100)
            .addPrices(price("Seat", "10")));
  }

  private Event.Builder inPlayhouse() {
    return Event.newBuilder()
        .setVenue(playhouse)
        .setFee(eur("1.50"))
        .setVatPercent("7")
        .setFeeVatPercent("19")
        .setKeepFeeOnReturn(true);
  }

  private void open(String name, Event.Builder event) {
    var id = ShortNames.id(name);
    event.setDisplayName(id).setStartTime(START);
    var create =
        CreateEventRequest.newBuilder().setEventId(id).setEvent(event).setRequestId(newId());
    client.call(CatalogServiceGrpc.getCreateEventMethod(), create.build());
    var publish = PublishEventRequest.newBuilder().setName(name).setRequestId(newId());
    client.call(CatalogServiceGrpc.getPublishEventMethod(), publish.build());
  }

  /** In the order of the plan, whatever their state. */
  List<String> seats(String event, String category) {
    return PageFetcher.seats(client, event, false).stream()
        .filter(seat -> seat.getCategory().equals(category))
        .map(Seat::getName)
        .toList();
  }

  void createCode(String event, String code, String percent, int ticketLimit) {
    var create = CreatePromoCodeRequest.newBuilder().setParent(event).setRequestId(newId());
    create
        .getPromoCodeBuilder()
        .setCode(code)
        .setTicketLimit(ticketLimit)
        .getDiscountBuilder()
        .setPercent(percent);
    client.call(BookingServiceGrpc.getCreatePromoCodeMethod(), create.build());
  }

  List<PromoCode> codes(String event) {
    var list = ListPromoCodesRequest.newBuilder().setParent(event).build();
    return client.call(BookingServiceGrpc.getListPromoCodesMethod(), list).getPromoCodesList();
  }

  void setStandardPrice(String event, String amount) {
    update("prices", Event.newBuilder().setName(event).addAllPrices(hamletPrices(amount)));
  }

  void moveByAWeek(String event) {
    var start = Timestamps.add(START, Durations.fromDays(7));
    update("start_time", Event.newBuilder().setName(event).setStartTime(start));
  }

  private void update(String path, Event.Builder event) {
    var request =
        UpdateEventRequest.newBuilder()
            .setEvent(event)
            .setUpdateMask(FieldMask.newBuilder().addPaths(path))
            .setRequestId(newId());
    client.call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  CancelEventResponse previewCancellation(String event) {
    return cancel(CancelEventRequest.newBuilder().setName(event).setValidateOnly(true));
  }

  CancelEventResponse cancel(String event) {
    return cancel(CancelEventRequest.newBuilder().setName(event));
  }

  private CancelEventResponse cancel(CancelEventRequest.Builder request) {
    request.setReason("Storm warning").setRequestId(newId());
    return client.call(CatalogServiceGrpc.getCancelEventMethod(), request.build());
  }

  Event read(String event) {
    var request = GetEventRequest.newBuilder().setName(event).build();
    return client.call(CatalogServiceGrpc.getGetEventMethod(), request);
  }

  private static List<CategoryPrice> hamletPrices(String standard) {
    return List.of(
        price("Premium", "46.50"),
        price("Standard", standard),
        price("Economy", "19.50"),
        price("Yard", "11.50"));
  }

  private static CategoryPrice price(String category, String amount) {
    return CategoryPrice.newBuilder().setCategory(category).setPrice(eur(amount)).build();
  }
}
