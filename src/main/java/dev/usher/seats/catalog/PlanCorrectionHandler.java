package dev.usher.seats.catalog;

import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.EventTable.LiveEvent;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.BlockHandler;
import dev.usher.seats.plan.PlanCorrections;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.price.PriceLists;
import dev.usher.seats.price.TicketPrice;
import dev.usher.seats.proto.CorrectPlan;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.sale.AttemptTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Corrects the plan of one event or venue. Holds and bookings stay as they are. */
public final class PlanCorrectionHandler {
  private static final int MAX_SEATS_LISTED = 5;

  private sealed interface Decision {}

  private record Accepted(Plan plan, PriceList prices) implements Decision {}

  private record Unchanged() implements Decision {}

  private record Rejected(Refusal refusal) implements Decision {}

  private final EventTable events;
  private final VenueTable venues;
  private final EventUpdateHandler updates;
  private final CatalogDeleteHandler deletions;
  private final AttemptTable attempts;
  private final BlockHandler blocks;

  PlanCorrectionHandler(
      EventTable events,
      VenueTable venues,
      EventUpdateHandler updates,
      CatalogDeleteHandler deletions,
      AttemptTable attempts,
      BlockHandler blocks) {
    this.events = events;
    this.venues = venues;
    this.updates = updates;
    this.deletions = deletions;
    this.attempts = attempts;
    this.blocks = blocks;
  }

  SeatResult correctVenue(long index, CorrectPlan command) {
    var name = SeatResourceName.venue(command.getId());
    var before = venues.sharedPlan(command.getId()).orElse(null);
    if (before == null) {
      return SeatResults.refused(SeatResults.notFound(name));
    }
    var plan = PlanCorrections.apply(before.definition(), command);
    if (plan.equals(before.definition())) {
      return SeatResults.done();
    }
    var problem = checkBase(name, before, command).or(() -> check(plan));
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    venues.setPlan(index, command.getId(), plan);
    deletions.removeIfUnused(before.definition());
    return SeatResults.done();
  }

  SeatResult correctEvent(long index, long timeMs, CorrectPlan command) {
    return switch (decide(timeMs, command)) {
      case Rejected(var refusal) -> SeatResults.refused(refusal);
      case Unchanged() -> SeatResults.done();
      case Accepted(var plan, var prices) -> {
        var event = events.get(command.getId());
        var before = event.plan();
        var fields = new ArrayList<>(List.of(PlanCorrections.PLAN_FIELD));
        if (PlanCorrections.countRenamed(before, event.seats().map().booked()::get, command) > 0) {
          fields.add(PlanCorrections.NAMES_FIELD);
        }
        fields.addAll(PriceLists.changedPaths(event.priceList(), prices));
        events.replan(index, event, plan, prices);
        blocks.followPlan(index, event);
        updates.change(index, timeMs, event, event.row(), fields, command.getStaffUserId());
        deletions.removeIfUnused(before.definition());
        yield SeatResults.done();
      }
    };
  }

  /** Why the correction of an event would be refused. Changes nothing. */
  public Optional<Refusal> preview(long timeMs, CorrectPlan command) {
    return decide(timeMs, command) instanceof Rejected(var refusal)
        ? Optional.of(refusal)
        : Optional.empty();
  }

  private Decision decide(long timeMs, CorrectPlan command) {
    var closed = updates.checkChangeable(command.getId(), 0, timeMs);
    if (closed.isPresent()) {
      return new Rejected(closed.get());
    }
    var event = events.get(command.getId());
    var before = event.plan();
    var corrected = PlanCorrections.apply(before.definition(), command);
    if (corrected.equals(before.definition())) {
      return new Unchanged();
    }
    var plan = before.history().continuedIn(corrected);
    var categories = plan.getCategoriesList();
    boolean keepsPrices =
        categories.equals(before.definition().getCategoriesList())
            && PlanCorrections.countRecategorized(before, command) == 0;
    var prices =
        keepsPrices
            ? event.priceList()
            : PriceLists.forCategories(event.priceList(), categories, command.getPricesList());
    return checkBase(SeatResourceName.event(event.id()), before, command)
        .or(() -> SeatCommandChecks.text("staff_user_id", command.getStaffUserId()))
        .or(() -> check(plan))
        .or(() -> checkRemovable(event, command.getRemovedSeatIdsList()))
        .or(() -> checkPriced(event, categories, prices))
        .or(() -> events.priceLists().checkNext(event, prices, categories))
        .<Decision>map(Rejected::new)
        .orElseGet(() -> new Accepted(plan, prices));
  }

  private static Optional<Refusal> checkBase(String name, SeatPlan plan, CorrectPlan command) {
    return plan.id().equals(command.getPlanId())
        ? Optional.empty()
        : Optional.of(
            SeatResults.refusal(
                ErrorReason.ETAG_MISMATCH,
                "The plan of " + name + " has changed since it was read; read it again.",
                "name",
                name));
  }

  private static Optional<Refusal> check(Plan plan) {
    if (plan.getFormerCount() > SeatLimits.MAX_PLAN_CORRECTIONS
        || plan.getSerializedSize() > SeatLimits.MAX_PLAN_BYTES) {
      var problem =
          "has at most %d corrections, and %d KiB with them"
              .formatted(SeatLimits.MAX_PLAN_CORRECTIONS, SeatLimits.MAX_PLAN_BYTES >> 10);
      return Optional.of(
          SeatResults.refusal(
              ErrorReason.FIELD_INVALID, problem, "field", PlanCorrections.PLAN_FIELD));
    }
    return SeatCommandChecks.plan(plan);
  }

  /** The seats of an order without a hold are free while it is being paid. */
  private Optional<Refusal> checkRemovable(LiveEvent event, List<String> seatIds) {
    var beingPaid =
        attempts.ofEvent(event.id()).stream()
            .flatMap(attempt -> attempt.getSeatIdsList().stream())
            .collect(Collectors.toSet());
    var used = new ArrayList<PlanSeat>();
    for (var seatId : seatIds) {
      var position = event.plan().position(seatId);
      if (position != null && (event.seats().hasHolder(position) || beingPaid.contains(seatId))) {
        used.add(event.plan().seat(position));
      }
    }
    if (used.isEmpty()) {
      return Optional.empty();
    }
    var name = SeatResourceName.event(event.id());
    var listed = used.subList(0, Math.min(used.size(), MAX_SEATS_LISTED));
    return Optional.of(
        SeatResults.refusal(
            ErrorReason.SEAT_IN_USE,
            "Cannot remove %s%s: sold, reserved or held for %s."
                .formatted(
                    listed.stream().map(PlanCorrections::nameOf).collect(Collectors.joining(", ")),
                    used.size() > listed.size()
                        ? " and " + (used.size() - listed.size()) + " more"
                        : "",
                    name),
            "name",
            name,
            "seats",
            listed.stream().map(PlanSeat::getSeatId).collect(Collectors.joining(","))));
  }

  private static Optional<Refusal> checkPriced(
      LiveEvent event, List<String> categories, PriceList prices) {
    var name = SeatResourceName.event(event.id());
    return categories.stream()
        .filter(category -> TicketPrice.of(prices, category, "").isEmpty())
        .findFirst()
        .map(
            category ->
                SeatResults.refusal(
                    ErrorReason.CATEGORY_NOT_PRICED,
                    "%s needs a price in %s for the category %s."
                        .formatted(name, event.currency(), category),
                    "name",
                    name,
                    "category",
                    category,
                    "currency",
                    event.currency()));
  }
}
