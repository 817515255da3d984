package dev.usher.grpc.gate;

import dev.usher.api.gate.v1.Attendance;
import dev.usher.api.gate.v1.DrawSetupLinkRequest;
import dev.usher.api.gate.v1.DrawSetupLinkResponse;
import dev.usher.api.gate.v1.GateServicePowerApi;
import dev.usher.api.gate.v1.GateTicket;
import dev.usher.api.gate.v1.GetAttendanceRequest;
import dev.usher.api.gate.v1.ListGateTicketsRequest;
import dev.usher.api.gate.v1.ListGateTicketsResponse;
import dev.usher.api.gate.v1.ListScanConflictsRequest;
import dev.usher.api.gate.v1.ListScanConflictsResponse;
import dev.usher.api.gate.v1.RecordScansRequest;
import dev.usher.api.gate.v1.RecordScansResponse;
import dev.usher.api.gate.v1.ScanResult;
import dev.usher.api.gate.v1.ScanTicketRequest;
import dev.usher.api.gate.v1.UndoScanRequest;
import dev.usher.environment.Environment;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.booking.TicketCodeService;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.KeptScan;
import dev.usher.ticket.QrCode;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.grpc.javadsl.Metadata;

/** Admission to events. */
public final class GateGrpcService implements GateServicePowerApi {
  /** Enough for 100 devices that ask at the same moment. */
  private static final int MAX_WAITING = 200;

  private static final int MAX_LINK_LENGTH = 700;

  private record Conflicts(
      GateMapper mapper, List<KeptScan> all, boolean isFull, int unlistedCount) {}

  private final CallAuthorizer authorizer;
  private final SeatGroups seats;
  private final TicketListRpcHandler tickets;
  private final ScanRpcHandler scans;

  public GateGrpcService(
      CallAuthorizer authorizer,
      SeatGroups seats,
      TicketCodeService codes,
      RequestIds requestIds,
      Environment environment) {
    // Its own, so that a gate never waits behind a report.
    var pool = new ScanPool(environment, "gate", MAX_WAITING);
    this.authorizer = authorizer;
    this.seats = seats;
    this.tickets = new TicketListRpcHandler(seats, codes, pool);
    this.scans = new ScanRpcHandler(seats, codes, requestIds, pool);
  }

  @Override
  public CompletionStage<ListGateTicketsResponse> listGateTickets(
      ListGateTicketsRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> tickets.list(eventOf(in.getParent()), in.getSyncToken(), call));
  }

  @Override
  public CompletionStage<ScanResult> scanTicket(ScanTicketRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> scans.scan(eventOf(in.getParent()), in.getScan(), call));
  }

  @Override
  public CompletionStage<RecordScansResponse> recordScans(
      RecordScansRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> scans.record(eventOf(in.getParent()), in.getScansList(), call));
  }

  @Override
  public CompletionStage<GateTicket> undoScan(UndoScanRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call -> {
          var violations = new Violations();
          var ticket = ResourceNames.parseTicket(in.getName(), "name", violations);
          violations.check();
          requireGates(ticket.eventId());
          return scans.undo(ticket, in, call);
        });
  }

  @Override
  public CompletionStage<Attendance> getAttendance(GetAttendanceRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> tickets.count(eventOf(in.getParent()), call));
  }

  @Override
  public CompletionStage<ListScanConflictsResponse> listScanConflicts(
      ListScanConflictsRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> conflicts(eventOf(in.getParent()), in, call));
  }

  @Override
  public CompletionStage<DrawSetupLinkResponse> drawSetupLink(
      DrawSetupLinkRequest in, Metadata metadata) {
    return authorizer.unary(
        in,
        metadata,
        call -> {
          var violations = new Violations();
          var uri = violations.required("uri", in.getUri(), MAX_LINK_LENGTH);
          violations.check();
          return CompletableFuture.completedStage(
              DrawSetupLinkResponse.newBuilder().setQrCodeSvg(QrCode.svg(uri)).build());
        });
  }

  private CompletionStage<ListScanConflictsResponse> conflicts(
      String eventId, ListScanConflictsRequest in, CallContext call) {
    var violations = new Violations();
    var pages = new Paginator("ListScanConflicts/" + eventId, 100, 1000);
    var window = pages.window(in.getPageSize(), in.getPageToken(), violations);
    violations.check();
    return seats
        .groupOf(eventId)
        .read(
            view ->
                view.event(eventId)
                    .map(
                        event ->
                            new Conflicts(
                                GateMapper.of(eventId, view),
                                view.scans().conflicts(eventId),
                                view.scans().isFull(eventId),
                                view.scans().unlistedCount(eventId))),
            call.timeout())
        .thenApply(found -> found.orElseThrow(() -> ApiErrors.notFound(in.getParent())))
        .thenApply(
            found -> {
              var page =
                  pages.page(
                      found.all().stream()
                          .sorted(Comparator.comparingLong(KeptScan::getRecordNumber))
                          .toList(),
                      window,
                      scan -> position(scan).compareTo(window.after()) > 0,
                      GateGrpcService::position);
              return ListScanConflictsResponse.newBuilder()
                  .addAllConflicts(page.items().stream().map(found.mapper()::conflict).toList())
                  .setNextPageToken(page.nextToken())
                  .setFull(found.isFull())
                  .setUnlistedCount(found.unlistedCount())
                  .build();
            });
  }

  /** Sorts as the numbers do. */
  private static String position(KeptScan scan) {
    return HexFormat.of().toHexDigits(scan.getRecordNumber());
  }

  private String eventOf(String parent) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(parent, "events", "parent", violations);
    violations.check();
    requireGates(eventId);
    return eventId;
  }

  private void requireGates(String eventId) {
    ApiErrors.requireSupported(ClusterFeature.BOX_OFFICE.isOn(seats.groupOf(eventId)));
  }
}
