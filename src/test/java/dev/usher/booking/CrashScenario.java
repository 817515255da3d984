package dev.usher.booking;

import dev.usher.booking.SimulatedBookingNode.When;
import java.util.stream.Stream;

/** A failure of one part of the system at one step of a saga. */
record CrashScenario(Plot plot, FailingPart failingPart, SagaStep.StepKind step, When when) {
  enum FailingPart {
    COORDINATOR,
    SEAT_LEADER,
    /** The replica that stale reads use; it lags behind when it is back. */
    FOLLOWER,
    PROVIDER,
    /**
     * The coordinator pauses. Meanwhile somebody holds the seat, the buyer repeats the request at
     * another node, and the seat is given back.
     */
    REFUSED_ELSEWHERE,
    /** The coordinator pauses, and meanwhile the buyer cancels the payment. */
    CANCELLED_ELSEWHERE
  }

  /** What happens apart from the failure. */
  enum Plot {
    /** A good card and no other buyer. */
    PLAIN,
    /** As PLAIN, but the buyer never asks again; in all other plots the client does. */
    GONE,
    /** Another buyer books the same seat. */
    RIVAL,
    DECLINED,
    /** The buyer authenticates after a while (3-D Secure). */
    AUTHENTICATED,
    /** The buyer pays a hold and never authenticates. */
    ABANDONED,
    /** The buyer pays a hold and authenticates after its expiry; another buyer books the seat. */
    HELD,
    /** The buyer pays a hold in its last minute, with a card that is declined. */
    HURRIED,
    /** The buyer pays a hold, and the provider is silent for longer than the hold can last. */
    SILENT,
    /** The buyer wants to keep a new card. */
    NEW_CARD,
    /** The same request reaches two nodes at once. */
    TWICE
  }

  static Stream<CrashScenario> all() {
    return Stream.of(FailingPart.values()).flatMap(CrashScenario::of);
  }

  static Stream<CrashScenario> of(FailingPart failingPart) {
    return Stream.of(Plot.values())
        .flatMap(
            plot ->
                Stream.of(SagaStep.StepKind.values())
                    .flatMap(
                        step ->
                            Stream.of(When.values())
                                .map(when -> new CrashScenario(plot, failingPart, step, when))));
  }
}
