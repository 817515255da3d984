package dev.usher.booking.recovery;

import dev.usher.auth.link.PurchaseAddress;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.purchase.Night;
import dev.usher.seats.purchase.Purchase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides which bookings share a mail when a buyer's tickets are sent again. The bookings of a
 * night do, as far as they go to the same address.
 */
public final class NightMails {
  private final Map<BookingRef, BookingRecord> firsts = new HashMap<>();

  /**
   * @param bookings the buyer's bookings that are to be mailed
   */
  public NightMails(
      User buyer, List<BookingRecord> bookings, Function<BookingRecord, Purchase> purchaseOf) {
    var refs = bookings.stream().map(BookingRefs::of).collect(Collectors.toSet());
    for (var booking : bookings) {
      var key = PurchaseAddress.keyOf(buyer, booking);
      Night.of(
              purchaseOf.apply(booking),
              booking,
              other -> buyer.hasSameEmail(PurchaseAddress.keyOf(buyer, other), key))
          .bookings()
          .stream()
          .filter(each -> refs.contains(BookingRefs.of(each)))
          .findFirst()
          .filter(first -> !BookingRefs.of(first).equals(BookingRefs.of(booking)))
          .ifPresent(first -> firsts.put(BookingRefs.of(booking), first));
    }
  }

  /** Returns the booking whose mail has this one's tickets. It may be the same booking. */
  public BookingRecord firstOf(BookingRecord booking) {
    return firsts.getOrDefault(BookingRefs.of(booking), booking);
  }
}
