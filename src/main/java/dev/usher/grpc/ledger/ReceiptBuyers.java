package dev.usher.grpc.ledger;

import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.raft.Bytes;
import dev.usher.seats.proto.BookingRef;

/** Reads whom a receipt or an invoice is to name, and passes that name on in an exchange. */
public final class ReceiptBuyers {
  private static final int MAX_ADDRESS_LINES = 6;

  /**
   * A refused exchange leaves its name behind. So a buyer who has this many names passes on no
   * more, and cannot fill the table with exchanges that fail.
   */
  private static final int MAX_NAMES_FOR_ONLINE_EXCHANGE = 1_000;

  private ReceiptBuyers() {}

  /**
   * @param prefix of the two fields' paths
   */
  public static ReceiptBuyer.Builder parse(
      String prefix, String name, String address, Violations violations) {
    var addressField = prefix + "buyer_postal_address";
    var buyer =
        ReceiptBuyer.newBuilder()
            .setDisplayName(
                violations.name(
                    prefix + "buyer_display_name",
                    name,
                    AccountDirectoryLimits.MAX_BUYER_NAME_LENGTH));
    var lines =
        violations.requiredLines(
            addressField, address, AccountDirectoryLimits.MAX_BUYER_ADDRESS_LENGTH);
    return buyer.setPostalAddress(limitLines(addressField, lines, violations));
  }

  /** One that fits on a receipt; may be empty. */
  public static String address(String field, String typed, Violations violations) {
    var lines = violations.lines(field, typed, AccountDirectoryLimits.MAX_BUYER_ADDRESS_LENGTH);
    return limitLines(field, lines, violations);
  }

  private static String limitLines(String field, String address, Violations violations) {
    if (address.lines().count() > MAX_ADDRESS_LINES) {
      violations.add(
          field,
          "must have at most " + MAX_ADDRESS_LINES + " lines",
          ViolationCode.TOO_MANY_LINES,
          MAX_ADDRESS_LINES);
    }
    return address;
  }

  /**
   * Lets the receipts of new tickets name the same buyer as those of the tickets that they replace
   * or join. Call it before the sale, so that no copy of a receipt lacks the name.
   */
  public static void passOn(BookingRef old, BookingRef next, CallContext call) {
    boolean isStaff = call.has(Role.BOX_OFFICE);
    call.readDirectory(
            view ->
                view.receiptBuyer(old.getEventId(), old.getBookingId())
                    .filter(
                        buyer ->
                            view.receiptBuyer(next.getEventId(), next.getBookingId()).isEmpty()
                                && (buyer.getUserId().isEmpty()
                                    || view.user(buyer.getUserId()).isPresent()))
                    .filter(
                        buyer ->
                            isStaff
                                || view.receiptBuyersOf(buyer.getUserId()).size()
                                    < MAX_NAMES_FOR_ONLINE_EXCHANGE))
        .map(
            buyer ->
                ReceiptBuyer.newBuilder()
                    .setEventId(next.getEventId())
                    .setBookingId(next.getBookingId())
                    .setUserId(buyer.getUserId())
                    .setDisplayName(buyer.getDisplayName())
                    .setPostalAddress(buyer.getPostalAddress()))
        .ifPresent(buyer -> storeIfThereIsRoom(buyer, call));
  }

  /** Nobody has asked for the name, so a full table must not refuse the exchange. */
  private static void storeIfThereIsRoom(ReceiptBuyer.Builder buyer, CallContext call) {
    try {
      call.propose(
          "", Bytes.EMPTY, DirectoryCommand.newBuilder().setSetReceiptBuyer(buyer).build());
    } catch (ApiErrors.CallException refused) {
      if (refused.reason() != ErrorReason.DIRECTORY_FULL) {
        throw refused;
      }
    }
  }
}
