package dev.usher.directory;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.error.ErrorReason;
import dev.usher.replica.statemachine.ContentEtag;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The buyers that receipts name. They are here and not in the ledger, from which nothing can be
 * erased.
 */
final class ReceiptBuyerTable {
  private final UserTable users;
  private final TreeMap<String, ReceiptBuyer> byBooking = new TreeMap<>();
  private final SetMultimap<String, String> bookingsByUser = HashMultimap.create();

  ReceiptBuyerTable(UserTable users) {
    this.users = users;
  }

  DirectoryResult set(ReceiptBuyer buyer) {
    var problem =
        DirectoryResults.checkId("event_id", buyer.getEventId())
            .or(() -> DirectoryResults.checkId("booking_id", buyer.getBookingId()))
            .or(
                () ->
                    DirectoryResults.checkText(
                        "display_name",
                        buyer.getDisplayName(),
                        AccountDirectoryLimits.MAX_BUYER_NAME_LENGTH))
            .or(
                () ->
                    DirectoryResults.checkText(
                        "postal_address",
                        buyer.getPostalAddress(),
                        AccountDirectoryLimits.MAX_BUYER_ADDRESS_LENGTH));
    if (problem.isPresent()) {
      return problem.get();
    }
    if (!buyer.getUserId().isEmpty() && users.find(buyer.getUserId()).isEmpty()) {
      return DirectoryResults.notFound("users/" + buyer.getUserId());
    }
    var key = key(buyer.getEventId(), buyer.getBookingId());
    var current = byBooking.getOrDefault(key, ReceiptBuyer.getDefaultInstance());
    if (ContentEtag.isStale(buyer.getEtag(), ContentEtag.of(current))) {
      return DirectoryResults.refused(ErrorReason.ETAG_MISMATCH, ContentEtag.mismatch("The buyer"));
    }
    var before = byBooking.remove(key);
    if (before != null) {
      bookingsByUser.remove(before.getUserId(), key);
    }
    if (buyer.getDisplayName().isEmpty()) {
      return DirectoryResults.done();
    }
    if (before == null && byBooking.size() >= AccountDirectoryLimits.MAX_RECEIPT_BUYERS) {
      return DirectoryResults.refused(
          ErrorReason.DIRECTORY_FULL, "Too many receipts name their buyer. Ask the box office.");
    }
    put(buyer.toBuilder().clearEtag().build());
    return DirectoryResults.done();
  }

  void put(ReceiptBuyer buyer) {
    var key = key(buyer.getEventId(), buyer.getBookingId());
    byBooking.put(key, buyer);
    bookingsByUser.put(buyer.getUserId(), key);
  }

  void erase(String userId) {
    bookingsByUser.removeAll(userId).forEach(byBooking::remove);
  }

  Optional<ReceiptBuyer> find(String eventId, String bookingId) {
    return Optional.ofNullable(byBooking.get(key(eventId, bookingId)));
  }

  private static String key(String eventId, String bookingId) {
    return eventId + "/" + bookingId;
  }

  List<ReceiptBuyer> all() {
    return List.copyOf(byBooking.values());
  }

  void clear() {
    byBooking.clear();
    bookingsByUser.clear();
  }
}
