package dev.usher.cli.command;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.order.v1.ListOrdersRequest;
import dev.usher.api.order.v1.OrderServiceGrpc;
import dev.usher.api.report.v1.FoundBooking;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.text.Characters;
import dev.usher.ticket.BookingNumber;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a booking or an order by whatever commands print of it: its number, its id or its full
 * name. Box office and finance find those of all buyers, and a buyer finds their own. A full name
 * needs no call.
 */
public final class BookingLookup {
  private static final Pattern BOOKING = Pattern.compile("events/[^/]+/bookings/[^/]+");
  private static final Pattern ORDER = Pattern.compile("orders/[^/]+");
  private static final Pattern ID = Pattern.compile("[bo][0-9a-f]{32}");
  private static final int PAGE_SIZE = 500;

  private record Entry(String name, String number) {
    static Entry of(Booking booking) {
      return new Entry(booking.getName(), booking.getNumber());
    }

    boolean has(String idOrNumber) {
      return number.equals(idOrNumber) || ShortNames.id(name).equals(idOrNumber);
    }
  }

  private BookingLookup() {}

  /** Returns the booking's full name. */
  public static String booking(UsherClient client, String typed) {
    var name = bookingOrOrder(client, typed);
    if (ORDER.matcher(name).matches()) {
      throw CliException.usage(
          "%s is an order; give one of its bookings, which usher order show %s lists"
              .formatted(Characters.quote(typed), name));
    }
    return name;
  }

  /** Returns the full name of the booking or order. */
  public static String bookingOrOrder(UsherClient client, String typed) {
    var name = expand(client, typed);
    if (!BOOKING.matcher(name).matches() && !ORDER.matcher(name).matches()) {
      throw CliException.usage(
          "invalid booking "
              + Characters.quote(typed)
              + "; give its number, its id or events/EVENT/bookings/ID, as usher bookings shows"
              + " them");
    }
    return name;
  }

  /** Returns the full name for a number or an id, and any other text as it is. */
  public static String expand(UsherClient client, String typed) {
    return idOrNumber(typed)
        .map(key -> find(client, key).orElseThrow(() -> notFound(key)))
        .orElse(typed);
  }

  /** Empty if the text is no number or id, or if the caller may see nothing that has it. */
  public static Optional<String> tryFind(UsherClient client, String typed) {
    return idOrNumber(typed).flatMap(key -> find(client, key));
  }

  public static boolean isIdOrNumber(String typed) {
    return idOrNumber(typed).isPresent();
  }

  private static Optional<String> idOrNumber(String typed) {
    var text = Characters.trim(typed);
    return ID.matcher(text).matches() ? Optional.of(text) : BookingNumber.parse(text);
  }

  private static Optional<String> find(UsherClient client, String key) {
    var names = matching(key, () -> search(client, key));
    // The search has no unfinished payments, so staff look among their own bookings too.
    if (names.isEmpty()) {
      names = matching(key, () -> own(client));
    }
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
    var bookings = Stream.concat(ownBookings(client, true), ownBookings(client, false));
    var orders =
        client.call(OrderServiceGrpc.getListOrdersMethod(), ListOrdersRequest.getDefaultInstance());
    return Stream.concat(
        bookings,
        orders.getOrdersList().stream()
            .map(order -> new Entry(order.getName(), order.getNumber())));
  }

  private static Stream<Entry> ownBookings(UsherClient client, boolean unfinished) {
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
        .stream()
        .map(Entry::of);
  }

  private static CallFailedException notFound(String key) {
    return CallFailedException.notFound(
        "bookings/" + key,
        "No booking that you may look up has the number or id "
            + key
            + ". Only box office and finance can look up those of other buyers; otherwise give"
            + " events/EVENT/bookings/ID.");
  }
}
