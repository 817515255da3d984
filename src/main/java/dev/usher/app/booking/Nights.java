package dev.usher.app.booking;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Lists;
import dev.usher.auth.Role;
import dev.usher.grpc.CallContext;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.purchase.Night;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives a caller the bookings of a {@link Night} that a call on each of them would give. */
public final class Nights {
  /** Keeps each query short, since it runs between the entries of a group's log. */
  private static final int BOOKINGS_PER_QUERY = 50;

  private Nights() {}

  /**
   * Returns the nights in a list of one event's bookings, by the id of each listed booking, for
   * staff who may list all of them. It leaves out the bookings that are sure to be alone, and reads
   * no purchase for them. If another seat group does not answer, this node's replica of it serves,
   * so that a gate depends only on its own event.
   */
  public static Map<String, Night> among(List<BookingRecord> listed, CallContext call) {
    var shared = new ArrayList<BookingRecord>();
    var linked = listed.stream().filter(Purchase::isLinked).toList();
    for (var some : Lists.partition(linked, BOOKINGS_PER_QUERY)) {
      shared.addAll(
          call.readStale(
              some.getFirst().getEventId(),
              view -> some.stream().filter(each -> Night.mayHaveOthers(each, view)).toList()));
    }
    var purchases = purchasesOf(shared, call);
    var nights = new HashMap<String, Night>();
    for (var each : shared) {
      nights.put(each.getBookingId(), Night.of(purchases.of(each), each, _ -> true));
    }
    return nights;
  }

  private static PurchaseReader purchasesOf(List<BookingRecord> members, CallContext call) {
    try {
      return await(PurchaseReader.read(members, call.seats(), call.timeout().dividedBy(4)));
    } catch (RuntimeException _) {
      return await(PurchaseReader.readStale(members, call.seats()));
    }
  }

  /** Reads the booking's purchase, unless the booking stands alone. */
  public static Night read(BookingRecord named, CallContext call) {
    return of(await(PurchaseReader.read(named, call.seats(), call.timeout())), named, call);
  }

  /**
   * Whether a call that names these seats can mean other bookings of the night. A seat that the
   * booking has returned is not among those, also if it was added again since.
   */
  public static boolean mayBeElsewhere(List<String> seatIds, BookingRecord named) {
    var own = named.getLinesList().stream().map(TicketLine::getSeatId).toList();
    return Purchase.isLinked(named) && !own.containsAll(seatIds);
  }

  /**
   * A link opens one booking, and a ticket that was sent on opens none of its buyer's. A key that
   * is limited to events reaches all of a night or nothing, since a night has one event.
   */
  public static Night of(Purchase purchase, BookingRecord named, CallContext call) {
    boolean isStaff = call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
    return Night.of(
        purchase,
        named,
        other ->
            isStaff
                || (other.getUserId().equals(call.userId())
                    && (!call.isByLink() || call.alsoOpens(other))));
  }
}
