package dev.usher.house.model;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Who has which seats of a series, and how far each subscriber has got with its renewal. */
public record ModelSubscribers(HouseModel house, String series, List<ModelShow> shows) {
  /** A changed night counts as the date that it has replaced. */
  private boolean isDate(ModelBooking booking) {
    return booking.series().equals(series) && shows.contains(booking.show);
  }

  private static boolean hasTickets(ModelBooking booking) {
    return !booking.subscribed().isEmpty();
  }

  /** Changed nights do not count once the other dates are gone. */
  private boolean hasGivenUp(String user) {
    var dates = datesOf(user);
    return dates.stream().noneMatch(ModelBooking::hasSeatsInItsSeries)
        && dates.stream().anyMatch(each -> each.isPaid && !each.hasExchanged());
  }

  /** Whether the user has changed a night, and the house has cancelled all other dates. */
  public boolean hasOnlyAChangedNight(String user) {
    var dates = datesOf(user);
    return hasGivenUp(user)
        && dates.stream().anyMatch(ModelSubscribers::hasTickets)
        && dates.stream().allMatch(each -> each.hasExchanged() || each.show.isCancelled());
  }

  /** One user's bookings of the series, in any state. */
  public List<ModelBooking> datesOf(String user) {
    return house.bookingsOf(user).stream().filter(this::isDate).toList();
  }

  /** The bookings that still have tickets, by their user. */
  public SortedMap<String, List<ModelBooking>> byUser() {
    return house.bookings().stream()
        .filter(each -> isDate(each) && hasTickets(each) && !hasGivenUp(each.owner()))
        .collect(Collectors.groupingBy(ModelBooking::owner, TreeMap::new, Collectors.toList()));
  }

  /**
   * The kind of ticket for each seat that the subscriber has at most of its dates. After changes of
   * the whole subscription, only the dates that the last one has changed count.
   */
  public SortedMap<String, String> seatsOf(String user) {
    var all = datesOf(user).stream().filter(each -> hasTickets(each) && !hasGivenUp(user)).toList();
    int last = all.stream().mapToInt(ModelSubscribers::changesOf).max().orElse(0);
    var changed =
        all.stream().filter(each -> changesOf(each) == last).map(ModelBooking::show).toList();
    var dates =
        all.stream()
            .filter(each -> changed.contains(each.show))
            .filter(each -> changesOf(each) == last || !each.hasExchanged())
            .toList();
    var tickets = dates.stream().flatMap(each -> each.subscribed().stream()).toList();
    var kinds = new TreeMap<String, String>();
    for (var ticket : tickets) {
      if (2 * tickets.stream().filter(each -> each.seat.equals(ticket.seat)).count()
          > dates.stream().map(ModelBooking::show).distinct().count()) {
        kinds.put(ticket.seat, ticket.kind);
      }
    }
    return kinds;
  }

  private static int changesOf(ModelBooking date) {
    return date.rebookedFrom.map(old -> changesOf(old) + 1).orElse(0);
  }

  /** The address of the first date that still has tickets, or else of any. */
  public String addressOf(String user) {
    return datesOf(user).stream()
        .min(
            Comparator.comparing((ModelBooking each) -> !hasTickets(each))
                .thenComparing(each -> shows.indexOf(each.show)))
        .orElseThrow()
        .mail
        .buyer();
  }

  /**
   * The bookings of this series that renew a subscriber's seats. They belong to the subscriber, or
   * to another user of the same customer or address.
   */
  public List<ModelBooking> renewalsOf(String user, ModelSubscribers old) {
    var subscribers = old.byUser();
    return house.bookings().stream()
        .filter(this::isDate)
        .filter(
            each -> {
              var renewed =
                  subscribers.keySet().stream()
                      .filter(other -> isSamePerson(subscribers.get(other).getFirst(), each))
                      .filter(
                          other ->
                              each.tickets.stream()
                                  .anyMatch(ticket -> old.seatsOf(other).containsKey(ticket.seat)))
                      .toList();
              boolean isForDuplicate =
                  !subscribers.containsKey(each.owner())
                      && each.bill().filter(bill -> bill.isRenewal).isPresent()
                      && isSameCustomer(user, each.owner());
              return renewed.isEmpty()
                  ? each.owner().equals(user) || isForDuplicate
                  : renewed.contains(user);
            })
        .toList();
  }

  private boolean isSamePerson(ModelBooking one, ModelBooking other) {
    return one.owner().equals(other.owner())
        || isSameCustomer(one.owner(), other.owner())
        || (!house.isErased(one.owner())
            && !house.isErased(other.owner())
            && !one.mail.buyer().isEmpty()
            && one.mail.buyer().equals(other.mail.buyer()));
  }

  private boolean isSameCustomer(String one, String other) {
    var customer = house.customer(one).map(ModelCustomer::root);
    return !house.isErased(one)
        && !house.isErased(other)
        && customer.isPresent()
        && customer.equals(house.customer(other).map(ModelCustomer::root));
  }

  /**
   * What the list may say of somebody who renews with this series. The model does not know all
   * blocks, so seats that no booking has may be taken too.
   *
   * @param old the earlier series
   */
  public Set<String> statesOf(String user, ModelSubscribers old) {
    var seats = old.seatsOf(user).keySet();
    var own = renewalsOf(user, old);
    if (own.stream().anyMatch(ModelBooking::isOpen)) {
      return Set.of("OPEN");
    } else if (!own.isEmpty()) {
      boolean isRenewed =
          own.stream().anyMatch(each -> hasTickets(each) && !hasGivenUp(each.owner()));
      return Set.of(isRenewed ? "RENEWED" : "ENDED");
    }
    boolean isSold =
        house.bookings().stream()
            .filter(
                each ->
                    shows.contains(each.show)
                        && (each.isOpen() || (each.isPaid && !each.show.isCancelled())))
            .flatMap(each -> each.ticketsLeft().stream())
            .anyMatch(ticket -> seats.contains(ticket.seat));
    return isSold || seats.isEmpty() ? Set.of("SEAT_TAKEN") : Set.of("SEAT_TAKEN", "NOT_INVITED");
  }
}
