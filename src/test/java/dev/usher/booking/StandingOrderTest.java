package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Refused;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.plan.StandingAreas;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.Plan;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Sagas that book standing places without a hold. */
class StandingOrderTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final BookingTestNode node = fixture.node();

  private static PriceRecord price(long minor) {
    return PriceRecord.newBuilder().setCategory("A").setPriceMinor(minor).build();
  }

  @BeforeEach
  void openASaleOfOneSeatAndThreePlaces() {
    var seat = PlanSeat.newBuilder().setSeatId("z-1").setCategory("A");
    var plan = Plan.newBuilder().addCategories("A").addSeats(seat).build();
    var reduced = KindRecord.newBuilder().setKindId("reduced").addPrices(price(400));
    var event =
        CreateEvent.newBuilder()
            .setEventId("gig")
            .setVenueId("hall")
            .setStartTimeMillis(LocalReplica.START_MS + 86_400_000)
            .setCurrency("EUR")
            .addPrices(price(1000))
            .setPriceTerms(PriceList.newBuilder().addKinds(reduced))
            .setPlan(StandingAreas.add(plan, "Yard", "A", 3, List.of()));
    propose(SeatCommand.newBuilder().setCreateEvent(event));
    propose(SeatCommand.newBuilder().setPublishEvent(PublishEvent.newBuilder().setEventId("gig")));
  }

  private void propose(SeatCommand.Builder command) {
    BookingTestData.propose(fixture.seats, "", command.build());
  }

  private Result book(BookingRequest seats, int places, String... kindIds) {
    var request =
        new BookingRequest(
            new BookingTerms(
                seats.order().userId(),
                seats.order().bookingId(),
                "gig",
                seats.order().seatIds(),
                "",
                seats.order().paymentMethodId(),
                seats.order().expectedTotalMinor(),
                "",
                List.of(kindIds),
                false,
                List.of(new BookingTerms.Places("yard", places, "")),
                "",
                "",
                0,
                BookingTerms.SiteTerms.NONE),
            false,
            seats.waitFor(),
            CardUse.SAVED);
    return node.book(request, BookingFixture.TIMEOUT).toCompletableFuture().join();
  }

  @Test
  void aSeatAndPlacesKeepTheirKindsAndAreChargedOnce() {
    var order = BookingFixture.order("ann", "r1", "z-1");
    var booking = ((Booked) book(order, 2, "", "", "reduced")).booking();
    var again = ((Booked) book(order, 2, "", "", "reduced")).booking();

    assertThat(booking.getLinesList())
        .extracting(TicketLine::getSeatId, TicketLine::getKindId)
        .containsExactly(
            tuple("z-1", ""), tuple("yard-standing-1", ""), tuple("yard-standing-2", "reduced"));
    assertThat(again.getSeatIdsList()).isEqualTo(booking.getSeatIdsList());
    assertThat(fixture.fakeProvider.payments())
        .extracting(Payment::capturedMinor)
        .containsExactly(2400L);
  }

  @Test
  void anotherCountIsAnotherOrderAndTooManyPlacesReachNoCard() {
    book(BookingFixture.order("ann", "r1"), 2);

    assertThat(((Refused) book(BookingFixture.order("ann", "r1"), 1)).refusal().getReason())
        .isEqualTo("REQUEST_ID_REUSED");
    assertThat(((Refused) book(BookingFixture.order("bob", "r2"), 2)).refusal().getMessage())
        .isEqualTo("Places left in the standing area 'Yard': 1; ask for fewer.");
    assertThat(fixture.fakeProvider.payments()).hasSize(1);
  }
}
