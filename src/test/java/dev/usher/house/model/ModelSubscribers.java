package dev.usher.house.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who has which seats of a series, and how far each subscriber has got with its renewal. */
public record ModelSubscribers(HouseModel house, String series, List<ModelShow> shows) {
  /** One user's bookings of the series, in any state. */
  public List<ModelBooking> datesOf(String user) {
    return house.bookingsOf(user).stream()
        .filter(each -> each.series().equals(series) && shows.contains(each.show))
        .toList();
  }

  private Stream<ModelAgreement> sold() {
    return house.agreements(series).stream().filter(ModelAgreement::isSold);
  }

  /** Those whom a renewal offers seats. */
  public SortedSet<String> users() {
    return sold()
        .filter(each -> !each.seats.isEmpty())
        .map(ModelAgreement::holder)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The kind of ticket for each seat that is agreed with the subscriber. */
  public SortedMap<String, String> agreedWith(String user) {
    var kinds = new TreeMap<String, String>();
    sold().filter(each -> each.holder().equals(user)).forEach(each -> kinds.putAll(each.seats));
    return kinds;
  }

  /** The address of the first date that was not given back, or else of any. */
  public String addressOf(String user) {
    return datesOf(user).stream()
        .min(
            Comparator.comparing(
                    (ModelBooking each) -> !each.hasPaidTickets() && !each.hasChangedNight)
                .thenComparing(each -> shows.indexOf(each.show)))
        .orElseThrow()
        .mail
        .buyer();
  }

  /** The bookings of this series that renew a subscriber's seats. */
  public List<ModelBooking> renewalsOf(String user, ModelSubscribers old) {
    return renewing(user, old).flatMap(each -> each.bookings.stream()).toList();
  }

  private Stream<ModelAgreement> renewing(String user, ModelSubscribers old) {
    return house.agreements(series).stream().filter(each -> renewedBy(each, old).contains(user));
  }

  /** Who buys without an invitation may renew for another user of the same customer or address. */
  private List<String> renewedBy(ModelAgreement next, ModelSubscribers old) {
    if (!next.invited.isEmpty()) {
      return next.invited;
    }
    var users =
        old.sold()
            .filter(each -> !Collections.disjoint(each.seats.keySet(), next.seats.keySet()))
            .filter(each -> isSamePerson(each.bookings.getFirst(), next.bookings.getFirst()))
            .map(ModelAgreement::holder)
            .toList();
    return users.isEmpty() ? List.of(next.holder()) : users;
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
    var seats = old.agreedWith(user).keySet();
    var own = renewing(user, old).toList();
    if (own.stream().anyMatch(ModelAgreement::isReserved)) {
      return Set.of("OPEN");
    } else if (!own.isEmpty()) {
      return Set.of(own.stream().anyMatch(ModelAgreement::isSold) ? "RENEWED" : "ENDED");
    }
    boolean isSold =
        house.bookings().stream()
            .filter(
                each ->
                    shows.contains(each.show)
                        && (each.isOpen() || (each.isPaid && !each.show.isCancelled())))
            .flatMap(each -> each.ticketsLeft().stream())
            .anyMatch(ticket -> seats.contains(ticket.seat));
    return isSold ? Set.of("SEAT_TAKEN") : Set.of("SEAT_TAKEN", "NOT_INVITED");
  }
}
