package dev.usher.grpc.ledger;

import com.google.protobuf.Empty;
import dev.usher.api.ledger.v1.GetReceiptRequest;
import dev.usher.api.ledger.v1.ListReceiptsRequest;
import dev.usher.api.ledger.v1.ListReceiptsResponse;
import dev.usher.api.ledger.v1.Receipt;
import dev.usher.api.ledger.v1.SetReceiptBuyerRequest;
import dev.usher.auth.Role;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.document.receipt.ReceiptDocument;
import dev.usher.document.receipt.ReceiptParties;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.ReceiptNumber;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads receipts and credit notes, and names their buyer. Those of another buyer are NOT_FOUND,
 * except for staff.
 */
final class ReceiptRpcHandler {
  private static final String COLLECTION = "receipts/";

  private final ZoneId clusterZone;

  ReceiptRpcHandler(ZoneId clusterZone) {
    this.clusterZone = clusterZone;
  }

  Receipt get(GetReceiptRequest in, CallContext call) {
    var number =
        Optional.of(in.getName())
            .filter(name -> name.startsWith(COLLECTION))
            .flatMap(name -> ReceiptNumbers.parse(name.substring(COLLECTION.length())))
            .orElseThrow(
                () ->
                    ApiErrors.invalidField(
                        ErrorReason.FIELD_INVALID,
                        "name",
                        "must be receipts/ and a number, such as receipts/A-000128"));
    var records =
        call.readAll(
            view -> recordsAround(view, number, call),
            Comparator.comparingLong(LedgerRecord::getNumber));
    var documents = documents(records, call);
    return documents.stream()
        .filter(document -> document.record().getReceipt().equals(number))
        .map(LedgerMapper::receipt)
        .findFirst()
        .orElseThrow(() -> ApiErrors.notFound(COLLECTION + ReceiptNumbers.format(number)));
  }

  /** The records of the booking that has this receipt. */
  private static List<LedgerRecord> recordsAround(
      SeatGroupView view, ReceiptNumber number, CallContext call) {
    return view.ledger()
        .findReceipt(number)
        .flatMap(
            found -> recordsOf(view, found.getEvent().getEventId(), found.getBookingId(), call))
        .orElse(List.of());
  }

  ListReceiptsResponse list(ListReceiptsRequest in, CallContext call) {
    var booking =
        ResourceNames.parseEventResource(in.getParent(), "bookings", "parent", call.fields());
    var records =
        call.read(booking.eventId(), view -> recordsOf(view, booking.eventId(), booking.id(), call))
            .orElseThrow(() -> ApiErrors.notFound(in.getParent()));
    var documents = documents(records, call);
    return ListReceiptsResponse.newBuilder()
        .addAllReceipts(documents.stream().map(LedgerMapper::receipt).toList())
        .build();
  }

  Empty setBuyer(SetReceiptBuyerRequest in, CallContext call) {
    var name =
        ResourceNames.parseEventResource(in.getParent(), "bookings", "parent", call.fields());
    var buyer = parseBuyer(in, call.fields()).setEventId(name.eventId()).setBookingId(name.id());
    call.checkWithRequestId();
    ApiErrors.requireSupported(ClusterFeature.RECEIPT_BUYERS.isOn(call.directory().replica()));
    buyer.setEtag(call.etag(in.getEtag(), call.directory().replica()));
    var found = call.read(name.eventId(), view -> bookingOf(view, name.eventId(), name.id(), call));
    var booking = found.orElseThrow(() -> ApiErrors.notFound(in.getParent()));
    if (booking.getReceiptsCount() == 0) {
      throw ApiErrors.notFound(in.getParent() + "/receipts");
    }
    // Staff can still correct the receipt of an erased buyer.
    boolean hasUser = call.readDirectory(view -> view.user(booking.getUserId())).isPresent();
    boolean outlastsUser = ClusterFeature.CUSTOMERS.isOn(call.directory().replica());
    boolean isNobody = booking.getCounter().getNoCustomer() || (!hasUser && outlastsUser);
    buyer.setUserId(isNobody ? "" : booking.getUserId());
    var command = DirectoryCommand.newBuilder().setSetReceiptBuyer(buyer).build();
    call.propose(
        call.requestKey(),
        Bytes.wrap(
            RequestIds.sha256(
                in.getParent(), buyer.getDisplayName() + "\n" + buyer.getPostalAddress())),
        command);
    return Empty.getDefaultInstance();
  }

  private static ReceiptBuyer.Builder parseBuyer(SetReceiptBuyerRequest in, Violations violations) {
    return in.getBuyerDisplayName().isBlank() && in.getBuyerPostalAddress().isBlank()
        ? ReceiptBuyer.newBuilder()
        : ReceiptBuyers.parse("", in.getBuyerDisplayName(), in.getBuyerPostalAddress(), violations);
  }

  /** Empty unless the caller may read the booking. */
  private static Optional<List<LedgerRecord>> recordsOf(
      SeatGroupView view, String eventId, String bookingId, CallContext call) {
    return bookingOf(view, eventId, bookingId, call)
        .map(booking -> view.ledger().ofBooking(eventId, bookingId));
  }

  private static Optional<BookingRecord> bookingOf(
      SeatGroupView view, String eventId, String bookingId, CallContext call) {
    boolean isStaff = call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
    return view.booking(eventId, bookingId)
        .filter(booking -> isStaff || booking.getUserId().equals(call.userId()));
  }

  private List<ReceiptDocument> documents(List<LedgerRecord> ofBooking, CallContext call) {
    if (ofBooking.isEmpty()) {
      return List.of();
    }
    var first = ofBooking.getFirst();
    var parties =
        call.readDirectory(
            view -> ReceiptParties.of(view, first.getEvent().getEventId(), first.getBookingId()));
    return ReceiptDocument.allOf(ofBooking, parties, clusterZone);
  }
}
