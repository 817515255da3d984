package dev.usher.seats;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CorrectKind;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.ShiftTotals;
import java.util.List;

/** Read access to a seat group's counter. Use it only inside a query of a {@code Replica}. */
public interface CounterView {
  /**
   * The hold that these seats would be at a time, without an id unless they name one; or the
   * refusal.
   *
   * @param revision the group's, as is the time
   */
  SeatResult quote(CreateHold seats, long revision, long nowMs);

  /** The same if some seats that are taken count as free. */
  SeatResult quote(CreateHold seats, List<String> ownSeatIds, long revision, long nowMs);

  /** The prices by which a hold was made, even if its event has others by now. */
  PriceList priceListOf(HoldRecord hold);

  /** The reservations that are not paid yet. */
  List<BookingRecord> reservations(Page page);

  /** The same for one user, oldest first. */
  List<BookingRecord> reservationsOf(String userId);

  /** As {@link #quote}, for the new seats of a reservation. */
  SeatResult quoteChange(String bookingId, CreateHold seats, long revision, long nowMs);

  /** The bookings that are owed money at the counter. */
  List<BookingRecord> payoutsDue(Page page);

  /** Returns the bookings of which something is left to pay, also if that is written off. */
  List<BookingRecord> openInvoices(Page page);

  /** Returns the open invoices that are not written off. */
  List<BookingRecord> receivables(Page page);

  /** The booking with the lines and the total that the command would give it, or the refusal. */
  SeatResult preview(CorrectKind command);

  /** All amounts are 0 if the group has no money of the shift, or has forgotten it. */
  ShiftTotals shift(String tillId, long number);

  /**
   * Bookings in the order of their {@code CounterItems.position}.
   *
   * @param eventId empty for all events
   * @param after a position; empty for the beginning
   */
  record Page(String eventId, String after, int size) {}
}
