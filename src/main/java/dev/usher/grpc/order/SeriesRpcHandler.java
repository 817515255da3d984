package dev.usher.grpc.order;

import com.google.protobuf.Empty;
import dev.usher.api.order.v1.DeleteSeriesRequest;
import dev.usher.api.order.v1.ListSeriesRequest;
import dev.usher.api.order.v1.ListSeriesResponse;
import dev.usher.api.order.v1.SaveSeriesRequest;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.SeriesServiceGrpc;
import dev.usher.auth.Role;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Paginator;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.booking.BuyerRules;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SetSeries;
import dev.usher.ticket.BookingName;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Defines and lists series. */
public final class SeriesRpcHandler {
  private static final int PAGE_SIZE = 100;

  private SeriesRpcHandler() {}

  public static void register(
      RpcRegistry rpcs,
      BuyerRules buyers,
      VoucherLookup vouchers,
      ScanPool scans,
      InstantSource clock) {
    var holds = new SeriesHolds(buyers, new OrderReads(vouchers, clock));
    rpcs.unaryAsync(SeriesServiceGrpc.getSaveSeriesMethod(), SeriesRpcHandler::save);
    rpcs.unaryAsync(SeriesServiceGrpc.getDeleteSeriesMethod(), SeriesRpcHandler::delete);
    rpcs.unaryAsync(SeriesServiceGrpc.getListSeriesMethod(), SeriesRpcHandler::list);
    rpcs.expensiveAsync(SeriesServiceGrpc.getGetSeriesSeatsMethod(), holds::seats);
    rpcs.unaryAsync(SeriesServiceGrpc.getHoldSeriesMethod(), holds::hold);
    rpcs.unaryAsync(
        SeriesServiceGrpc.getRenewSeriesMethod(),
        (in, call) -> scans.run(() -> Subscribers.renew(in, call)));
    rpcs.unaryAsync(
        SeriesServiceGrpc.getListSubscribersMethod(),
        (in, call) -> scans.run(() -> Subscribers.list(in, call)));
  }

  private static boolean seesAll(CallContext call) {
    return call.canSeeDrafts() || call.has(Role.BOX_OFFICE);
  }

  private static boolean isVisible(SeriesRecord series, CallContext call) {
    return (series.getPublished() || seesAll(call))
        && series.getEventIdsList().stream().allMatch(call.eventsInScope());
  }

  public static CompletionStage<SeriesRecord> find(String name, String field, CallContext call) {
    var id = ResourceNames.parse(name, "series", field, call.fields());
    return call.readAsync(BookingName.ORDERS, view -> view.orders().series(id))
        .thenApply(
            found ->
                found
                    .filter(series -> isVisible(series, call))
                    .orElseThrow(() -> ApiErrors.notFound(name)));
  }

  /** Takes a step for each item, one after the other, and stops at the first that fails. */
  static <T, R> CompletionStage<List<R>> each(List<T> items, Function<T, CompletionStage<R>> step) {
    var results = new ArrayList<R>();
    CompletionStage<?> all = CompletableFuture.completedStage(results);
    for (var item : items) {
      all = all.thenCompose(before -> step.apply(item)).thenAccept(results::add);
    }
    return all.thenApply(done -> results);
  }

  static CompletionStage<Done> propose(String key, SetSeries.Builder command, CallContext call) {
    return call.proposeAsync(
        call.seats().groupOf(BookingName.ORDERS),
        key,
        SeatCommand.newBuilder().setSetSeries(command).build());
  }

  private static CompletionStage<Series> save(SaveSeriesRequest in, CallContext call) {
    var series = SeriesMapper.parse(in.getSeries(), call.fields());
    call.checkWithRequestId();
    return each(
            List.copyOf(series.getEventIdsList()),
            id ->
                call.readAsync(id, view -> view.event(id))
                    .thenApply(
                        found ->
                            found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(id)))))
        .thenAccept(events -> SeriesMapper.fit(series, events, call.fields()))
        .thenCompose(
            fitted ->
                call.readAsync(
                    BookingName.ORDERS,
                    view ->
                        view.orders()
                            .series(series.getSeriesId())
                            .orElse(SeriesRecord.getDefaultInstance())))
        .thenCompose(
            old ->
                propose(
                    call.requestKey(),
                    SetSeries.newBuilder()
                        .setSeries(
                            series
                                .setRenewedSeriesId(old.getRenewedSeriesId())
                                .setRenewEndTimeMillis(old.getRenewEndTimeMillis())),
                    call))
        .thenCompose(
            saved -> ApiErrors.readBack(find(in.getSeries().getName(), "series.name", call)))
        .thenApply(saved -> SeriesMapper.toProto(saved, true));
  }

  private static CompletionStage<Empty> delete(DeleteSeriesRequest in, CallContext call) {
    return find(in.getName(), "name", call)
        .thenCompose(
            series -> propose("", SetSeries.newBuilder().setSeries(series).setDeletes(true), call))
        .thenApply(done -> Empty.getDefaultInstance());
  }

  private static CompletionStage<ListSeriesResponse> list(ListSeriesRequest in, CallContext call) {
    var pages = new Paginator("ListSeries", PAGE_SIZE, PAGE_SIZE);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    Function<SeatGroupView, List<SeriesRecord>> query = view -> view.orders().allSeries();
    return (seesAll(call)
            ? call.readAsync(BookingName.ORDERS, query)
            : call.seats().groupOf(BookingName.ORDERS).readStale(query))
        .thenApply(
            all -> {
              var page =
                  pages.page(
                      all.stream().filter(series -> isVisible(series, call)).toList(),
                      window,
                      series -> series.getSeriesId().compareTo(window.after()) > 0,
                      SeriesRecord::getSeriesId);
              return ListSeriesResponse.newBuilder()
                  .addAllSeries(
                      page.items().stream()
                          .map(series -> SeriesMapper.toProto(series, seesAll(call)))
                          .toList())
                  .setNextPageToken(page.nextToken())
                  .build();
            });
  }
}
