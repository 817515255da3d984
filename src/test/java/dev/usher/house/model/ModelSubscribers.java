package dev.usher.house.model;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Who has which seats of a series, and how far each subscriber has got with its renewal. */
public record ModelSubscribers(HouseModel house, String series) {
  private static boolean hasTickets(ModelBooking booking) {
    return booking.isPaid && !booking.ticketsLeft().isEmpty() && !booking.show.isCancelled();
  }

  /** One user's bookings of the series, in any state. */
  public List<ModelBooking> datesOf(String user) {
    return house.bookingsOf(user).stream().filter(each -> each.series().equals(series)).toList();
  }

  /** The bookings that still have tickets, by their user. */
  public SortedMap<String, List<ModelBooking>> byUser() {
    return house.bookings().stream()
        .filter(each -> each.series().equals(series) && hasTickets(each))
        .collect(Collectors.groupingBy(ModelBooking::owner, TreeMap::new, Collectors.toList()));
  }

  /** The kind of ticket for each seat that the subscriber has at most of its dates. */
  public SortedMap<String, String> seatsOf(String user) {
    var dates = datesOf(user).stream().filter(ModelSubscribers::hasTickets).toList();
    var tickets = dates.stream().flatMap(each -> each.ticketsLeft().stream()).toList();
    var kinds = new TreeMap<String, String>();
    for (var ticket : tickets) {
      if (2 * tickets.stream().filter(each -> each.seat.equals(ticket.seat)).count()
          > dates.stream().map(ModelBooking::show).distinct().count()) {
        kinds.put(ticket.seat, ticket.kind);
      }
    }
    return kinds;
  }

  /**
   * What the list may say of somebody who renews with this series. The model does not know all
   * blocks, so seats that no booking has may be taken too.
   *
   * @param seats the subscriber's in the earlier series
   * @param shows the dates of this series
   */
  public Set<String> statesOf(String user, Set<String> seats, List<ModelShow> shows) {
    var own = datesOf(user);
    if (own.stream().anyMatch(ModelBooking::isOpen)) {
      return Set.of("OPEN");
    } else if (!own.isEmpty()) {
      return Set.of(own.stream().anyMatch(ModelSubscribers::hasTickets) ? "RENEWED" : "ENDED");
    }
    boolean isSold =
        house.bookings().stream()
            .filter(each -> shows.contains(each.show) && (each.isOpen() || hasTickets(each)))
            .flatMap(each -> each.ticketsLeft().stream())
            .anyMatch(ticket -> seats.contains(ticket.seat));
    return isSold || seats.isEmpty() ? Set.of("SEAT_TAKEN") : Set.of("SEAT_TAKEN", "NOT_INVITED");
  }
}
