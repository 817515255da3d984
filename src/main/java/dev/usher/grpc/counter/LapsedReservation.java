package dev.usher.grpc.counter;

import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.counter.v1.SeatChoice;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SellTickets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes the command that reserves a lapsed reservation's places again. The old one stays lapsed.
 */
record LapsedReservation(BookingRecord old, ReserveTicketsRequest in, CallContext call) {
  private static final String FIELD = "lapsed_reservation";

  static LapsedReservation read(ReserveTicketsRequest in, CallContext call) {
    var fields = call.fields();
    var name =
        ResourceNames.parseEventResource(in.getLapsedReservation(), "bookings", FIELD, fields);
    if (!name.eventId().equals(ResourceNames.parse(in.getParent(), "events", "parent", fields))) {
      fields.add(FIELD, "must be a reservation of the event in parent");
    }
    if (in.hasCustomer()
        || !(in.getHold() + in.getTelephone() + in.getNote()).isEmpty()
        || !in.getChoice().toBuilder()
            .clearSeats()
            .build()
            .equals(SeatChoice.getDefaultInstance())) {
      fields.add(FIELD, "goes only with parent, choice.seats, pay_by_time and request_id");
    }
    call.check();
    var old =
        call.readBooking(Exchanges.ref(name.eventId(), name.id()))
            .orElseThrow(() -> ApiErrors.notFound(in.getLapsedReservation()));
    if (!old.getCounter().getLapsed()) {
      fields.add(FIELD, "has not lapsed");
    } else if (!old.getSeriesId().isEmpty()) {
      fields.add(FIELD, "is a date of a subscription; reserve the whole subscription again");
    }
    call.check();
    return new LapsedReservation(old, in, call);
  }

  /** Returns the old seats with their kinds and code. Any place of a standing area will do. */
  SeatChoice choice() {
    var eventId = old.getEventId();
    var kinds = new LinkedHashMap<String, String>();
    old.getLinesList()
        .forEach(
            line ->
                kinds.put(
                    line.getSeatId(),
                    line.getKindId().isEmpty() ? TicketPrice.FULL : line.getKindId()));
    if (in.getChoice().getSeatsCount() > 0) {
      var named =
          ResourceNames.parseSeats(
              in.getChoice().getSeatsList(), eventId, "choice.seats", call.fields());
      if (!kinds.keySet().containsAll(named)) {
        call.fields().add("choice.seats", "must be seats of the lapsed reservation");
      }
      call.check();
      kinds.keySet().retainAll(named);
    }
    // Numbered seats have no area, so they come first, as the order of the kinds requires.
    Map<String, List<String>> byArea =
        call.readStale(
            eventId,
            view ->
                kinds.keySet().stream()
                    .collect(
                        Collectors.groupingBy(
                            id ->
                                view.seat(eventId, id)
                                    .map(SeatGroupView.Seat::standingAreaId)
                                    .orElse(""),
                            TreeMap::new,
                            Collectors.toList())));
    var choice = SeatChoice.newBuilder().setPromoCode(old.getPromoSpelling());
    byArea.forEach(
        (area, ids) -> {
          if (area.isEmpty()) {
            ids.forEach(id -> choice.addSeats(ResourceNames.seat(eventId, id)));
          } else {
            choice.addStandingBuilder().setAreaId(area).setCount(ids.size());
          }
          ids.stream().map(kinds::get).forEach(choice::addKindIds);
        });
    return choice.build();
  }

  /** Gives the sale the old buyer, and stores the contact and the address for its booking. */
  SeatCommand.Builder complete(SellTickets.Builder sale) {
    call.check();
    var eventId = old.getEventId();
    var buyer = call.readDirectory(view -> view.user(old.getUserId()));
    CounterSaleRpcHandler.withDigest(sale.setUserId(old.getUserId()))
        .setNoCustomer(buyer.isEmpty());
    if (buyer.isPresent()
        && call.readBooking(Exchanges.ref(eventId, sale.getBookingId())).isEmpty()) {
      ReservationFields.store(
          call.readDirectory(view -> view.reservationContact(eventId, old.getBookingId())),
          sale.build(),
          call);
      buyer
          .get()
          .passAddressOn(
              User.bookingKey(eventId, old.getBookingId()),
              List.of(User.bookingKey(eventId, sale.getBookingId())))
          .ifPresent(command -> call.propose("", Bytes.EMPTY, command));
    }
    return SeatCommand.newBuilder().setSellTickets(sale);
  }
}
