package dev.usher.grpc.ledger;

import com.google.protobuf.Empty;
import dev.usher.api.ledger.v1.GetReceiptRequest;
import dev.usher.api.ledger.v1.LedgerServicePowerApi;
import dev.usher.api.ledger.v1.LedgerSummary;
import dev.usher.api.ledger.v1.ListEventBookingsRequest;
import dev.usher.api.ledger.v1.ListEventBookingsResponse;
import dev.usher.api.ledger.v1.ListLedgerRecordsRequest;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.ledger.v1.ListReceiptsRequest;
import dev.usher.api.ledger.v1.ListReceiptsResponse;
import dev.usher.api.ledger.v1.Receipt;
import dev.usher.api.ledger.v1.SetReceiptBuyerRequest;
import dev.usher.api.ledger.v1.SummarizeLedgerRequest;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroups;
import java.time.ZoneId;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Receipts, the ledger and lists for staff. */
public final class LedgerGrpcService implements LedgerServicePowerApi {
  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final ReceiptRpcHandler receipts;
  private final LedgerScan ledger;
  private final EventBookingScan bookings;

  public LedgerGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      AccountDirectoryClient directory,
      ScanPool scans,
      RequestIds requestIds,
      ZoneId clusterZone) {
    this.authorizer = authorizer;
    this.seats = seats;
    this.receipts = new ReceiptRpcHandler(seats, directory, clusterZone, requestIds);
    this.ledger = new LedgerScan(seats, scans, clusterZone);
    this.bookings = new EventBookingScan(seats, directory, scans);
  }

  @Override
  public CompletionStage<Receipt> getReceipt(GetReceiptRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> receipts.get(in, requireLedger(seats, call)));
  }

  @Override
  public CompletionStage<ListReceiptsResponse> listReceipts(
      ListReceiptsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> receipts.list(in, requireLedger(seats, call)));
  }

  @Override
  public CompletionStage<Empty> setReceiptBuyer(SetReceiptBuyerRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> receipts.setBuyer(in, call));
  }

  @Override
  public CompletionStage<ListLedgerRecordsResponse> listLedgerRecords(
      ListLedgerRecordsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> ledger.list(in, requireLedger(seats, call)));
  }

  @Override
  public CompletionStage<LedgerSummary> summarizeLedger(
      SummarizeLedgerRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> ledger.summarize(in, requireLedger(seats, call)));
  }

  @Override
  public CompletionStage<ListEventBookingsResponse> listEventBookings(
      ListEventBookingsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> bookings.list(in, call));
  }

  /** An empty ledger would say that nothing was sold. */
  public static CallContext requireLedger(SeatGroups seats, CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.LEDGER.isOn(seats.all()));
    return call;
  }
}
