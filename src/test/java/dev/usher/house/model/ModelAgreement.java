package dev.usher.house.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a sale, an invitation, an import or a change has agreed with a subscriber. Nothing that
 * happens to one date alters it.
 */
public final class ModelAgreement {
  final String series;
  final List<ModelShow> shows;

  /** The kind of ticket for each seat. Empty if the subscriber has another seat at each date. */
  final SortedMap<String, String> seats;

  /** Its dates, and all that have replaced them. */
  final List<ModelBooking> bookings = new ArrayList<>();

  /** The subscribers of the earlier series who were invited to it. */
  public final List<String> invited = new ArrayList<>();

  boolean isDeclined;

  ModelAgreement(String series, List<ModelShow> shows, SortedMap<String, String> seats) {
    this.series = series;
    this.shows = shows;
    this.seats = new TreeMap<>(seats);
  }

  /** Call it when the dates have just been sold, reserved or imported. */
  public static ModelAgreement of(HouseModel house, List<ModelBooking> dates) {
    var first = dates.getFirst();
    var agreed =
        new ModelAgreement(
            first.series(),
            dates.stream().map(ModelBooking::show).toList(),
            ModelShow.hasSameSeats(first.series()) ? first.kindsBySeat() : new TreeMap<>());
    dates.forEach(agreed::add);
    agreed.takeSeats(house);
    return agreed;
  }

  void add(ModelBooking date) {
    bookings.add(date);
    date.agreement = Optional.of(this);
  }

  /** Earlier subscribers, who must have given these seats back date by date, lose them. */
  void takeSeats(HouseModel house) {
    if (stands() && ModelShow.hasSameSeats(series)) {
      house.agreements(series).stream()
          .filter(other -> !other.equals(this) && other.stands())
          .filter(other -> !Collections.disjoint(other.shows, shows))
          .forEach(other -> other.seats.keySet().removeAll(seats.keySet()));
    }
  }

  String holder() {
    return bookings.getFirst().owner();
  }

  boolean isSold() {
    return !isDeclined && bookings.stream().anyMatch(ModelBooking::hasPaidTickets);
  }

  boolean isReserved() {
    return !isDeclined && bookings.stream().anyMatch(ModelBooking::isOpen);
  }

  boolean stands() {
    return isSold() || isReserved();
  }
}
