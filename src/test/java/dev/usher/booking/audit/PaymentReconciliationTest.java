package dev.usher.booking.audit;

import static dev.usher.booking.BookingFixture.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingFixture;
import dev.usher.booking.BookingFixtureExtension;
import dev.usher.booking.BookingTestData;
import dev.usher.booking.BookingTestNode;
import dev.usher.booking.FakePaymentProvider;
import dev.usher.booking.audit.BookingInvariantChecker.Difference;
import dev.usher.booking.audit.BookingInvariantChecker.Promise;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.PaymentState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PaymentReconciliationTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  @TempDir private Path directory;
  private PaymentReconciliation reconciliation;

  @BeforeEach
  void open() {
    reconciliation =
        new PaymentReconciliation(
            fixture.backend, fixture.pendingSagas, fixture.orphans, directory);
  }

  @Test
  void bookingsAndCancellationsAddUp() {
    node.book(order("ann", "r1", "a-1", "a-2"));
    node.book(order("bob", "r1", "a-3"));
    node.book(order("bob", "r2", "a-1"));
    node.cancel("bob", "r1");

    var report = run(false);

    assertThat(report.differences()).isEmpty();
    assertThat(report.bookedSeats()).isEqualTo(2);
    assertThat(report.payments()).isEqualTo(2);
  }

  @Test
  void anAuthorizationWithoutABookingIsFoundAndRepaired() {
    var order = order("ann", "r1", "a-1").order();
    BookingFixture.await(fixture.authorize(order));

    assertThat(run(false).differences())
        .containsExactly(
            new Difference(Promise.NOTHING_LEFT_RESERVED, order.name(), "pi_0 is open"));
    assertThat(run(true).differences()).isEmpty();
    assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {30_000, 60_010})
  void anAuthorizationIsPendingWhileItsSagaMayRunAndUntilTheNextCleanup(long nowMs) {
    var order = order("ann", "r1", "a-1").order();
    BookingFixture.await(fixture.authorize(order));
    reconciliation =
        new PaymentReconciliation(
            fixture.backend,
            fixture.pendingSagas,
            fixture.orphans(Duration.ofMinutes(1), () -> nowMs),
            directory);

    var report = run(true);

    assertThat(report.differences()).isEmpty();
    assertThat(report.pendingSagas()).isOne();
    assertThat(fixture.fakeProvider.count(PaymentState.VOIDED)).isZero();
  }

  @Test
  void aCaptureWithoutABookingIsFoundAndNotRepaired() {
    var order = order("ann", "r1", "a-1").order();
    BookingFixture.await(fixture.authorize(order));
    BookingFixture.await(fixture.payments.capture("pi_0", order.bookingId()));

    assertThat(run(true).differences())
        .extracting(Difference::promise)
        .containsExactly(Promise.CAPTURED_MEANS_BOOKED);
  }

  @Test
  void bookingsFromBeforeTheStartAreNotComparedWithPaymentsThatAreNotRead() {
    node.book(order("ann", "r1", "a-1"));
    fixture.fakeProvider.forgetPayments();
    long afterMs = fixture.record("ann", "r1").orElseThrow().getCreateTimeMillis() + 1;

    assertThat(run(false).differences()).isNotEmpty();
    assertThat(BookingFixture.await(reconciliation.run(false, afterMs, () -> false)).differences())
        .isEmpty();
  }

  @Test
  void aPendingSettlementIsNoDifference() {
    fixture.fakeProvider.failNext(
        FakePaymentProvider.ProviderOperation.CAPTURE, FakePaymentProvider.ProviderFault.NOT_DONE);
    node.book(order("ann", "r1", "a-1"));

    var report = run(false);

    assertThat(report.differences()).isEmpty();
    assertThat(report.pendingSettlements()).isOne();
  }

  @Test
  void theBookingsAndSeatsOfAllEventsAndGroupsAreCompared() {
    BookingTestData.openSale(fixture.seats, BookingFixture.OTHER_GROUPS_EVENT);
    node.book(order("ann", "r1", "a-1", "a-2"));
    node.book(order("bob", "r1", "a-3"));
    node.book(BookingFixture.at(BookingFixture.OTHER_GROUPS_EVENT, order("bob", "r2", "a-1")));

    var report = run(false);

    assertThat(report.differences()).isEmpty();
    assertThat(report.bookings()).isEqualTo(3);
    assertThat(report.bookedSeats()).isEqualTo(4);
    fixture.fakeProvider.forgetPayments();
    assertThat(run(false).differences())
        .extracting(Difference::promise)
        .containsExactly(
            Promise.CONFIRMED_MEANS_PAID,
            Promise.CONFIRMED_MEANS_PAID,
            Promise.CONFIRMED_MEANS_PAID);
  }

  @Test
  void differencesThatDoNotFitIntoAReportAreCounted() {
    for (int i = 0; i < PaymentReconciliation.MAX_DIFFERENCES + 10; i++) {
      BookingFixture.await(
          fixture.fakeProvider.authorize(
              new AuthorizationRequest(
                  "events/show/bookings/b" + i,
                  "b" + i,
                  "ann",
                  1,
                  2500,
                  "EUR",
                  "pm-ann",
                  false,
                  0,
                  "")));
    }

    var report = run(false);

    assertThat(report.payments()).isEqualTo(PaymentReconciliation.MAX_DIFFERENCES + 10);
    assertThat(report.differences()).hasSize(PaymentReconciliation.MAX_DIFFERENCES);
    assertThat(report.omittedDifferences()).isEqualTo(10);
  }

  /** The first read is of payments, the second of bookings. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theComparisonEndsWhenNobodyWaitsForItsReport(int fromRead) {
    var reads = new AtomicInteger();

    assertThat(reconciliation.run(false, 0, () -> reads.incrementAndGet() >= fromRead))
        .failsWithin(BookingFixture.TIMEOUT)
        .withThrowableThat()
        .havingRootCause()
        .isInstanceOf(CancellationException.class);
  }

  private BookingInvariantChecker.Report run(boolean repair) {
    return BookingFixture.await(reconciliation.run(repair, 0, () -> false));
  }
}
