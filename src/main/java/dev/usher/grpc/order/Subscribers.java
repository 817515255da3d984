package dev.usher.grpc.order;

import dev.usher.api.order.v1.ListSubscribersRequest;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Contacts;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.catalog.VisibleSeries;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.SeriesRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Finds the subscribers of a series in its events' bookings. */
final class Subscribers {
  private static final int BOOKINGS_PER_READ = 500;
  private static final int PAGE_SIZE = 5_000;

  private Subscribers() {}

  /**
   * Returns the wanted bookings of a series, by user. Each booking is cut down to the fields that
   * say who has which seats and kinds, and until when.
   */
  static TreeMap<String, List<BookingRecord>> bookings(
      SeriesRecord series, Predicate<BookingRecord> isWanted, CallContext call) {
    var stored = new HashMap<String, List<BookingRecord>>();
    for (var eventId : series.getEventIdsList()) {
      for (var page = page(eventId, "", call);
          !page.isEmpty();
          page = page(eventId, page.getLast().getBookingId(), call)) {
        for (var booking : page) {
          if (booking.getSeriesId().equals(series.getSeriesId())) {
            stored
                .computeIfAbsent(booking.getUserId(), id -> new ArrayList<>())
                .add(brief(withMovedNight(booking, series, call)));
          }
        }
      }
    }
    var byUser = new TreeMap<String, List<BookingRecord>>();
    stored.forEach(
        (userId, own) ->
            byUser.put(userId, Subscriptions.asSubscribed(own).stream().filter(isWanted).toList()));
    byUser.values().removeIf(List::isEmpty);
    return byUser;
  }

  /**
   * Returns a date as it counts for the subscription. A reserved date that was moved to a night
   * outside the series counts with its old seats once that night is paid.
   */
  private static BookingRecord withMovedNight(
      BookingRecord date, SeriesRecord series, CallContext call) {
    if (!date.getCounter().hasSuccessor()) {
      return date;
    }
    var night = date;
    var seen = new HashSet<BookingRef>();
    while (night.getCounter().hasSuccessor() && seen.add(night.getCounter().getSuccessor())) {
      night = call.readBooking(night.getCounter().getSuccessor()).orElse(night);
    }
    if (series.getEventIdsList().contains(night.getEventId())
        || !night.getSeriesId().equals(series.getSeriesId())
        || !BookingStatus.hasTickets(Subscriptions.asSubscribed(List.of(night)).getFirst())) {
      return date;
    }
    var whole = date.toBuilder().setState(BookingRecord.State.STATE_CONFIRMED).clearSeatIds();
    whole
        .getLinesBuilderList()
        .forEach(line -> whole.addSeatIds(line.clearReturned().clearGivenUp().getSeatId()));
    return whole.build();
  }

  private static BookingRecord brief(BookingRecord booking) {
    var brief =
        BookingRecord.newBuilder()
            .setEventId(booking.getEventId())
            .setBookingId(booking.getBookingId())
            .setUserId(booking.getUserId())
            .setState(booking.getState())
            .setCreateTimeMillis(booking.getCreateTimeMillis())
            .setCounter(booking.getCounter())
            .addAllExchanges(booking.getExchangesList())
            .setInLedger(booking.getInLedger())
            .addAllSeatIds(booking.getSeatIdsList());
    for (var line : booking.getLinesList()) {
      brief
          .addLinesBuilder()
          .setSeatId(line.getSeatId())
          .setKindId(line.getKindId())
          .setReturned(line.getReturned());
    }
    return brief.build();
  }

  private static List<BookingRecord> page(String eventId, String afterId, CallContext call) {
    ScanPool.requireWanted(call);
    return call
        .read(eventId, view -> view.bookingsAfter(eventId, afterId, BOOKINGS_PER_READ))
        .stream()
        .filter(booking -> booking.getEventId().equals(eventId))
        .toList();
  }

  /** The user for whom a subscription is renewed, and how the invitation reaches them. */
  record Recipient(User user, Contact contact) {}

  /**
   * Returns for whom a subscription is renewed; empty if the subscriber is erased. A merged
   * subscriber renews as its customer. It renews as itself, at the address of its subscription, if
   * a stranger may own the customer's account, or if only the subscription has an address.
   *
   * @param bookings the bookings of one subscriber
   */
  static Optional<Recipient> recipient(List<BookingRecord> bookings, AccountDirectoryView view) {
    var first = bookings.getFirst();
    var user = view.user(first.getUserId()).orElse(null);
    if (user == null) {
      return Optional.empty();
    }
    var customer = view.customerOf(user.userId()).orElseThrow();
    var contact = view.recordOf(customer);
    var own = contact.at(user, first.getEventId(), first.getBookingId());
    boolean follows =
        !user.mergedInto().isEmpty()
            && (contact.isEmailProved() || (customer.guest() && own.email().isEmpty()));
    return Optional.of(follows ? new Recipient(customer, contact) : new Recipient(user, own));
  }

  static ListSubscribersResponse list(ListSubscribersRequest in, CallContext call) {
    var pages = new Paginator("ListSubscribers " + in.getName(), PAGE_SIZE, PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    var all =
        bookings(VisibleSeries.find(in.getName(), "name", call), BookingStatus::hasTickets, call);
    var renewals =
        Optional.of(in.getRenewingSeries())
            .filter(name -> !name.isEmpty())
            .map(
                name ->
                    Renewals.read(VisibleSeries.find(name, "renewing_series", call), all, call));
    var page =
        pages.pageOfNext(
            List.copyOf(all.tailMap(window.after(), false).entrySet()), window, Map.Entry::getKey);
    var users =
        call.readDirectory(
                view -> page.items().stream().map(own -> recipient(own.getValue(), view)).toList())
            .iterator();
    var contacts =
        call.readDirectory(
                view -> page.items().stream().map(own -> Contacts.of(view, own.getKey())).toList())
            .iterator();
    var answer = ListSubscribersResponse.newBuilder().setNextPageToken(page.nextToken());
    for (var own : page.items()) {
      var first = own.getValue().getFirst();
      var subscriber =
          answer
              .addSubscribersBuilder()
              .setUser(ResourceNames.user(own.getKey()))
              .addAllSeatIds(Subscriptions.seatsOf(own.getValue()))
              .setBooking(Exchanges.name(Exchanges.refOf(first)));
      contacts.next().ifPresent(subscriber::setContact);
      users
          .next()
          .ifPresent(
              to ->
                  subscriber
                      .setDisplayName(to.contact().name())
                      .setAccount(!to.user().guest())
                      .setEmail(to.contact().email()));
      renewals.ifPresent(next -> describe(next.of(own.getKey(), own.getValue()), subscriber));
    }
    return answer.build();
  }

  private static void describe(Renewals.Progress progress, Subscriber.Builder subscriber) {
    subscriber
        .setRenewal(progress.status())
        .addAllRenewalSeatIds(progress.newSeatIds())
        .setLapsed(progress.lapsed().isPresent())
        .setCanReserveAgain(progress.lapsed().isPresent() && progress.hasFreeSeats());
    for (var booking : progress.bookings()) {
      var name = Exchanges.name(Exchanges.refOf(booking));
      if (subscriber.getRenewalBooking().isEmpty()) {
        subscriber.setRenewalBooking(name);
      }
      if (progress.status() == Subscriber.Renewal.RENEWAL_RENEWED
          && subscriber.getEmail().isEmpty()
          && BookingStatus.hasTickets(booking)) {
        subscriber
            .addBookingsToPost(name)
            .setTicketsToPost(subscriber.getTicketsToPost() + booking.getSeatIdsCount());
      }
    }
  }
}
