package dev.usher.app.subscription;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.Subscription;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.MakeUps;
import dev.usher.app.booking.Nights;
import dev.usher.app.order.OrderProtoMapper;
import dev.usher.auth.Role;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.ledger.TicketLines;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.StandsFor;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Night;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the API's list of a subscription's dates. Each date has its share of the price, and the
 * bookings that have its tickets.
 *
 * <p>An agreed date is an event that the subscription was sold with. Its tickets may be for another
 * event by now: if a subscriber exchanges 3 May for 10 May, the booking for 10 May is listed under
 * 3 May.
 *
 * @param purchases the purchases that contain the subscription's bookings
 */
record AgreedDates(HeldSubscription held, List<Purchase> purchases, CallContext call) {
  /** The tickets of one booking that are listed under one date. They may be returned. */
  private record Part(BookingRecord booking, List<TicketLine> lines) {
    /** Whether at least one of the tickets has not been returned. */
    boolean isValid() {
      return lines.stream().anyMatch(line -> !line.getReturned());
    }
  }

  /** Returns the agreed dates, and then any other date under which a coming ticket is listed. */
  List<Subscription.Date> toProto() {
    var others =
        held.bookings().stream()
            .flatMap(each -> Reservations.lines(each).stream().map(line -> dateOf(each, line)));
    var listed = new HashSet<BookingRef>();
    var dates = new ArrayList<Subscription.Date>();
    for (var eventId : Stream.concat(held.eventIds().stream(), others).distinct().toList()) {
      dates.add(date(eventId, listed));
    }
    return dates;
  }

  /**
   * Returns the names of the bookings whose tickets are to be printed: the subscription's coming
   * bookings, and the other bookings of their {@link Night}, such as added tickets.
   */
  List<String> toPrint() {
    return held.bookings().stream()
        .flatMap(each -> nightOf(each).withNamed().stream())
        .map(BookingRefs::nameOf)
        .distinct()
        .toList();
  }

  /** Returns the booking's night. Reads its purchase only if {@code purchases} lacks it. */
  private Night nightOf(BookingRecord booking) {
    return purchases.stream()
        .filter(purchase -> purchase.member(BookingRefs.of(booking)).isPresent())
        .findFirst()
        .map(purchase -> Nights.of(purchase, booking, call))
        .orElseGet(() -> Nights.read(booking, call));
  }

  /**
   * Returns the event id of the date under which a ticket is listed. That is the agreed date that
   * the ticket stands for. A further ticket, which stands for no agreed seat, takes the date of the
   * first ticket in its booking that does. If the booking has only further tickets, the date is the
   * booking's own event.
   */
  private String dateOf(BookingRecord booking, TicketLine line) {
    return Stream.concat(Stream.of(line), booking.getLinesList().stream())
        .map(each -> held.holder().standsFor(booking, each))
        .filter(link -> link.getSeatKey() != 0)
        .map(StandsFor::getEventId)
        .findFirst()
        .orElse(booking.getEventId());
  }

  /**
   * Describes one date. It shows the bookings that have valid tickets for it, and those whose event
   * is cancelled. If no ticket is valid, it also shows the newest booking that had one.
   *
   * @param listed the bookings of added tickets that earlier dates show. This method adds those
   *     that it shows, so that no such booking appears twice.
   */
  private Subscription.Date date(String eventId, Set<BookingRef> listed) {
    long share = 0;
    for (var row : held.agreed()) {
      int at = row.getEventIdsList().indexOf(eventId);
      for (var seat : at < 0 ? List.<AgreedSeat>of() : held.holder().seatsOf(row)) {
        share += seat.getSharesMinor(at);
      }
    }
    var parts =
        held.allBookings().stream()
            .sorted(UserBookingsQuery.Order.OLDEST_FIRST)
            .map(booking -> partOf(booking, eventId))
            .filter(part -> !part.lines().isEmpty())
            .toList();
    boolean hasTickets = parts.stream().anyMatch(Part::isValid);
    var date =
        Subscription.Date.newBuilder()
            .setEvent(ResourceNames.event(eventId))
            .setShare(MoneyCodec.toProto(share, held.currency()));
    var agreedFirst =
        Comparator.comparing((Part each) -> !each.booking().getEventId().equals(eventId));
    var shown = new LinkedHashMap<Part, Subscription.DateBooking>();
    for (var part : parts.stream().sorted(agreedFirst).toList()) {
      var described = describe(List.of(part));
      if (part.isValid()
          || described.getStatus() == Booking.Status.STATUS_EVENT_CANCELLED
          || (!hasTickets && part.equals(parts.getLast()))) {
        shown.put(part, described);
      }
    }
    // Tickets that the counter has added are in bookings of their own, outside the subscription.
    // They are found through the night that they share with a booking of this date.
    held.allBookings().stream()
        .filter(each -> each.getLinesCount() > 0 && dateOf(each, each.getLines(0)).equals(eventId))
        .flatMap(each -> nightOf(each).others().stream())
        .filter(added -> Subscriptions.seriesOf(added).isEmpty())
        .filter(added -> listed.add(BookingRefs.of(added)))
        .map(added -> new Part(added, added.getLinesList()))
        .forEach(part -> shown.put(part, describe(List.of(part))));
    date.addAllBookings(shown.values());
    for (var night : byNight(shown.keySet())) {
      date.addNights(describe(night));
    }
    return date.build();
  }

  /** Groups the parts by {@link Night}. A part without valid tickets forms a group of its own. */
  private Collection<List<Part>> byNight(Collection<Part> parts) {
    var nights = new LinkedHashMap<Object, List<Part>>();
    for (var part : parts) {
      var key =
          part.isValid() ? BookingRefs.of(nightOf(part.booking()).withNamed().getFirst()) : part;
      nights.computeIfAbsent(key, _ -> new ArrayList<>()).add(part);
    }
    return nights.values();
  }

  /**
   * Returns the booking's tickets that are listed under this date. Tickets that another booking has
   * replaced are left out: those that were exchanged, and all tickets of a reservation that has a
   * successor. Tickets for a cancelled event stay, even if another event has made up for it.
   */
  private Part partOf(BookingRecord booking, String eventId) {
    var replaced =
        booking.getExchangesList().stream()
            .filter(each -> !each.getLocked() && !each.getMakeUp())
            .flatMap(each -> each.getSeatIdsList().stream())
            .collect(Collectors.toSet());
    return new Part(
        booking,
        booking.getLinesList().stream()
            .filter(line -> !booking.getCounter().hasSuccessor())
            .filter(line -> !(line.getReturned() && replaced.contains(line.getSeatId())))
            .filter(line -> dateOf(booking, line).equals(eventId))
            .toList());
  }

  /**
   * Describes one or more parts for the same event as one entry. The entry has the name, number and
   * status of the first part's booking, and the seats and value of all valid tickets.
   */
  private Subscription.DateBooking describe(List<Part> parts) {
    var booking = parts.getFirst().booking();
    var eventId = booking.getEventId();
    var valid =
        parts.stream()
            .flatMap(part -> part.lines().stream())
            .filter(line -> !line.getReturned())
            .toList();
    var shown =
        Subscription.DateBooking.newBuilder()
            .setName(BookingRefs.nameOf(booking))
            .setNumber(BookingNumber.of(eventId, booking.getBookingId()))
            .setValue(MoneyCodec.toProto(TicketLines.left(valid), booking.getCurrency()))
            .setCanMakeUp(call.has(Role.BOX_OFFICE) && MakeUps.isOffered(booking, call));
    return call.readStale(
        eventId,
        view -> {
          var status = view.status(booking);
          var plan = view.planOfEvent(eventId).orElseThrow().history();
          var seatIds =
              valid.stream()
                  .flatMap(line -> view.seat(eventId, line.getSeatId()).stream())
                  .sorted(Comparator.comparingInt(SeatGroupView.Seat::position))
                  .map(SeatGroupView.Seat::seatId);
          var seats = BookingRecord.newBuilder().addAllSeatIds(seatIds.toList());
          return shown
              .setStatus(status.status())
              .addAllSeats(OrderProtoMapper.seats(seats.build(), status.event(), plan))
              .build();
        });
  }
}
