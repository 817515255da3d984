package dev.usher.booking;

import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What sagas charge with promo codes. */
class PromoCodeOrderTest {
  private static final String HAMLET = "hamlet";

  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann");
  private final FakePaymentProvider provider = fixture.fakeProvider;
  private final BookingTestNode node = fixture.node();

  /** 24 seats for 46.50, and the code SPRING for 16 tickets. */
  private void open(long feeMinor, int rate) {
    var create = SeatCommand.newBuilder();
    var event =
        create
            .getCreateEventBuilder()
            .setEventId(HAMLET)
            .setDisplayName("Hamlet")
            .setVenueId("hall");
    event.setStartTimeMillis(LocalReplica.START_MS + 30L * 86_400_000).setCurrency("EUR");
    event.addPricesBuilder().setCategory("Premium").setPriceMinor(46_50);
    event.getPriceTermsBuilder().setFeeMinor(feeMinor);
    var plan = event.getPlanBuilder().addCategories("Premium");
    IntStream.range(0, 24)
        .forEach(
            i -> plan.addSeats(PlanSeat.newBuilder().setSeatId("p-" + i).setCategory("Premium")));
    var publish = SeatCommand.newBuilder();
    publish.getPublishEventBuilder().setEventId(HAMLET);
    var code = SeatCommand.newBuilder();
    code.getSetPromoCodeBuilder()
        .getCodeBuilder()
        .setEventId(HAMLET)
        .setTicketLimit(16)
        .getTermsBuilder()
        .setKey("SPRING")
        .setSpelling("Spring")
        .setDiscountRate(rate);
    for (var command : List.of(create, publish, code)) {
      BookingTestData.propose(fixture.seats, HAMLET + command.getCommandCase(), command.build());
    }
  }

  private static BookingRequest with(String promoKey, boolean hasCard, BookingRequest order) {
    return new BookingRequest(
        new BookingTerms(
            order.order().userId(),
            order.order().bookingId(),
            HAMLET,
            order.order().seatIds(),
            "",
            hasCard ? order.order().paymentMethodId() : "",
            order.order().expectedTotalMinor(),
            "",
            List.of(),
            false,
            List.of(),
            promoKey,
            "",
            0,
            BookingTerms.SiteTerms.NONE),
        false,
        order.waitFor(),
        order.cardUse());
  }

  @Test
  void ofNineBuyersWhoRaceForSixteenTicketsOneIsRefusedAndNotCharged() {
    open(1_50, 12_50);
    IntStream.range(0, 9).forEach(i -> fixture.buyer("buyer" + i));
    // All pass the preflight check, so the log decides.
    provider.answerAuthorizationsTogether(9);

    List<Result> results =
        IntStream.range(0, 9)
            .mapToObj(i -> order("buyer" + i, "r", "p-" + 2 * i, "p-" + (2 * i + 1)))
            .map(order -> node.book(with("SPRING", true, order), BookingFixture.TIMEOUT))
            .toList()
            .stream()
            .map(BookingFixture::await)
            .toList();

    assertThat(results)
        .filteredOn(Booked.class::isInstance)
        .flatMap(result ->
            ((Booked) result)
                .booking().getLinesList().stream().map(TicketLine::getPriceMinor).toList())
        .hasSize(16)
        .containsOnly(40_87L);
    assertThat(results)
        .filteredOn(result -> !(result instanceof Booked))
        .map(BookingFixture::reasonOf)
        .containsExactly("PROMO_CODE_USED_UP");
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () ->
                assertThat(provider.payments())
                    .filteredOn(payment -> payment.state() != PaymentState.CAPTURED)
                    .map(Payment::state)
                    .containsExactly(PaymentState.VOIDED));
    assertThat(
            provider.payments().stream()
                .filter(payment -> payment.state() == PaymentState.CAPTURED)
                .mapToLong(Payment::amountMinor)
                .sum())
        .isEqualTo(653_92);
  }

  @Test
  void aTotalOfZeroNeedsNoCardAndAnotherCodeIsAnotherOrder() {
    open(0, 100_00);

    var booked = (Booked) node.book(with("SPRING", false, order("ann", "r", "p-1")));

    assertThat(booked.booking().getState()).isEqualTo(BookingRecord.State.STATE_CONFIRMED);
    assertThat(provider.payments()).isEmpty();
    assertThat(reasonOf(node.book(with("", false, order("ann", "r", "p-1")))))
        .isEqualTo("REQUEST_ID_REUSED");
  }

  @Test
  void aTotalBelowTheMinimumNeverReachesTheProvider() {
    open(25, 100_00);

    assertThat(reasonOf(node.book(with("SPRING", true, order("ann", "r1", "p-1")))))
        .isEqualTo("TOTAL_BELOW_MINIMUM");
    assertThat(provider.payments()).isEmpty();
    assertThat(node.book(with("SPRING", true, order("ann", "r2", "p-1", "p-2"))))
        .isInstanceOf(Booked.class);
  }
}
