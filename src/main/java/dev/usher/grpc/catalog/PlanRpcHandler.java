package dev.usher.grpc.catalog;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.catalog.v1.CorrectVenuePlanRequest;
import dev.usher.api.catalog.v1.CorrectVenuePlanResponse;
import dev.usher.api.catalog.v1.CorrectVenuePlanResponse.EventResult;
import dev.usher.api.catalog.v1.CorrectVenuePlanResponse.EventResult.State;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.plan.PlanCorrections;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.text.Names;
import java.time.Clock;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Corrects the plan of a venue and its coming events, which may be in any group. Each event gets
 * what it lacks of the corrected plan, and the venue changes last. So a request means the same when
 * it is repeated after a failure, and the next correction also reaches an event that has missed
 * one.
 */
final class PlanRpcHandler {
  private record Hall(SeatGroupView.Venue venue, SeatPlan plan) {}

  private record Show(SeatGroupView.Event event, SeatPlan plan, BitSet booked) {}

  private record Step(CorrectPlan command, EventResult.Builder result) {}

  private final Clock clock;

  PlanRpcHandler(Clock clock) {
    this.clock = clock;
  }

  CompletionStage<CorrectVenuePlanResponse> correct(CorrectVenuePlanRequest in, CallContext call) {
    var venueId = ResourceNames.parse(in.getName(), "venues", "name", call.fields());
    long revision = Etags.parse("etag", in.getEtag(), call.fields());
    var prices = EventPrices.byCurrency(in.getPricesList(), call.fields());
    call.check();
    var any =
        SeatCommand.newBuilder().setCorrectVenuePlan(CorrectPlan.getDefaultInstance()).build();
    call.seats()
        .all()
        .forEach(group -> CatalogProposer.requireVersion(any, group.clusterVersion()));
    // In this order, a correction that ends in between makes the events refuse, and is not undone.
    return comingShows(venueId, call)
        .thenCompose(
            shows ->
                hall(venueId, call)
                    .thenCompose(
                        hall -> new Correction(hall, revision, prices, in, call).run(shows)));
  }

  private static CompletionStage<Hall> hall(String venueId, CallContext call) {
    return call.readAsync(
            venueId,
            view ->
                view.venue(venueId)
                    .map(venue -> new Hall(venue, view.planOfVenue(venueId).orElseThrow())))
        .thenApply(
            found -> found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId))));
  }

  private CompletionStage<List<Show>> comingShows(String venueId, CallContext call) {
    long nowMs = clock.millis();
    return call.readAllAsync(
        view ->
            view.events().stream()
                .filter(event -> event.venueId().equals(venueId))
                .filter(event -> event.startTimeMs() > nowMs && !event.row().hasCancellation())
                .map(
                    event ->
                        new Show(
                            event,
                            view.planOfEvent(event.eventId()).orElseThrow(),
                            view.seatMap(event.eventId()).orElseThrow().booked()))
                .toList(),
        Comparator.comparingLong(show -> show.event().startTimeMs()));
  }

  /** One call. Its stages run one after the other. */
  private static final class Correction {
    private final CallContext call;
    private final boolean isPreview;
    private final Map<String, List<PriceRecord>> prices;
    private final CorrectPlan ofVenue;
    private final Plan plan;
    private final CorrectVenuePlanResponse.Builder response = CorrectVenuePlanResponse.newBuilder();
    private boolean isRefused;

    Correction(
        Hall hall,
        long revision,
        Map<String, List<PriceRecord>> prices,
        CorrectVenuePlanRequest in,
        CallContext call) {
      this.call = call;
      this.prices = prices;
      isPreview = in.getValidateOnly();
      var before = hall.plan();
      boolean isStale = revision != 0 && revision != hall.venue().revision();
      ofVenue =
          PlanCorrections.toward(before, PlanEdit.apply(before, in, isStale))
              .setId(hall.venue().venueId())
              .build();
      if (isStale && !isEmpty(ofVenue)) {
        throw ApiErrors.of(
            ErrorReason.ETAG_MISMATCH,
            in.getName() + " has changed since it was read; read it again.",
            Map.of("name", in.getName()));
      }
      plan = PlanCorrections.apply(before.definition(), ofVenue);
      response
          .setAddedCount(plan.getSeatsCount() - before.count() + ofVenue.getRemovedSeatIdsCount())
          .setRenamedCount(PlanCorrections.countRenamed(before, position -> true, ofVenue))
          .setRecategorizedCount(PlanCorrections.countRecategorized(before, ofVenue))
          .setRemovedCount(ofVenue.getRemovedSeatIdsCount());
    }

    private static boolean isEmpty(CorrectPlan command) {
      return command.getSeatsCount() + command.getRemovedSeatIdsCount() == 0;
    }

    CompletionStage<CorrectVenuePlanResponse> run(List<Show> shows) {
      var steps = shows.stream().map(this::step).filter(step -> !isEmpty(step.command())).toList();
      var checked = each(steps, this::check);
      return isPreview
          ? checked.thenApply(done -> response.setPlan(VenueMapper.seatingPlan("", plan)).build())
          : checked
              .thenCompose(done -> each(steps, this::correctEvent))
              .thenCompose(done -> correctVenue())
              .thenApply(done -> response.setComplete(!isRefused).build());
    }

    private Step step(Show show) {
      var event = show.event();
      var builder = PlanCorrections.toward(show.plan(), PlanCorrections.numberedSeats(plan));
      for (var price : prices.getOrDefault(event.currency(), List.of())) {
        builder.addPrices(
            price.toBuilder()
                .setCategory(Names.spelledAs(price.getCategory(), plan.getCategoriesList())));
      }
      var command = builder.setId(event.eventId()).setStaffUserId(call.userId()).build();
      return new Step(
          command,
          response
              .addEventsBuilder()
              .setName(ResourceNames.event(event.eventId()))
              .setDisplayName(event.displayName())
              .setStartTime(Timestamps.fromMillis(event.startTimeMs()))
              .setState(isEmpty(command) ? State.STATE_CORRECTED : State.STATE_READY)
              .setRenamedTicketCount(
                  PlanCorrections.countRenamed(show.plan(), show.booked()::get, command)));
    }

    private CompletionStage<Void> each(
        List<Step> steps, Function<Step, CompletionStage<Void>> action) {
      CompletionStage<Void> all = CompletableFuture.completedStage(null);
      for (var step : steps) {
        all =
            all.thenCompose(
                done -> {
                  if (call.isExpired()) {
                    throw ApiErrors.outcomeUnknown();
                  }
                  return action.apply(step);
                });
      }
      return all;
    }

    private CompletionStage<Void> check(Step step) {
      return call.readAsync(step.command().getId(), view -> view.previewCorrection(step.command()))
          .thenAccept(
              problem -> {
                if (problem.isPresent() && !isPreview) {
                  throw CatalogProposer.error(problem.get());
                }
                problem.ifPresent(refusal -> refuse(step, refusal));
              });
    }

    private CompletionStage<Void> correctEvent(Step step) {
      if (isRefused) {
        return CompletableFuture.completedStage(null);
      }
      var command = SeatCommand.newBuilder().setCorrectEventPlan(step.command()).build();
      return call.seats()
          .propose("", command, call.timeout())
          .thenAccept(
              outcome -> {
                switch (outcome) {
                  case SeatOutcome.Applied applied -> step.result().setState(State.STATE_CORRECTED);
                  case SeatOutcome.Refused refused -> refuse(step, refused.refusal());
                  // Earlier events may have changed.
                  case SeatOutcome.Rejected rejected -> throw ApiErrors.outcomeUnknown();
                  case SeatOutcome.Unknown unknown -> throw ApiErrors.outcomeUnknown();
                }
              });
    }

    private CompletionStage<?> correctVenue() {
      return isRefused || isEmpty(ofVenue)
          ? CompletableFuture.completedStage(null)
          : CatalogProposer.propose(
              "", SeatCommand.newBuilder().setCorrectVenuePlan(ofVenue).build(), call);
    }

    private void refuse(Step step, Refusal refusal) {
      isRefused = true;
      step.result()
          .setState(State.STATE_REFUSED)
          .setErrorReason(refusal.getReason())
          .setErrorMessage(String.valueOf(CatalogProposer.error(refusal).getMessage()));
      refusal
          .getDetailsList()
          .forEach(detail -> step.result().putErrorMetadata(detail.getKey(), detail.getValue()));
    }
  }
}
