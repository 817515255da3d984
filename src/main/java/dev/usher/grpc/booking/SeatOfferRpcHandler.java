package dev.usher.grpc.booking;

import dev.usher.api.booking.v1.SuggestSeatsRequest;
import dev.usher.api.booking.v1.SuggestSeatsResponse;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Price;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.proto.BestSeats;
import dev.usher.text.Names;
import java.util.Set;

/** {@code SuggestSeats}: chooses from a copy of the seats on this node. */
final class SeatOfferRpcHandler {
  static final int MAX_EXCLUDED_SEATS = 500;

  private record Reading(Event event, EventSeatList seats) {}

  SuggestSeatsResponse suggest(SuggestSeatsRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    if (in.getCount() < 1 || in.getCount() > SeatLimits.MAX_SEATS_PER_BOOKING) {
      call.fields()
          .add(
              "count",
              "must be 1 to " + SeatLimits.MAX_SEATS_PER_BOOKING,
              ViolationCode.OUT_OF_RANGE,
              1,
              SeatLimits.MAX_SEATS_PER_BOOKING);
    }
    if (in.getExcludedSeatIdsCount() > MAX_EXCLUDED_SEATS) {
      call.fields()
          .add(
              "excluded_seat_ids",
              "must have at most " + MAX_EXCLUDED_SEATS + " ids",
              ViolationCode.TOO_MANY,
              MAX_EXCLUDED_SEATS);
    }
    call.check();
    boolean withDrafts = call.canSeeDrafts();
    var read =
        call.readStale(
            eventId,
            view ->
                view.event(eventId)
                    .filter(event -> event.published() || withDrafts)
                    .map(event -> new Reading(event, view.seats(eventId))));
    return offers(in, read.orElseThrow(() -> ApiErrors.notFound(in.getParent())));
  }

  private static SuggestSeatsResponse offers(SuggestSeatsRequest in, Reading read) {
    var best =
        BestSeats.newBuilder()
            .setCount(in.getCount())
            .setAllowSplit(in.getAllowSplit())
            .setAccessible(in.getAccessible());
    var wish =
        new SeatOffers.Wish(
            best.build(),
            maxPriceMinor(in, read.event()),
            Set.copyOf(in.getExcludedSeatIdsList()),
            in.getNearSeatId());
    var response = SuggestSeatsResponse.newBuilder();
    for (var found : SeatOffers.find(read.seats(), wish)) {
      var offer = response.addOffersBuilder().setAdjacent(found.adjacent());
      for (var seat : found.seats()) {
        offer.addSeats(
            BookingProtoMapper.seat(read.event().eventId(), read.event().currency(), seat));
      }
    }
    return response.build();
  }

  private static long maxPriceMinor(SuggestSeatsRequest in, Event event) {
    if (in.getMaxPriceCategory().isEmpty()) {
      return Long.MAX_VALUE;
    }
    var category =
        Names.spelledAs(
            in.getMaxPriceCategory(), event.prices().stream().map(Price::category).toList());
    var price =
        event.prices().stream().filter(each -> each.category().equals(category)).findFirst();
    if (price.isEmpty()) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID,
          "max_price_category",
          "must be a category in the event's prices");
    }
    return price.orElseThrow().priceMinor();
  }
}
