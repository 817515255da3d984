package dev.usher.grpc.catalog;

import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.booking.TicketCodeService;
import java.time.Clock;

/** Venues and events. */
public final class CatalogGrpcService {
  private CatalogGrpcService() {}

  /**
   * @param clock in the cluster's zone
   */
  public static void register(
      RpcRegistry rpcs, Clock clock, TicketCodeService ticketCodes, UploadCalls uploads) {
    var venues = new VenueRpcHandler(clock.getZone(), uploads);
    var events = new EventRpcHandler(clock, venues, ticketCodes);
    var runs = new RunRpcHandler(clock, venues, events);
    var pictures = new PictureRpcHandler(events, uploads);
    var cancellations = new CancelEventRpcHandler(clock);
    rpcs.unaryAsync(
        BookingServiceGrpc.getImportPromoCodesMethod(),
        new CodeImportRpcHandler(uploads)::importCodes);
    rpcs.unaryAsync(CatalogServiceGrpc.getCreateVenueMethod(), venues::create);
    rpcs.unaryAsync(CatalogServiceGrpc.getGetVenueMethod(), venues::get);
    rpcs.expensiveAsync(CatalogServiceGrpc.getGetVenuePlanMethod(), venues::plan);
    rpcs.unaryAsync(CatalogServiceGrpc.getListVenuesMethod(), venues::list);
    rpcs.unaryAsync(CatalogServiceGrpc.getUpdateVenueMethod(), venues::update);
    rpcs.unaryAsync(
        CatalogServiceGrpc.getCorrectVenuePlanMethod(), new PlanRpcHandler(clock)::correct);
    rpcs.unaryAsync(CatalogServiceGrpc.getDeleteVenueMethod(), venues::delete);
    rpcs.expensiveAsync(CatalogServiceGrpc.getGetSeatingPlanMethod(), venues::getSeatingPlan);
    rpcs.unaryAsync(CatalogServiceGrpc.getCreateEventMethod(), events::create);
    rpcs.unaryAsync(CatalogServiceGrpc.getCreateRunMethod(), runs::create);
    rpcs.unaryAsync(CatalogServiceGrpc.getSetEventPictureMethod(), pictures::set);
    rpcs.unaryAsync(CatalogServiceGrpc.getDeleteEventMethod(), events::delete);
    rpcs.unaryAsync(CatalogServiceGrpc.getGetEventMethod(), events::get);
    rpcs.unaryAsync(CatalogServiceGrpc.getListEventsMethod(), events::list);
    rpcs.unaryAsync(CatalogServiceGrpc.getCancelEventMethod(), cancellations::cancel);
    rpcs.unaryAsync(CatalogServiceGrpc.getPublishEventMethod(), events::publish);
    rpcs.unaryAsync(CatalogServiceGrpc.getUpdateEventMethod(), events::update);
  }
}
