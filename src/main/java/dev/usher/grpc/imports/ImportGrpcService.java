package dev.usher.grpc.imports;

import dev.usher.api.imports.v1.ImportServiceGrpc;
import dev.usher.api.imports.v1.ImportTicketsRequest;
import dev.usher.api.imports.v1.ImportTicketsResponse;
import dev.usher.api.imports.v1.ReadSoldTicketsRequest;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.auth.link.LinkSigners;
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
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.PlanStandingArea;
import dev.usher.upload.proto.KnownEvent;
import dev.usher.upload.proto.TicketsJob;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;

/** Reads and imports sold tickets, on threads that no sale needs. */
public record ImportGrpcService(
    ScanPool pool, UploadCalls uploads, LinkSigners signers, ZoneId clusterZone) {
  /** The largest hall, and lines that were cancelled. */
  private static final int MAX_TICKETS = 30_000;

  /** At all dates together. */
  private static final int MAX_SERIES_TICKETS = 100_000;

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ImportServiceGrpc.getImportTicketsMethod(), this::importTickets);
    rpcs.unary(ImportServiceGrpc.getReadSoldTicketsMethod(), this::read);
  }

  private ReadSoldTicketsResponse read(ReadSoldTicketsRequest in, CallContext call) {
    var byStart =
        Comparator.<KnownEvent>comparingLong(event -> event.getLabel().getStartTime().getSeconds())
            .thenComparing(KnownEvent::getEventId);
    boolean isOfSeries = !in.getSeries().isEmpty();
    var events =
        isOfSeries
            ? pool.run(() -> List.of(asEvent(in.getSeries(), call)))
            : call.readAll(this::openEvents, byStart);
    var job =
        TicketsJob.newBuilder()
            .addAllEvents(events)
            .setOfSubscribers(isOfSeries)
            .putAllAnswers(in.getAnswersMap())
            .build();
    return uploads.tickets(in.getFile(), job);
  }

  private KnownEvent asEvent(String series, CallContext call) {
    var dates = ImportDates.ofSeries(series, "series", call);
    var known = known(dates.first().event(), dates.first().plan()).toBuilder();
    known.getLabelBuilder().setName(series).setDisplayName(dates.series().getDisplayName());
    return known.build();
  }

  private List<KnownEvent> openEvents(SeatGroupView view) {

    return view.events().stream()
        .filter(event -> ImportDates.takesTickets(event, view))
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

  private ImportTicketsResponse importTickets(ImportTicketsRequest in, CallContext call) {

    if (in.getTicketsCount() > MAX_TICKETS) {
      call.fields()
          .add("tickets", "has more than " + MAX_TICKETS, ViolationCode.TOO_MANY, MAX_TICKETS);
    }
    if (in.getParent().startsWith("series/")) {
      return pool.run(() -> importSubscribers(in, call));
    }
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    ApiErrors.requireSupported(ClusterFeature.IMPORTED_TICKETS.isOn(call.seats().groupOf(eventId)));
    return pool.run(
        () -> new EventImport(ImportDates.ofEvent(eventId, call), in, signers, call).run());
  }

  private ImportTicketsResponse importSubscribers(ImportTicketsRequest in, CallContext call) {
    ApiErrors.requireSupported(ClusterFeature.ORDERS.isOn(call.seats().all()));
    var dates = ImportDates.ofSeries(in.getParent(), "parent", call);
    int limit = MAX_SERIES_TICKETS / dates.booked().size();
    if (in.getTicketsCount() > limit) {
      call.fields().add("tickets", "has more than " + limit, ViolationCode.TOO_MANY, limit);
    }
    call.check();
    return new EventImport(dates, in, signers, call).run();
  }
}
