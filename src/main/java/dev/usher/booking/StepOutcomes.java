package dev.usher.booking;

import dev.usher.booking.PreflightCheck.PreflightFailed;
import dev.usher.environment.trace.LogLine;
import dev.usher.environment.trace.TraceContext;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.BookingRecord;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Names the result of a step's action in the step's {@link LogLine}. The name is that of the
 * result's type or state, as the cases in {@link BookingSteps} have it. Of the content, only the
 * code of a reason is logged.
 */
final class StepOutcomes {
  private StepOutcomes() {}

  static <R> CompletionStage<R> logged(CompletionStage<R> action) {
    return TraceContext.logged(action, StepOutcomes::describe);
  }

  private static void describe(LogLine line, Object result) {
    var type = result.getClass().getSimpleName();
    switch (result) {
      // An action that chooses the next step itself has logged its result before.
      case SagaStep next -> {}
      case PreflightFailed(var refusal) -> line.setOutcome(type, refusal.getReason());
      case Declined declined -> line.setOutcome(type, declined.declineCode());
      case RequestRejected rejected -> line.setOutcome(type, rejected.code());
      case SeatOutcome.Refused refused -> line.setOutcome(type, refused.refusal().getReason());
      case SeatOutcome.Rejected(var reason) -> line.setOutcome(type, reason.name());
      case SeatOutcome.Applied applied ->
          line.setOutcome(type, applied.done().getRefusal().getReason());
      case BookingRecord booking -> line.setOutcome(booking.getState().name());
      case Payment payment -> line.setOutcome(payment.state().name());
      case Enum<?> constant -> line.setOutcome(constant.name());
      case Boolean isDone -> line.setOutcome(isDone ? "Done" : "NotDone");
      case Optional<?> answer -> answer.ifPresent(value -> describe(line, value));
      case List<?> found when found.isEmpty() -> line.setOutcome("NotFound");
      case List<?> found -> describe(line, found.getFirst());
      default -> line.setOutcome(type);
    }
  }
}
