package dev.usher.grpc.catalog;

import static dev.usher.environment.Waiting.await;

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
import java.util.function.Consumer;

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

  CorrectVenuePlanResponse correct(CorrectVenuePlanRequest in, CallContext call) {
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
    var shows = comingShows(venueId, call);
    var hall = hall(venueId, call);
    return new Correction(hall, revision, prices, in, call).run(shows);
  }

  private static Hall hall(String venueId, CallContext call) {
    var found =
        call.read(
            venueId,
            view ->
                view.venue(venueId)
                    .map(venue -> new Hall(venue, view.planOfVenue(venueId).orElseThrow())));
    return found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.venue(venueId)));
  }

  private List<Show> comingShows(String venueId, CallContext call) {
    long nowMs = clock.millis();
    return call.readAll(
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

  /** One call. */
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

    CorrectVenuePlanResponse run(List<Show> shows) {
      var steps = shows.stream().map(this::step).filter(step -> !isEmpty(step.command())).toList();
      each(steps, this::check);
      if (isPreview) {
        return response.setPlan(VenueMapper.seatingPlan("", plan)).build();
      }

      each(steps, this::correctEvent);
      if (!isRefused && !isEmpty(ofVenue)) {
        CatalogProposer.propose(
            "", SeatCommand.newBuilder().setCorrectVenuePlan(ofVenue).build(), call);
      }
      return response.setComplete(!isRefused).build();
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

    private void each(List<Step> steps, Consumer<Step> action) {
      for (var step : steps) {
        if (call.isExpired()) {
          throw ApiErrors.outcomeUnknown();
        }
        action.accept(step);
      }
    }

    private void check(Step step) {
      var problem =
          call.read(step.command().getId(), view -> view.previewCorrection(step.command()));
      if (problem.isPresent() && !isPreview) {
        throw CatalogProposer.error(problem.get());
      }
      problem.ifPresent(refusal -> refuse(step, refusal));
    }

    private void correctEvent(Step step) {
      if (isRefused) {
        return;
      }
      var command = SeatCommand.newBuilder().setCorrectEventPlan(step.command()).build();
      var outcome = await(call.seats().propose("", command, call.timeout()));
      switch (outcome) {
        case SeatOutcome.Applied applied -> step.result().setState(State.STATE_CORRECTED);
        case SeatOutcome.Refused refused -> refuse(step, refused.refusal());
        // Earlier events may have changed.
        case SeatOutcome.Rejected rejected -> throw ApiErrors.outcomeUnknown();
        case SeatOutcome.Unknown unknown -> throw ApiErrors.outcomeUnknown();
      }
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
