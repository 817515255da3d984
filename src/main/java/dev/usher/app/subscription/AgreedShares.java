package dev.usher.app.subscription;

import com.google.common.collect.Lists;
import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.SeriesPriceRecord;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.subscription.SeriesHolder;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a seat of a subscription costs at an agreed date. Dates that are over or cancelled keep
 * their shares, so a change costs only what is left of the season.
 */
final class AgreedShares {
  /**
   * @param isImported whether another system has set the seat's price
   */
  private record Agreed(SubscriptionRow row, AgreedSeat seat, boolean isImported) {
    /**
     * An imported price belongs to its seat. A patron who came in at 0.00 keeps that price on
     * another seat, and pays the series' price for a further one.
     */
    boolean setsPriceOf(AgreedSeat other) {
      return !isImported || seat.getKey() == other.getKey();
    }

    Optional<Long> at(String eventId) {
      int at = row.getEventIdsList().indexOf(eventId);
      return at < 0 ? Optional.empty() : Optional.of(seat.getSharesMinor(at));
    }
  }

  private final SeriesRecord series;
  private final List<Agreed> agreed = new ArrayList<>();

  /** The events over which the series' price is split, by their start. */
  private final List<SeatGroupView.Event> evenings;

  AgreedShares(HeldSubscription held, CallContext call) {
    series = held.series();
    var importedKeys = importedKeys(held.holder());
    for (var row : held.agreed()) {
      // Older tickets do not name their seats, so any seat of such a row may be an imported one.
      boolean mayAllBe = held.holder().older().isPresent() && !row.getImportId().isEmpty();
      for (var seat : SeriesHolder.withKeys(row).getSeatsList()) {
        agreed.add(new Agreed(row, seat, mayAllBe || importedKeys.contains(seat.getKey())));
      }
    }
    var ids = new LinkedHashSet<>(held.eventIds());
    held.changingDates().stream()
        .flatMap(date -> date.tickets().stream())
        .filter(ticket -> ticket.link().getSeatKey() != 0)
        .forEach(ticket -> ids.add(ticket.link().getEventId()));
    // A subscriber who has joined late pays no more for a date than the others.
    series.getEventIdsList().stream()
        .takeWhile(id -> ids.size() < Subscriptions.dateCount(series))
        .forEach(ids::add);
    evenings =
        call.readAll(
            view -> ids.stream().flatMap(id -> view.event(id).stream()).toList(),
            Comparator.comparingLong(SeatGroupView.Event::startTimeMs)
                .thenComparing(SeatGroupView.Event::eventId));
  }

  /** A change joins all rows in one, so only their first tickets still tell the imported seats. */
  private static Set<Long> importedKeys(SeriesHolder holder) {
    return holder.bookings().stream()
        .filter(booking -> booking.getCounter().getImported())
        .flatMap(booking ->
            booking.getLinesList().stream()
                .map(line -> holder.standsFor(booking, line).getSeatKey()))
        .collect(Collectors.toSet());
  }

  /** Returns the share that an old seat has at a date, if that is one of its dates. */
  Optional<Long> ofOld(long key, String eventId) {
    return agreed.stream()
        .filter(each -> each.seat().getKey() == key)
        .flatMap(each -> each.at(eventId).stream())
        .findFirst();
  }

  /**
   * Returns a new seat's share at a date: that of an agreed seat of its category and kind, or else
   * its part of the series' price. It is absent if the series does not sell such a seat.
   *
   * @param singleMinor stands for the single price at an event that has none for such a ticket
   */
  Optional<Long> of(AgreedSeat seat, String eventId, long singleMinor) {
    return agreed.stream()
        .filter(each -> each.setsPriceOf(seat))
        .filter(each -> each.seat().getCategory().equals(seat.getCategory()))
        .filter(each -> each.seat().getKindId().equals(seat.getKindId()))
        .sorted(Comparator.comparing(each -> each.seat().getKey() != seat.getKey()))
        .flatMap(each -> each.at(eventId).stream())
        .findFirst()
        .or(() ->
            priceOf(seat)
                .map(price ->
                    inProportion(price, seat, eventId)
                        .orElseGet(() -> split(price, seat, eventId, singleMinor))));
  }

  private Optional<Long> priceOf(AgreedSeat seat) {
    return Subscriptions.priceOf(series, seat.getCategory(), seat.getKindId())
        .map(SeriesPriceRecord::getPriceMinor);
  }

  /**
   * Once the series has lost an agreed date, its price may be for other dates than the
   * subscriber's. A new seat then relates to an agreed one as their prices in the series do.
   */
  private Optional<Long> inProportion(long priceMinor, AgreedSeat seat, String eventId) {
    for (var each : agreed) {
      var dates = each.row().getEventIdsList();
      var shares = each.seat().getSharesMinorList();
      long sum = shares.stream().mapToLong(Long::longValue).sum();
      long listed = priceOf(each.seat()).orElse(0L);
      if (!series.getEventIdsList().containsAll(dates)
          && dates.contains(eventId)
          && (each.setsPriceOf(seat) || sum == listed)
          && sum > 0
          && listed > 0) {
        long minor =
            BigInteger.valueOf(sum)
                .multiply(BigInteger.valueOf(priceMinor))
                .divide(BigInteger.valueOf(listed))
                .longValue();
        return Optional.of(Subscriptions.split(minor, shares).get(dates.indexOf(eventId)));
      }
    }
    return Optional.empty();
  }

  private long split(long priceMinor, AgreedSeat seat, String eventId, long singleMinor) {
    var listed =
        evenings.stream()
            .map(each ->
                TicketPrice.of(each.priceList(), seat.getCategory(), seat.getKindId())
                    .map(TicketPrice::priceMinor)
                    .orElse(singleMinor))
            .toList();
    int at = Lists.transform(evenings, SeatGroupView.Event::eventId).indexOf(eventId);
    // A subscriber with more dates than the series sells for its price pays for the further ones
    // too.
    int sold = Subscriptions.dateCount(series);
    long minor = priceMinor * Math.max(sold, evenings.size()) / sold;
    return at < 0 ? 0 : Subscriptions.split(minor, listed).get(at);
  }
}
