package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.recovery.PaymentRecoveryTest;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Says which test covers which row of the crash matrix (docs/internals/bookings.md). */
class CrashMatrixCoverageTest {
  /** A row that another test than {@link CrashMatrixTest} covers. */
  private record Elsewhere(Class<?> test, String method) {}

  private record Row(int number, Set<SagaStep.StepKind> steps, Optional<Elsewhere> elsewhere) {
    static Row at(int number, SagaStep.StepKind first, SagaStep.StepKind... more) {
      return new Row(number, EnumSet.of(first, more), Optional.empty());
    }

    static Row in(int number, Class<?> test, String method) {
      return new Row(number, Set.of(), Optional.of(new Elsewhere(test, method)));
    }
  }

  private static final List<Row> ROWS =
      List.of(
          Row.at(1, SagaStep.StepKind.CHECK),
          Row.at(2, SagaStep.StepKind.SAVE, SagaStep.StepKind.RECHECK),
          Row.at(3, SagaStep.StepKind.AUTHORIZE, SagaStep.StepKind.AWAIT_PROVIDER),
          Row.at(4, SagaStep.StepKind.AUTHORIZE, SagaStep.StepKind.QUERY),
          Row.at(5, SagaStep.StepKind.AUTHORIZE, SagaStep.StepKind.COMMIT),
          Row.at(6, SagaStep.StepKind.COMMIT),
          Row.at(7, SagaStep.StepKind.COMMIT),
          Row.at(8, SagaStep.StepKind.VOID),
          Row.at(9, SagaStep.StepKind.CAPTURE),
          Row.at(10, SagaStep.StepKind.CAPTURE),
          Row.in(11, SagaFaultsTest.class, "row11ACaptureThatFailsForGoodFreesTheSeats"),
          Row.at(12, SagaStep.StepKind.KEEP_CARD, SagaStep.StepKind.END, SagaStep.StepKind.SUSPEND),
          Row.at(13, SagaStep.StepKind.AWAIT_BUYER, SagaStep.StepKind.RECORD_ATTEMPT),
          Row.at(14, SagaStep.StepKind.KEEP_HOLD),
          Row.in(14, SagaFaultsTest.class, "row14APaymentThatOutlastsItsHoldIsVoided"),
          Row.in(
              15,
              PaymentRecoveryTest.class,
              "row15ACommitThatComesAfterTheFenceIsRefusedAndTheSeatStaysFree"),
          Row.at(16, SagaStep.StepKind.LOAD),
          Row.in(
              16, BookingSagaTest.class, "theSameRequestAtTwoNodesAtOnceIsOneBookingAndOneCharge"),
          Row.in(
              17,
              CrashMatrixTest.class,
              "row17AProviderThatIsDownForHoursIsPaidOrFreedWhenItIsBack"),
          Row.in(
              19,
              SagaRecoveryTest.class,
              "aDeclineAfterAuthenticationIsRememberedWithoutTheJournal"),
          Row.in(
              19, CrashMatrixTest.class, "row19SnapshotsThatAreInstalledAtEveryStepChangeNothing"),
          Row.at(21, SagaStep.StepKind.RESTORE_HOLD),
          Row.in(22, TicketRedemptionRaceTest.class, "row22WhicheverIsFirstInTheLogWins"),
          Row.at(23, SagaStep.StepKind.REFUSE),
          Row.in(23, CrashMatrixTest.class, "row23ARefusalAtAnotherNodeStopsTheAttemptThatWaits"),
          Row.at(24, SagaStep.StepKind.FIND_REFUSED),
          Row.in(25, EventCancellationRaceTest.class, "row25TheBuyerPaysNothingWhicheverIsFirst"),
          Row.in(
              26,
              NumberedRefundsTest.class,
              "row26ARefundThatAnOldLeaderMadeButCouldNotRecordIsNotMadeAgain"),
          Row.in(27, ExchangeCrashMatrixTest.class, "row27ARepeatedCallMakesTheExchangeOnce"),
          Row.in(28, ExchangeCrashMatrixTest.class, "row28RecoveryEndsALockAsItsSaleHasEnded"),
          Row.in(29, ExchangeCrashMatrixTest.class, "row29ValueIsHandedBackOnce"),
          Row.in(34, NightCrashMatrixTest.class, "row34AKillLeavesAnActOnANightWholeOrAbsent"));

  /**
   * Row 18 is about the log: {@code ReplicationTest.logTimeNeverDecreases}. Row 20 is about the
   * payment provider: {@code StripeProviderTest}.
   */
  private static final Set<Integer> NOT_OF_A_SAGA = Set.of(18, 20);

  @Test
  void everyRowIsTestedSomewhere() {
    assertThat(IntStream.rangeClosed(1, 29).filter(row -> !NOT_OF_A_SAGA.contains(row)).boxed())
        .allMatch(number -> ROWS.stream().anyMatch(row -> row.number() == number));
    assertThat(ROWS.stream().flatMap(row -> row.elsewhere().stream()))
        .allSatisfy(there ->
            assertThat(Arrays.stream(there.test().getDeclaredMethods()))
                .anyMatch(method -> method.getName().equals(there.method())));
  }

  @Test
  void everyStepOfASagaIsInARow() {
    assertThat(ROWS.stream().flatMap(row -> row.steps().stream()))
        .contains(SagaStep.StepKind.values());
  }
}
