package dev.usher.house.model;

import dev.usher.house.model.ModelSeat.Claim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongBiFunction;

/** The tickets that a subscriber must have at one show after one agreed seat has changed. */
final class ModelNight {
  /**
   * What becomes of one agreed seat.
   *
   * @param holders several if the seat was bought more than once. The first one lasts.
   * @param before empty for a further seat
   * @param after empty if it is given up
   */
  record Change(List<ModelSeat> holders, Optional<Place> before, Optional<Place> after) {}

  /** A seat with a kind of ticket. */
  record Place(String seat, String kind) {
    static Place of(ModelTicket ticket) {
      return new Place(ticket.seat, ticket.kind);
    }

    boolean isPricedLike(Place other) {
      return kind.equals(other.kind)
          && ModelShow.categoryOf(seat).equals(ModelShow.categoryOf(other.seat));
    }
  }

  /** A ticket before or after the change. */
  record Ticket(ModelBooking booking, Place place, long price, Optional<Claim> claim) {
    /** A ticket that stands for nothing is for the show that it admits to. */
    ModelShow date() {
      return claim.map(Claim::date).orElse(booking.show);
    }

    boolean isOfAnyOf(List<ModelSeat> holders) {
      return claim.filter(each -> holders.contains(each.holder())).isPresent();
    }

    long beyondShare() {
      long issued = claim.orElseThrow().share();
      long agreed = claim.orElseThrow().holder().shares.getOrDefault(date(), issued);
      // A price between the share of its issue and the agreed one has no part of its own.
      return price > Math.max(issued, agreed)
          ? price - Math.max(issued, agreed)
          : Math.min(0, price - Math.min(issued, agreed));
    }
  }

  final ModelShow show;
  final List<Ticket> tickets;

  /** Whether somebody does not get here what the change gives them at the other dates. */
  boolean keepsSeats;

  /** Whether a visitor wants the seat on which another of the same date sits here. */
  boolean isBlocked;

  private final List<ModelSeat> party;
  private final boolean visitorsStay;
  private final ToLongBiFunction<Place, ModelShow> shares;

  /**
   * @param party all that were agreed before the change
   * @param visitorsStay whether those who have changed to this night cannot have the new seat
   * @param shares gives what the changed seat costs at an agreed date
   */
  ModelNight(
      List<ModelBooking> bookings,
      List<ModelSeat> party,
      boolean visitorsStay,
      ToLongBiFunction<Place, ModelShow> shares) {
    this.show = bookings.getFirst().show;
    this.tickets = new ArrayList<>();
    this.party = party;
    this.visitorsStay = visitorsStay;
    this.shares = shares;
    bookings.forEach(booking -> tickets.addAll(ticketsOf(booking)));
  }

  static List<Ticket> ticketsOf(ModelBooking booking) {
    return booking.ticketsLeft().stream()
        .map(each -> new Ticket(booking, Place.of(each), each.value(), each.claim))
        .toList();
  }

  Optional<Ticket> on(String seat) {
    return tickets.stream().filter(each -> each.place().seat().equals(seat)).findFirst();
  }

  /** Each ticket of the changed seat follows it. One for this show's own date chooses first. */
  void follow(Change change) {
    var own =
        tickets.stream()
            .filter(each -> each.isOfAnyOf(change.holders()))
            .sorted(Comparator.comparing(each -> !each.date().equals(show)))
            .toList();
    if (change.after().isEmpty()) {
      tickets.removeAll(own);
    } else {
      own.forEach(each -> follow(each, change));
    }
  }

  private void follow(Ticket old, Change change) {
    var before = change.before().orElseThrow();
    var after = change.after().orElseThrow();
    boolean visits = !old.date().equals(show);
    boolean wasAsAgreed = old.place().isPricedLike(before);
    if (visits && !wasAsAgreed && !old.place().isPricedLike(after)) {
      keepsSeats = true;
      return;
    }
    var seat = old.place().seat();
    if (!after.seat().equals(before.seat()) && (visits && visitorsStay)) {
      keepsSeats = true;
    } else if (!after.seat().equals(before.seat()) && !seat.equals(after.seat())) {
      seat = isFreeFor(old.date(), after.seat()) ? after.seat() : seat;
    }
    tickets.remove(old);
    var place = new Place(seat, after.kind());
    var holder = change.holders().getFirst();
    if (on(seat).isPresent()) {
      takeOver(holder, old.date(), place);
    } else if (place.isPricedLike(old.place())) {
      add(old.booking(), place, old.price(), holder, old.date(), old.claim().orElseThrow().share());
    } else {
      long share = shares.applyAsLong(place, old.date());
      long price = Math.max(0, share + (wasAsAgreed ? old.beyondShare() : 0));
      add(old.booking(), place, price, holder, old.date(), share);
    }
  }

  /**
   * The party's tickets for an agreed date get one more.
   *
   * @param asAgreed those of them that have their agreed category and kind
   */
  void grow(Change change, ModelShow date, List<Ticket> asAgreed) {
    var place = change.after().orElseThrow();
    var holder = change.holders().getFirst();
    boolean visits = !date.equals(show);
    if (visits && visitorsStay) {
      keepsSeats = true;
    } else if (isFreeFor(date, place.seat()) && on(place.seat()).isPresent()) {
      takeOver(holder, date, place);
    } else if (on(place.seat()).isEmpty()) {
      long surcharge =
          asAgreed.stream()
              .filter(any -> visits)
              .min(Comparator.comparing(each -> !each.place().isPricedLike(place)))
              .map(each -> Math.max(0, each.beyondShare()))
              .orElse(0L);
      long share = shares.applyAsLong(place, date);
      var beside = tickets.stream().filter(each -> each.date().equals(date)).findFirst();
      add(beside.orElseThrow().booking(), place, share + surcharge, holder, date, share);
    }
  }

  /** Notes it if the party needs the seat here for another date. */
  private boolean isFreeFor(ModelShow date, String seat) {
    var rival = on(seat).filter(each -> each.isOfAnyOf(party));
    if (rival.filter(each -> each.date().equals(date)).isPresent()) {
      Expect.that(!date.equals(show), "two of a party have got %s of %s", seat, show.name());
      isBlocked = true;
    }
    keepsSeats |= rival.isPresent();
    return rival.isEmpty();
  }

  /** A further ticket on the new seat becomes that seat's ticket. */
  private void takeOver(ModelSeat holder, ModelShow date, Place place) {
    var further = on(place.seat()).orElseThrow();
    tickets.remove(further);
    long price =
        place.isPricedLike(further.place()) ? further.price() : shares.applyAsLong(place, date);
    add(further.booking(), place, price, holder, date, price);
  }

  private void add(
      ModelBooking booking, Place place, long price, ModelSeat holder, ModelShow date, long share) {
    tickets.add(new Ticket(booking, place, price, Optional.of(new Claim(holder, date, share))));
  }
}
