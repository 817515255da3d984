package dev.usher.booking.order;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Checks that the holds of one series are a whole subscription, and splits its price over them. */
final class SubscriptionPrice {
  record Ticket(String seatId, String category, String kindId, long listedMinor) {}

  /**
   * @param tickets sorted, so that the tickets of one subscriber have the same place at each date
   * @param seatIds in the order of the hold
   */
  record Evening(OrderPart.Builder part, long startMs, List<Ticket> tickets, List<String> seatIds) {
    static Evening of(OrderPart.Builder part, HoldRecord hold, SeatGroupView view) {
      var event = view.event(hold.getEventId()).orElseThrow();
      var tickets = new ArrayList<Ticket>();
      for (var line : hold.getLinesList()) {
        var category = view.seat(event.eventId(), line.getSeatId()).orElseThrow().category();
        // The counter's prices have no fee, but its subscriptions have the same shares.
        long listed =
            !hold.getAtCounter()
                ? line.getPriceMinor()
                : TicketPrice.of(event.priceList(), category, line.getKindId())
                    .map(TicketPrice::priceMinor)
                    .orElse(line.getPriceMinor());
        tickets.add(new Ticket(line.getSeatId(), category, line.getKindId(), listed));
      }
      tickets.sort(
          Comparator.comparing(Ticket::category)
              .thenComparing(Ticket::kindId)
              .thenComparing(Ticket::seatId));
      return new Evening(part, event.startTimeMs(), tickets, hold.getSeatIdsList());
    }

    private List<List<String>> places(boolean withSeats) {
      return tickets.stream()
          .map(each -> List.of(each.category(), each.kindId(), withSeats ? each.seatId() : ""))
          .toList();
    }
  }

  private SubscriptionPrice() {}

  /** Gives the parts their shares, and adds the subscription to the terms. */
  static Optional<Refusal> apply(
      SeriesRecord series, List<Evening> held, OrderTerms.Builder terms) {
    var dates = held.stream().sorted(Comparator.comparingLong(Evening::startMs)).toList();
    var problem = check(series, dates);
    if (problem.isPresent()) {
      return problem.map(text -> Subscriptions.incomplete(series.getSeriesId(), text));
    }
    var subscription =
        terms
            .addSubscriptionsBuilder()
            .setSeriesId(series.getSeriesId())
            .setDisplayName(series.getDisplayName());
    dates.forEach(date -> date.part().setNoReturn(true).setAmountMinor(0));
    for (var ticket : dates.getFirst().tickets()) {
      var price = Subscriptions.priceOf(series, ticket.category(), ticket.kindId());
      if (price.isEmpty()) {
        return Optional.of(
            Subscriptions.notSold(ticket.seatId(), ticket.category(), ticket.kindId()));
      }
      share(price.get().getPriceMinor(), subscription.getPricesMinorCount(), dates);
      subscription.addPricesMinor(price.get().getPriceMinor());
    }
    return Optional.empty();
  }

  /** Returns the dates and seats that an order agrees, once {@link #apply} has priced them. */
  static SubscriptionRow.Builder row(List<Evening> held) {
    var dates = held.stream().sorted(Comparator.comparingLong(Evening::startMs)).toList();
    boolean isFixed = dates.stream().map(date -> date.places(true)).distinct().count() == 1;
    var row = SubscriptionRow.newBuilder();
    dates.forEach(date -> row.addEventIds(date.part().getBooking().getEventId()));
    var first = dates.getFirst();
    var sorted = first.tickets().stream().map(Ticket::seatId).toList();
    for (var seatId : first.seatIds()) {
      int place = sorted.indexOf(seatId);
      var ticket = first.tickets().get(place);
      var seat =
          row.addSeatsBuilder()
              .setSeatId(isFixed ? seatId : "")
              .setKindId(ticket.kindId())
              .setCategory(ticket.category());
      dates.forEach(date -> seat.addSharesMinor(date.part().getShares(place).getAmountMinor()));
    }
    return row;
  }

  private static Optional<String> check(SeriesRecord series, List<Evening> dates) {
    if (dates.size() != Subscriptions.dateCount(series)
        || !dates.stream()
            .allMatch(
                date -> series.getEventIdsList().contains(date.part().getBooking().getEventId()))) {
      return Optional.of("has " + Subscriptions.dateCount(series) + " of its dates");
    }
    return dates.stream().map(date -> date.places(series.getSameSeat())).distinct().count() == 1
        ? Optional.empty()
        : Optional.of(
            "has the same "
                + (series.getSameSeat() ? "seats, " : "")
                + "categories and kinds at each date");
  }

  private static void share(long priceMinor, int place, List<Evening> dates) {
    var shares =
        Subscriptions.split(
                priceMinor,
                dates.stream().map(date -> date.tickets().get(place).listedMinor()).toList())
            .iterator();
    for (var date : dates) {
      var ticket = date.tickets().get(place);
      long minor = shares.next();
      date.part()
          .setAmountMinor(date.part().getAmountMinor() + minor)
          .addSharesBuilder()
          .setSeatId(ticket.seatId())
          .setListedMinor(ticket.listedMinor())
          .setAmountMinor(minor);
    }
  }
}
