package dev.usher.grpc.imports;

import dev.usher.api.imports.v1.ImportServiceGrpc;
import dev.usher.api.imports.v1.ImportTicketsRequest;
import dev.usher.api.imports.v1.ImportTicketsResponse;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.catalog.UploadCalls;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.replica.ClusterFeature;
import java.time.Clock;
import java.util.concurrent.CompletionStage;

/** Reads and imports sold tickets, on threads that no sale needs. */
public record ImportGrpcService(ScanPool pool, UploadCalls uploads, Clock clock) {
  /** The largest hall, and lines that were cancelled. */
  private static final int MAX_TICKETS = 30_000;

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ImportServiceGrpc.getImportTicketsMethod(), this::importTickets);
  }

  private CompletionStage<ImportTicketsResponse> importTickets(
      ImportTicketsRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    if (in.getTicketsCount() > MAX_TICKETS) {
      call.fields()
          .add("tickets", "has more than " + MAX_TICKETS, ViolationCode.TOO_MANY, MAX_TICKETS);
    }
    ApiErrors.requireSupported(ClusterFeature.IMPORTED_TICKETS.isOn(call.seats().groupOf(eventId)));
    return pool.run(() -> new EventImport(eventId, in, call).run(clock.millis()));
  }
}
