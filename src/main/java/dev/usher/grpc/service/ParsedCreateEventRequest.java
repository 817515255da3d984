package dev.usher.grpc.service;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.payment.stripe.StripeCurrency;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VisitorInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A parsed CreateEvent request. Its prices are checked against the venue in {@link #command}.
 *
 * @param saleEndMs 0 for the start
 * @param refundEndMs 0 for the start
 * @param durationMinutes 0 when not known
 * @param doorsOpenMs 0 when not known
 * @param prices minor units by category, in the order of the request
 */
record ParsedCreateEventRequest(
    String eventId,
    String displayName,
    String venueId,
    long startTimeMs,
    long saleEndMs,
    long refundEndMs,
    int seatLimitPerBooking,
    int seatLimitPerUser,
    String currency,
    Map<String, Long> prices,
    int durationMinutes,
    long doorsOpenMs) {
  private static final int MAX_NAME_LENGTH = 200;
  private static final int DEFAULT_SEAT_LIMIT = 10;
  private static final int MAX_SEAT_LIMIT = 100;
  private static final int MAX_PRICES = 200;
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  static ParsedCreateEventRequest parse(CreateEventRequest in, Violations violations) {
    var event = in.getEvent();
    var id = ResourceNames.validateId(in.getEventId(), "event_id", violations);
    var name = violations.required("event.display_name", event.getDisplayName(), MAX_NAME_LENGTH);
    var venueId = ResourceNames.parse(event.getVenue(), "venues", "event.venue", violations);
    long startMs = parseStartTime(event, violations);
    long saleEndMs = parseTime("event.sale_end_time", event.getSaleEndTime(), violations);
    long refundEndMs = parseTime("event.refund_end_time", event.getRefundEndTime(), violations);
    int limit = event.getSeatLimitPerBooking();
    if (limit < 0 || limit > MAX_SEAT_LIMIT) {
      violations.add("event.seat_limit_per_booking", "must be 0 to " + MAX_SEAT_LIMIT);
    }
    int userLimit = event.getSeatLimitPerUser();
    if (userLimit < 0 || userLimit > SeatLimits.MAX_SEATS_PER_PLAN) {
      violations.add("event.seat_limit_per_user", "must be 0 to " + SeatLimits.MAX_SEATS_PER_PLAN);
    }
    var prices = new LinkedHashMap<String, Long>();
    var currency = parsePrices(event, prices, violations);
    return new ParsedCreateEventRequest(
        id,
        name,
        venueId,
        startMs,
        saleEndMs,
        refundEndMs,
        limit == 0 ? DEFAULT_SEAT_LIMIT : limit,
        userLimit,
        currency,
        prices,
        parseDuration(event, violations),
        parseTime("event.doors_open_time", event.getDoorsOpenTime(), violations));
  }

  private static int parseDuration(Event event, Violations violations) {
    if (!event.hasDuration()) {
      return 0;
    }
    long seconds = event.getDuration().getSeconds();
    if (seconds <= 0 || seconds > MAX_DURATION.toSeconds() || seconds % 60 != 0) {
      violations.add("event.duration", "must be whole minutes, at most a day");
      return 0;
    }
    return (int) (seconds / 60);
  }

  /** Copies the venue's details, because the event may be in another group. */
  private VisitorInfo info(SeatGroupView.Venue venue) {
    return VisitorInfo.newBuilder()
        .setAddress(venue.info().address())
        .setAccessibility(venue.info().accessibility())
        .setParking(venue.info().parking())
        .setDurationMinutes(durationMinutes)
        .setDoorsOpenTimeMillis(doorsOpenMs)
        .build();
  }

  /** Throws INVALID_ARGUMENT unless the prices match the categories of the venue. */
  SeatCommand command(SeatGroupView.Venue venue, Plan plan) {
    var violations = new Violations();
    var unpriced = new ArrayList<>(venue.categories());
    unpriced.removeAll(prices.keySet());
    if (!unpriced.isEmpty()) {
      violations.add(
          "event.prices", "must have a price for the categories " + String.join(", ", unpriced));
    }
    var unknown = new ArrayList<>(prices.keySet());
    unknown.removeAll(new HashSet<>(venue.categories()));
    if (!unknown.isEmpty()) {
      violations.add(
          "event.prices",
          "have categories that "
              + ResourceNames.venue(venueId)
              + " does not have: "
              + String.join(", ", unknown));
    }
    violations.check();
    var event = CreateEvent.newBuilder();
    var info = info(venue);
    if (!info.equals(VisitorInfo.getDefaultInstance())) {
      event.setInfo(info);
    }
    return SeatCommand.newBuilder()
        .setCreateEvent(
            event
                .setEventId(eventId)
                .setDisplayName(displayName)
                .setVenueId(venueId)
                .setVenueDisplayName(venue.displayName())
                .setCity(venue.city())
                .setStartTimeMillis(startTimeMs)
                .setSaleEndTimeMillis(saleEndMs)
                .setRefundEndTimeMillis(refundEndMs)
                .setCurrency(currency)
                .addAllPrices(priceList())
                .setSeatLimitPerBooking(seatLimitPerBooking)
                .setSeatLimitPerUser(seatLimitPerUser)
                .setPlan(plan))
        .build();
  }

  private List<PriceRecord> priceList() {
    return prices.entrySet().stream()
        .map(
            price ->
                PriceRecord.newBuilder()
                    .setCategory(price.getKey())
                    .setPriceMinor(price.getValue())
                    .build())
        .toList();
  }

  private static long parseStartTime(Event event, Violations violations) {
    if (!event.hasStartTime() || event.getStartTime().equals(Timestamp.getDefaultInstance())) {
      violations.add("event.start_time", "is required");
      return 0;
    }
    return parseTime("event.start_time", event.getStartTime(), violations);
  }

  private static long parseTime(String field, Timestamp time, Violations violations) {
    if (!Timestamps.isValid(time)) {
      violations.add(field, "must be in the years 1 to 9999");
      return 0;
    }
    return Timestamps.toMillis(time);
  }

  /** Fills in the prices and returns their currency. */
  private static String parsePrices(Event event, Map<String, Long> prices, Violations violations) {
    if (event.getPricesCount() == 0 || event.getPricesCount() > MAX_PRICES) {
      violations.add("event.prices", "must be 1 to " + MAX_PRICES);
      return "";
    }
    var currency = event.getPrices(0).getPrice().getCurrencyCode();
    for (int i = 0; i < event.getPricesCount(); i++) {
      var price = event.getPrices(i);
      var field = "event.prices[" + i + "]";
      violations.required(field + ".category", price.getCategory(), MAX_NAME_LENGTH);
      long minor =
          MoneyCodec.parse(price.getPrice(), field + ".price", violations)
              .map(MoneyCodec.Amount::minor)
              .orElse(0L);
      if (!price.getPrice().getCurrencyCode().equals(currency)) {
        violations.add(field + ".price", "must have the currency of the first price");
      } else {
        StripeCurrency.whyNotChargeable(minor, currency)
            .ifPresent(
                cause ->
                    violations.add(
                        field + ".price", "cannot be charged in " + currency + ": " + cause));
      }
      if (prices.put(price.getCategory(), minor) != null) {
        violations.add(field + ".category", "is a duplicate");
      }
    }
    return currency;
  }
}
