package dev.usher.house.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a sale, an invitation, an import or a change has agreed with a subscriber. Nothing that
 * happens to one date alters it.
 */
public final class ModelAgreement {
  private final HouseModel house;
  final String series;
  final List<ModelShow> shows;

  /** The kind of ticket for each seat. Empty if the subscriber has another seat at each date. */
  final SortedMap<String, String> seats;

  /** Those for whom it was made, even if somebody else has got their seat since. */
  final List<ModelSeat> party = new ArrayList<>();

  /** Its dates, and all that have replaced them. */
  final List<ModelBooking> bookings = new ArrayList<>();

  /** The subscribers of the earlier series who were invited to it. */
  public final List<String> invited = new ArrayList<>();

  boolean isDeclined;
  boolean hasNotice;

  /** A change has made it of several. Its unpaid dates are then served by their tickets. */
  boolean isJoined;

  /** It is for the unpaid dates of a reservation whose paid ones belong to a joined agreement. */
  boolean isRest;

  ModelAgreement(
      HouseModel house, String series, List<ModelShow> shows, SortedMap<String, String> seats) {
    this.house = house;
    this.series = series;
    this.shows = shows;
    this.seats = new TreeMap<>(seats);
  }

  /** Call it when the dates have just been sold, reserved or imported. */
  public static ModelAgreement of(HouseModel house, List<ModelBooking> dates) {
    return of(house, dates, dates.stream().map(ModelBooking::show).toList());
  }

  /** An import that breaks off has agreed shows for which it has made no tickets. */
  public static ModelAgreement of(
      HouseModel house, List<ModelBooking> dates, List<ModelShow> shows) {
    var first = dates.getFirst();
    var agreed =
        new ModelAgreement(
            house,
            first.series(),
            shows,
            ModelShow.hasSameSeats(first.series()) ? first.kindsBySeat() : new TreeMap<>());
    // New tickets do not revive what the holder has given back.
    agreed
        .ofHolder(first.owner())
        .filter(old -> old.wasPaid() && !old.stands())
        .toList()
        .forEach(old -> old.isDeclined = true);
    dates.forEach(agreed::add);
    first.tickets.forEach(ticket -> agreed.join(ticket, dates));
    agreed.takeSeats();
    return agreed;
  }

  /** Somebody has this ticket of the first date, and one like it at each other date. */
  private void join(ModelTicket first, List<ModelBooking> dates) {
    var seat = ModelShow.hasSameSeats(series) ? first.seat : "";
    var holder = new ModelSeat(seat, ModelShow.categoryOf(first.seat), first.kind);
    holder.isImported = dates.getFirst().isImported();
    party.add(holder);
    for (var date : dates) {
      for (var ticket : date.tickets) {
        if (seat.isEmpty() || ticket.seat.equals(seat)) {
          holder.shares.put(date.show, ticket.price);
          ticket.claim = Optional.of(new ModelSeat.Claim(holder, date.show, ticket.price));
        }
      }
    }
  }

  /**
   * Returns what the unpaid dates of a joined agreement stand for. Their tickets tell the seats.
   */
  ModelAgreement restOf(List<ModelBooking> dates) {
    var claims = ticketsOf(dates).flatMap(ticket -> ticket.claim.stream()).toList();
    var holders = claims.stream().map(ModelSeat.Claim::holder).distinct().toList();
    boolean isPart = holders.stream().anyMatch(this::isFor);
    var agreed = new LinkedHashSet<>(isPart ? shows : List.<ModelShow>of());
    claims.forEach(claim -> agreed.add(claim.date()));
    var rest = new ModelAgreement(house, series, List.copyOf(agreed), new TreeMap<>());
    rest.isRest = true;
    rest.hasNotice = isPart && hasNotice;
    rest.bookings.addAll(dates);
    rest.party.addAll(holders);
    return rest;
  }

  /** Whether it is sold, and has a seat and shares for this one of the party. */
  boolean isFor(ModelSeat holder) {
    return isSold() && party.contains(holder);
  }

  /** A change of the unpaid dates has decided these people's seats. */
  void release(Collection<ModelSeat> holders) {
    holders.stream().filter(party::contains).forEach(each -> seats.remove(each.seat));
    party.removeAll(holders);
  }

  private static Stream<ModelTicket> ticketsOf(List<ModelBooking> dates) {
    return dates.stream().flatMap(date -> date.ticketsLeft().stream());
  }

  void add(ModelBooking date) {
    bookings.add(date);
    date.agreement = Optional.of(this);
  }

  /** Earlier subscribers, who must have given these seats back date by date, lose them. */
  void takeSeats() {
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

  /** All that a holder has bought of a series is one subscription, which lasts with any ticket. */
  boolean isSold() {
    return !isDeclined
        && wasPaid()
        && (hasTickets() || ofHolder(holder()).anyMatch(ModelAgreement::hasTickets));
  }

  boolean hasLostItsSeats() {
    return ModelShow.hasSameSeats(series) && seats.isEmpty();
  }

  private boolean hasTickets() {
    return bookings.stream().anyMatch(ModelBooking::hasPaidTickets);
  }

  private boolean wasPaid() {
    return isRest || bookings.stream().anyMatch(ModelBooking::isPaid);
  }

  private Stream<ModelAgreement> ofHolder(String user) {
    return house.bookingsOf(user).stream()
        .flatMap(each -> each.agreement.stream())
        .filter(each -> !user.isEmpty() && each.series.equals(series) && !each.isDeclined)
        .distinct();
  }

  boolean isReserved() {
    return !isDeclined && bookings.stream().anyMatch(ModelBooking::isOpen);
  }

  boolean stands() {
    return isSold() || isReserved();
  }

  /** A sale whose own tickets are all gone may count, as long as its holder has others. */
  boolean counts(Predicate<String> isShown) {
    return stands() && (!isSold() || hasTickets() || seats.keySet().stream().allMatch(isShown));
  }
}
