package dev.usher.cli.command;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.GetHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.ListHoldsRequest;
import dev.usher.api.booking.v1.ListHoldsResponse;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.order.v1.ListOrdersRequest;
import dev.usher.api.order.v1.OrderServiceGrpc;
import dev.usher.api.report.v1.FoundBooking;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import io.grpc.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The calls by which {@link NameResolver} finds bookings, orders and holds. Box office and finance
 * find the bookings and orders of all buyers, and a buyer finds their own.
 */
final class PurchaseLookup {
  private static final int PAGE_SIZE = 500;

  /** Each event costs one call. */
  private static final int MAX_EVENTS_ASKED = 50;

  private record Entry(String name, String number) {
    static Entry of(Booking booking) {
      return new Entry(booking.getName(), booking.getNumber());
    }

    static Entry withoutNumber(String name) {
      return new Entry(name, "");
    }

    boolean has(String idOrNumber) {
      return number.equals(idOrNumber) || ShortNames.id(name).equals(idOrNumber);
    }
  }

  private PurchaseLookup() {}

  /**
   * @param key an id, or a number as commands print it
   */
  static Optional<String> bookingOrOrder(UsherClient client, String key) {
    var names = matching(key, () -> search(client, key));
    // The search has no unfinished payments, so staff look among their own bookings too.
    if (names.isEmpty()) {
      names = matching(key, () -> own(client));
    }
    return only(key, names);
  }

  /** Finds a hold of the caller, also one that was booked or has ended. */
  static Optional<String> hold(UsherClient client, String id) {
    return only(id, matching(id, () -> liveHolds(client).map(Entry::withoutNumber)))
        .or(() -> only(id, matching(id, () -> bookedHolds(client).map(Entry::withoutNumber))))
        .or(() -> endedHold(client, id));
  }

  private static Stream<String> liveHolds(UsherClient client) {
    var request = ListHoldsRequest.newBuilder().setParent("events/-").setPageSize(PAGE_SIZE);
    return PageFetcher.all(
            page ->
                client.call(
                    BookingServiceGrpc.getListHoldsMethod(), request.setPageToken(page).build()),
            ListHoldsResponse::getHoldsList,
            ListHoldsResponse::getNextPageToken)
        .stream()
        .map(Hold::getName);
  }

  private static Stream<String> bookedHolds(UsherClient client) {
    return ownBookings(client, false).map(Booking::getHold);
  }

  /** No list has these holds, so this asks at the next events, those that still sell first. */
  private static Optional<String> endedHold(UsherClient client, String id) {
    return CatalogLookup.events(client).stream()
        .sorted(
            Comparator.comparing(
                    (Event event) -> event.getSaleState() == Event.SaleState.SALE_STATE_ENDED)
                .thenComparing(event -> event.getStartTime().getSeconds()))
        .limit(MAX_EVENTS_ASKED)
        .map(event -> NameKind.HOLD.fullName(event.getName(), id))
        .filter(name -> isKnownHold(client, name))
        .findFirst();
  }

  private static boolean isKnownHold(UsherClient client, String name) {
    var request = GetHoldRequest.newBuilder().setName(name).setShowEnded(true).build();
    try {
      client.call(BookingServiceGrpc.getGetHoldMethod(), request);
      return true;
    } catch (CallFailedException e) {
      if (e.code() != Status.Code.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private static Optional<String> only(String key, List<String> names) {
    if (names.size() > 1) {
      throw CliException.usage(
          "%s can mean %s; write one of these".formatted(key, String.join(" or ", names)));
    }
    return names.stream().findFirst();
  }

  /** A caller who may not read a list finds nothing in it. */
  private static List<String> matching(String key, Supplier<Stream<Entry>> list) {
    try {
      return list.get().filter(entry -> entry.has(key)).map(Entry::name).distinct().toList();
    } catch (CallFailedException e) {
      if (e.code() != Status.Code.PERMISSION_DENIED) {
        throw e;
      }
      return List.of();
    }
  }

  private static Stream<Entry> search(UsherClient client, String key) {
    var request = SearchBookingsRequest.newBuilder().setQuery(key).build();
    var found = client.call(ReportServiceGrpc.getSearchBookingsMethod(), request);
    return Stream.concat(
        found.getBookingsList().stream().map(FoundBooking::getBooking).map(Entry::of),
        found.getOrdersList().stream().map(order -> new Entry(order.getName(), order.getNumber())));
  }

  private static Stream<Entry> own(UsherClient client) {
    // In this order, a payment that is booked between the two calls is not missed.
    var bookings =
        Stream.concat(ownBookings(client, true), ownBookings(client, false)).map(Entry::of);
    var orders =
        client.call(OrderServiceGrpc.getListOrdersMethod(), ListOrdersRequest.getDefaultInstance());
    return Stream.concat(
        bookings,
        orders.getOrdersList().stream()
            .map(order -> new Entry(order.getName(), order.getNumber())));
  }

  private static Stream<Booking> ownBookings(UsherClient client, boolean unfinished) {
    var request =
        ListBookingsRequest.newBuilder()
            .setParent("events/-")
            .setUnfinished(unfinished)
            .setPageSize(PAGE_SIZE);
    return PageFetcher.all(
        page ->
            client.call(
                BookingServiceGrpc.getListBookingsMethod(), request.setPageToken(page).build()),
        ListBookingsResponse::getBookingsList,
        ListBookingsResponse::getNextPageToken)
        .stream();
  }
}
