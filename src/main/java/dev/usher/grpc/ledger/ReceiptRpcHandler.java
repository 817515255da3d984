package dev.usher.grpc.ledger;

import dev.usher.api.ledger.v1.GetReceiptRequest;
import dev.usher.api.ledger.v1.ListReceiptsRequest;
import dev.usher.api.ledger.v1.ListReceiptsResponse;
import dev.usher.api.ledger.v1.Receipt;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.receipt.ReceiptDocument;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.ReceiptNumber;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads receipts and credit notes. Those of another buyer are NOT_FOUND, except for staff. */
final class ReceiptRpcHandler {
  private static final String COLLECTION = "receipts/";

  private final SeatGroups seats;
  private final AccountDirectoryClient directory;
  private final ZoneId clusterZone;

  ReceiptRpcHandler(SeatGroups seats, AccountDirectoryClient directory, ZoneId clusterZone) {
    this.seats = seats;
    this.directory = directory;
    this.clusterZone = clusterZone;
  }

  CompletionStage<Receipt> get(GetReceiptRequest in, CallContext call) {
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
    return seats
        .readAll(
            view -> recordsAround(view, number, call),
            Comparator.comparingLong(LedgerRecord::getNumber),
            call.timeout())
        .thenCompose(records -> documents(records, call))
        .thenApply(
            documents ->
                documents.stream()
                    .filter(document -> document.record().getReceipt().equals(number))
                    .map(LedgerMapper::receipt)
                    .findFirst()
                    .orElseThrow(
                        () -> ApiErrors.notFound(COLLECTION + ReceiptNumbers.format(number))));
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

  CompletionStage<ListReceiptsResponse> list(ListReceiptsRequest in, CallContext call) {
    var violations = new Violations();
    var booking =
        ResourceNames.parseEventResource(in.getParent(), "bookings", "parent", violations);
    violations.check();
    return seats
        .groupOf(booking.eventId())
        .read(view -> recordsOf(view, booking.eventId(), booking.id(), call), call.timeout())
        .thenApply(records -> records.orElseThrow(() -> ApiErrors.notFound(in.getParent())))
        .thenCompose(records -> documents(records, call))
        .thenApply(
            documents ->
                ListReceiptsResponse.newBuilder()
                    .addAllReceipts(documents.stream().map(LedgerMapper::receipt).toList())
                    .build());
  }

  /** Empty unless the caller may read the booking. */
  private static Optional<List<LedgerRecord>> recordsOf(
      SeatGroupView view, String eventId, String bookingId, CallContext call) {
    boolean isStaff = call.has(Role.BOX_OFFICE) || call.has(Role.FINANCE);
    return view.booking(eventId, bookingId)
        .filter(booking -> isStaff || booking.getUserId().equals(call.userId()))
        .map(booking -> view.ledger().ofBooking(eventId, bookingId));
  }

  private CompletionStage<List<ReceiptDocument>> documents(
      List<LedgerRecord> ofBooking, CallContext call) {
    return directory
        .read(AccountDirectoryView::house, call.timeout())
        .thenApply(house -> ReceiptDocument.allOf(ofBooking, house, clusterZone));
  }
}
