package dev.usher.upgrade;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.usher.seats.proto.AgreedSeat;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.proto.TicketLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Works out the subscriptions that releases before cluster version 9 sold in one series. They kept
 * only the tickets, so what was agreed has to be guessed:
 *
 * <ol>
 *   <li>Only the dates that the last change or decline of the whole subscription has reached count.
 *   <li>A ticket counts as it was issued, even if it was returned or exchanged for another night. A
 *       seat that was returned at every date does not.
 *   <li>The most frequent seats win. In a tie, those win that staff have not moved.
 *   <li>If two holders get one seat, it stays with the one who had it at the later date.
 * </ol>
 *
 * <p>A row is unsure if the dates disagree with it in anything but a changed night.
 */
public final class SubscriptionGuess {
  private static final String SOLD_ID = "older";

  /**
   * A booking, with what its seat group knows about it.
   *
   * @param wasDeclined whether a change or decline of the whole subscription has ended it
   * @param categories by the ids of its seats
   */
  public record Date(
      BookingRecord booking,
      long startMs,
      boolean isCancelled,
      boolean wasDeclined,
      Map<String, String> categories) {
    private boolean isReplaced() {
      return wasDeclined
          || booking.getExchangesList().stream().anyMatch(ExchangeRecord::getRebooked);
    }

    /** How many changes and declines of the whole subscription have reached the booking. */
    private int changes() {
      return booking.getCounter().getOrigin().getRebookings() + (wasDeclined ? 1 : 0);
    }
  }

  private record Ticket(Date date, TicketLine line) {
    String seatId() {
      return line.getSeatId();
    }

    boolean isGivenBack() {
      return !date.isCancelled() && !isKept(date.booking(), line);
    }

    boolean wasMoved() {
      return SubscriptionGuess.wasMoved(date.booking(), seatId());
    }
  }

  private final SeriesRecord series;
  private final ListMultimap<String, Date> byUser = ArrayListMultimap.create();

  /** The bookings that have a valid ticket for each seat. */
  private final ListMultimap<String, BookingRecord> bySeat = ArrayListMultimap.create();

  /**
   * @param series has only its id if it is deleted
   * @param dates the bookings of the holders whose rows are asked for
   * @param others the series' bookings of all holders, as far as they were read
   */
  public SubscriptionGuess(SeriesRecord series, List<Date> dates, List<BookingRecord> others) {
    this.series = series;
    dates.stream()
        .filter(date -> isOwnDate(date.booking()))
        .sorted(Comparator.comparingLong(Date::startMs))
        .forEach(date -> byUser.put(date.booking().getUserId(), date));
    for (var booking : others) {
      if (series.getSameSeat()
          && series.getChoiceCount() == 0
          && isOwnDate(booking)
          && booking.getState() == State.STATE_CONFIRMED) {
        booking.getSeatIdsList().forEach(id -> bySeat.put(id, booking));
      }
    }
  }

  private boolean isOwnDate(BookingRecord booking) {
    return !booking.getSeriesId().isEmpty()
        && (series.getEventIdsCount() == 0 || position(booking) >= 0);
  }

  private int position(BookingRecord booking) {
    return series.getEventIdsList().indexOf(booking.getEventId());
  }

  /** Returns one row for all that the user has bought, and one for each reservation. */
  public List<SubscriptionRow> rowsOf(String userId) {
    var own = byUser.get(userId);
    var sold = own.stream().filter(date -> date.booking().getInLedger()).toList();
    var reserved =
        own.stream()
            .collect(
                Collectors.groupingBy(
                    SubscriptionGuess::keepingOf, TreeMap::new, Collectors.toList()));
    sold.forEach(date -> reserved.remove(keepingOf(date)));
    reserved.remove("");
    var rows = new ArrayList<SubscriptionRow>();
    if (!sold.isEmpty()) {
      rows.add(sold(sold).setId(SOLD_ID).build());
    }
    reserved.forEach((id, dates) -> rows.add(reserved(dates).setId(id).setKeepingId(id).build()));
    return rows;
  }

  private static String keepingOf(Date date) {
    return date.booking().getCounter().getKeeping().getId();
  }

  private SubscriptionRow.Builder reserved(List<Date> all) {
    var inPlace = all.stream().filter(date -> !date.booking().getCounter().hasSuccessor());
    var tickets = ticketsByEvent(orElse(inPlace.toList(), all));
    var open =
        tickets.stream()
            .map(date -> only(date, each -> !each.line().getGivenUp() && isReserved(each)))
            .filter(date -> !date.isEmpty());
    return row(all, orElse(open.toList(), tickets));
  }

  private static boolean isReserved(Ticket ticket) {
    return !ticket.line().getReturned() || ticket.date().booking().getCounter().getLapsed();
  }

  private SubscriptionRow.Builder sold(List<Date> all) {
    int last = all.stream().mapToInt(Date::changes).max().orElseThrow();
    var reached =
        all.stream()
            .filter(date -> date.changes() == last)
            .map(date -> date.booking().getEventId())
            .toList();
    var latest = only(all, date -> reached.contains(date.booking().getEventId()));
    var current = only(latest, date -> !date.isReplaced());
    var everKept =
        ticketsByEvent(only(all, date -> !date.isCancelled())).stream()
            .flatMap(List::stream)
            .filter(each -> !each.isGivenBack())
            .map(Ticket::seatId)
            .collect(Collectors.toSet());
    var issued = ticketsByEvent(orElse(current, only(latest, date -> date.changes() == last)));
    var kept =
        only(
            issued.stream()
                .map(date -> only(date, each -> everKept.contains(each.seatId())))
                .toList(),
            date -> !date.isEmpty());
    if (kept.isEmpty() || current.isEmpty()) {
      return row(all, issued)
          .setDeclined(current.isEmpty() && latest.stream().anyMatch(Date::wasDeclined));
    }
    var row = row(all, kept);
    var agreed = row.getSeatsList().stream().map(AgreedSeat::getSeatId).collect(Collectors.toSet());
    row.setUnsure(
        series.getSameSeat()
            && issued.stream()
                .filter(date -> !date.getFirst().date().isCancelled())
                .map(date -> seatIds(only(date, each -> !each.isGivenBack())))
                .anyMatch(seats -> !seats.equals(agreed)));
    for (var seat : row.getSeatsBuilderList()) {
      var lastHolder =
          bySeat.get(seat.getSeatId()).stream().max(Comparator.comparingInt(this::position));
      seat.setTaken(
          lastHolder
              .filter(other -> !other.getUserId().equals(row.getUserId()))
              .filter(other -> isSubscribedFrom(other, seat.getSeatId(), all))
              .isPresent());
    }
    return row;
  }

  /**
   * Whether another holder's booking is a date of a subscription to this seat, and comes after the
   * last date at which the first holder has kept the seat.
   */
  private boolean isSubscribedFrom(BookingRecord other, String seatId, List<Date> first) {
    return !wasMoved(other, seatId)
        && ticketsByEvent(first).stream()
            .flatMap(List::stream)
            .filter(
                each -> each.seatId().equals(seatId) && isKept(each.date().booking(), each.line()))
            .allMatch(each -> position(each.date().booking()) < position(other));
  }

  /**
   * Builds a row from the most frequent seats.
   *
   * @param tickets those that count, by date
   */
  private SubscriptionRow.Builder row(List<Date> all, List<List<Ticket>> tickets) {
    var counts =
        tickets.stream()
            .collect(Collectors.groupingBy(SubscriptionGuess::seatIds, Collectors.counting()));
    var usual =
        Collections.max(
            tickets,
            Comparator.<List<Ticket>>comparingLong(date -> counts.getOrDefault(seatIds(date), 0L))
                .thenComparing(date -> date.stream().noneMatch(Ticket::wasMoved)));
    boolean isFixed = series.getSameSeat() || series.getEventIdsCount() == 0 || counts.size() == 1;
    var first = all.getFirst().booking();
    var row =
        SubscriptionRow.newBuilder().setSeriesId(series.getSeriesId()).setUserId(first.getUserId());
    var byEvent = ticketsByEvent(all);
    byEvent.forEach(date -> row.addEventIds(date.getFirst().date().booking().getEventId()));
    var seen = new HashSet<String>();
    // A seat that was returned and bought again has two tickets at one date.
    for (var ticket : only(usual.reversed(), each -> seen.add(each.seatId())).reversed()) {
      var seat =
          row.addSeatsBuilder()
              .setSeatId(isFixed ? ticket.seatId() : "")
              .setKindId(ticket.line().getKindId())
              .setCategory(ticket.date().categories().getOrDefault(ticket.seatId(), ""));
      byEvent.forEach(date -> seat.addSharesMinor(share(ticket, date)));
    }
    return row;
  }

  /** Returns the price of a date's newest ticket that is most like the agreed one. */
  private static long share(Ticket agreed, List<Ticket> date) {
    return Collections.max(
            date,
            Comparator.comparing(
                    (Ticket each) -> each.line().getKindId().equals(agreed.line().getKindId()))
                .thenComparing(each -> each.seatId().equals(agreed.seatId()))
                .thenComparingLong(each -> each.date().booking().getCreateTimeMillis()))
        .line()
        .getPriceMinor();
  }

  private static boolean wasMoved(BookingRecord booking, String seatId) {
    return booking.getIssuesList().stream()
        .anyMatch(
            each -> each.getPreviousSeatIdsCount() > 0 && each.getSeatIdsList().contains(seatId));
  }

  /** Whether a ticket is valid, or was exchanged for another. */
  private static boolean isKept(BookingRecord booking, TicketLine line) {
    return !line.getReturned()
        || booking.getExchangesList().stream()
            .anyMatch(each -> each.getSeatIdsList().contains(line.getSeatId()));
  }

  private static List<List<Ticket>> ticketsByEvent(List<Date> dates) {
    var byEvent = new LinkedHashMap<String, List<Ticket>>();
    for (var date : dates) {
      for (var line : date.booking().getLinesList()) {
        byEvent
            .computeIfAbsent(date.booking().getEventId(), id -> new ArrayList<>())
            .add(new Ticket(date, line));
      }
    }
    return List.copyOf(byEvent.values());
  }

  private static Set<String> seatIds(List<Ticket> tickets) {
    return tickets.stream().map(Ticket::seatId).collect(Collectors.toSet());
  }

  private static <T> List<T> only(List<T> all, Predicate<T> wanted) {
    return all.stream().filter(wanted).toList();
  }

  private static <T> List<T> orElse(List<T> wanted, List<T> ifNone) {
    return wanted.isEmpty() ? ifNone : wanted;
  }
}
