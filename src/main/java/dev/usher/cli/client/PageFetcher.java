package dev.usher.cli.client;

import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads paginated lists (AIP-158). */
public final class PageFetcher {
  private static final int SEATS_PER_PAGE = 5000;

  private PageFetcher() {}

  /**
   * Reads all pages.
   *
   * @param page requests the page with a token; the first token is empty
   * @param items the items of a page
   * @param nextToken the next page's token, empty on the last page
   */
  public static <R, T> List<T> all(
      Function<String, R> page, Function<R, List<T>> items, Function<R, String> nextToken) {
    return first(Integer.MAX_VALUE, page, items, nextToken);
  }

  /** Like {@link #all}, but stops at {@code limit} items. */
  public static <R, T> List<T> first(
      int limit,
      Function<String, R> page,
      Function<R, List<T>> items,
      Function<R, String> nextToken) {
    List<T> read = new ArrayList<>();
    String token = "";
    do {
      R response = page.apply(token);
      read.addAll(items.apply(response));
      token = nextToken.apply(response);
    } while (!token.isEmpty() && read.size() < limit);
    return read.subList(0, Math.min(limit, read.size()));
  }

  /**
   * All seats of an event, in the order of the seating plan.
   *
   * @param stale reads one node's copy instead of a linearizable read
   */
  public static List<Seat> seats(UsherClient client, String event, boolean stale) {
    return all(
        page ->
            client.call(
                BookingServiceGrpc.getListSeatsMethod(),
                ListSeatsRequest.newBuilder()
                    .setParent(event)
                    .setPageSize(SEATS_PER_PAGE)
                    .setPageToken(page)
                    .setAllowStale(stale)
                    .build()),
        ListSeatsResponse::getSeatsList,
        ListSeatsResponse::getNextPageToken);
  }
}
