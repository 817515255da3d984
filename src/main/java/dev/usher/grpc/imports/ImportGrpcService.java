package dev.usher.grpc.imports;

import dev.usher.api.imports.v1.ImportServiceGrpc;
import dev.usher.api.imports.v1.ImportTicketsRequest;
import dev.usher.api.imports.v1.ImportTicketsResponse;
import dev.usher.api.imports.v1.ReadSoldTicketsRequest;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.catalog.UploadCalls;
import dev.usher.grpc.ledger.LedgerMapper;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.proto.TicketsJob;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Reads and imports sold tickets, on threads that no sale needs. */
public record ImportGrpcService(ScanPool pool, UploadCalls uploads, ZoneId clusterZone) {
  /** The largest hall, and lines that were cancelled. */
  private static final int MAX_TICKETS = 30_000;

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ImportServiceGrpc.getImportTicketsMethod(), this::importTickets);
    rpcs.unary(ImportServiceGrpc.getReadSoldTicketsMethod(), this::read);
  }

  private CompletionStage<ReadSoldTicketsResponse> read(
      ReadSoldTicketsRequest in, CallContext call) {
    var byStart =
        Comparator.<KnownEvent>comparingLong(event -> event.getLabel().getStartTime().getSeconds())
            .thenComparing(KnownEvent::getEventId);
    return call.readAll(this::openEvents, byStart)
        .thenApply(
            events ->
                TicketsJob.newBuilder()
                    .addAllEvents(events)
                    .putAllAnswers(in.getAnswersMap())
                    .build())
        .thenCompose(job -> uploads.tickets(in.getFile(), job));
  }

  private List<KnownEvent> openEvents(SeatGroupView view) {
    long oldestMs = view.timeMs() - SeatLimits.ARCHIVE_DELAY.toMillis();
    return view.events().stream()
        .filter(event -> event.startTimeMs() > oldestMs && !event.row().hasCancellation())
        .map(event -> known(event, view.planOfEvent(event.eventId()).orElseThrow()))
        .toList();
  }

  private KnownEvent known(SeatGroupView.Event event, SeatPlan plan) {
    var areas =
        plan.definition().getStandingAreasList().stream()
            .map(PlanStandingArea::getDisplayName)
            .toList();
    var known =
        KnownEvent.newBuilder()
            .setEventId(event.eventId())
            .setLabel(LedgerMapper.event(event, clusterZone))
            .addAllAreas(areas);
    plan.rowsBySection()
        .forEach(
            (section, rows) -> {
              if (!areas.contains(section) || rows.size() > 1) {
                known.addSections(section);
              }
            });
    return known.build();
  }

  private CompletionStage<ImportTicketsResponse> importTickets(
      ImportTicketsRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    if (in.getTicketsCount() > MAX_TICKETS) {
      call.fields()
          .add("tickets", "has more than " + MAX_TICKETS, ViolationCode.TOO_MANY, MAX_TICKETS);
    }
    ApiErrors.requireSupported(ClusterFeature.IMPORTED_TICKETS.isOn(call.seats().groupOf(eventId)));
    return pool.run(() -> new EventImport(eventId, in, call).run());
  }
}
